package layout

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

func TestLayoutResolvesNames(t *testing.T) {
	l := &Layout{
		Scenario: &format.Scenario{
			Clusters: []format.Cluster{{Name: "A"}, {Name: "B"}},
			Clients:  []format.Client{{Name: "p", Kind: format.Producer}, {Name: "g", Kind: format.Group}},
		},
		Names:   &id.Names{Topics: map[id.Topic]string{1: "orders", 2: "orders#2"}, BaseNames: map[id.Topic]string{2: "orders"}},
		Node:    map[string]id.Node{"p": 3, "g": 4},
		Cluster: []id.Cluster{0, 1, 1, 1, 0},
		Brokers: 3,
	}
	if diff := cmp.Diff([]id.Node{1, 2}, l.BrokersOf(l.ClusterOf("B"))); diff != "" {
		t.Errorf("brokers of B (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff([]record.Group{{Client: 4, Name: "g"}}, l.Groups()); diff != "" {
		t.Errorf("groups (-want +got):\n%s", diff)
	}
	for on, want := range map[string]id.Cluster{"": 1, "A": 0} {
		if node, cluster := l.ClientOn("p", on); node != 3 || cluster != want {
			t.Errorf("p on %q is node %d on cluster %d", on, node, cluster)
		}
	}
	if first, second := l.TopicName(1), l.TopicName(2); first != "orders" || second != "orders" {
		t.Errorf("the topics are called %s and %s", first, second)
	}
}
