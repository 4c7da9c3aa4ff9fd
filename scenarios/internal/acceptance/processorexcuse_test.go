package acceptance

import (
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
)

// stuckProcessor ends while app has inputs left that it cannot fetch. Each topic has a broker of its own, and DAMAGE stands for the steps
// of a test case.
const stuckProcessor = `scenario stuck-processor
protocol hardened
cluster A brokers=6
topic inputs on A partitions=1 replicas=1 assign=a0
topic __consumer_offsets on A partitions=1 replicas=1 assign=a1
topic __transaction_state on A partitions=1 replicas=2 min-isr=1 assign=a2,a3
topic results on A partitions=1 replicas=1 assign=a4
topic u on A partitions=1 replicas=1 assign=a5
client p producer on A
client neighbour transactional on A
client app processor on A
produce neighbour A/u-0 1
commit neighbour
produce p A/inputs-0 2
process app A/inputs-0 to results
wait 10s
DAMAGE
wait 30s
fault cut app>a0
wait 1s
produce p A/inputs-0 2
wait 1s
`

func TestOnlyRelatedDamageExcusesAStuckProcessor(t *testing.T) {
	for _, c := range []struct {
		name, steps string
		excused     bool
	}{
		{"the log of another topic", "fault empty-disk a5 for 1s", false},
		{"another transactional id", neighbourOnly, false},
		{"its output", "fault empty-disk a4 for 1s", true},
		{"its offset", "fault empty-disk a1 for 1s", true},
		{"its transactional id", "fault empty-disk a2 for 1s\nfault empty-disk a3 for 1s", true},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := runWithDamage(t, strings.Replace(stuckProcessor, "DAMAGE", c.steps, 1)).Ledger
			var everyNode id.Set
			for n := range l.Metadata.Nodes {
				everyNode |= id.SetOf(id.Node(n))
			}
			pending := liveness.NewJudge(l, everyNode).Pending()
			i := slices.IndexFunc(pending, func(p liveness.Pending) bool {
				return p.Property == property.ConsumerProgress && l.Topology.Names.Topic(p.Partition.Topic) == "inputs"
			})
			if i < 0 {
				t.Fatalf("the processor is not stuck: %v", pending)
			}
			if p := pending[i]; p.Accepted || (p.Excuse != "") != c.excused {
				t.Errorf("%s: accepted %t, excuse %q; want an excuse: %t", p.Why, p.Accepted, p.Excuse, c.excused)
			}
		})
	}
}
