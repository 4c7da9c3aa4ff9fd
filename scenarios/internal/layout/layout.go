package layout

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/setting"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
)

// Layout maps a scenario's names to the nodes of its world. It does not change once the run is prepared, so forks share it.
type Layout struct {
	Scenario *format.Scenario
	Protocol *protocol.Config
	Settings *setting.Settings
	Names    *id.Names
	Node     map[string]id.Node
	Mirror   map[string]id.Mirror
	Cluster  []id.Cluster // by node
	Admin    []id.Node    // by cluster
	Brokers  int          // the nodes below this number are the brokers
}

// ClusterOf returns the cluster with that name. The parser has checked that there is one.
func (l *Layout) ClusterOf(name string) id.Cluster {
	for c := range l.Scenario.Clusters {
		if l.Scenario.Clusters[c].Name == name {
			return id.Cluster(c)
		}
	}
	panic("scenarios: no cluster " + name)
}

// BrokersOf returns the brokers of a cluster, in a new slice.
func (l *Layout) BrokersOf(c id.Cluster) (list []id.Node) {
	for n := range l.Brokers {
		if l.Cluster[n] == c {
			list = append(list, id.Node(n))
		}
	}
	return list
}

// Groups returns the consumer groups in the order of their declarations.
func (l *Layout) Groups() (list []record.Group) {
	for _, c := range l.Scenario.Clients {
		if c.Kind.HasGroup() {
			list = append(list, record.Group{Client: l.Node[c.Name], Name: c.Name})
		}
	}
	return list
}

// ClientOn returns a client's node and the cluster that a step addresses. That is the client's own if on is empty.
func (l *Layout) ClientOn(name, on string) (id.Node, id.Cluster) {
	client := l.Node[name]
	if on == "" {
		return client, l.Cluster[client]
	}
	return client, l.ClusterOf(on)
}

// TopicName returns the name by which steps call a topic. For a recreated one, which reports call orders#2, that is orders.
func (l *Layout) TopicName(t id.Topic) string { return l.Names.BaseName(t) }

// SettlingTime bounds how late a request or a metadata change can take effect without a fault. It allows for a few lost fetches.
func (l *Layout) SettlingTime() id.Duration {
	s := l.Settings
	return max(10*id.Second, 3*s.FetchTimeout+id.Second) + 8*max(s.LatencyInside, s.LatencyBetween) + 4*s.TimerQuantum
}

// Client returns the declaration of a client, or nil if there is none.
func (l *Layout) Client(name string) *format.Client {
	return lists.Find(l.Scenario.Clients, func(c format.Client) bool { return c.Name == name })
}

// ClientIs reports whether a client is declared with a kind.
func (l *Layout) ClientIs(name string, kind format.ClientKind) bool {
	c := l.Client(name)
	return c != nil && c.Kind == kind
}

// NameOf returns the name by which steps call a partition on a cluster.
func (l *Layout) NameOf(c id.Cluster, p id.Partition) format.TP {
	return format.TP{Cluster: l.Names.Cluster(c), Topic: l.TopicName(p.Topic), Partition: int(p.Index)}
}

// Expects reports whether a scenario has a matching expectation of type E.
func Expects[E format.Expectation](s *format.Scenario, match func(E) bool) bool {
	return slices.ContainsFunc(s.Expect, func(e format.Expect) bool {
		x, ok := e.Do.(E)
		return ok && match(x)
	})
}

// Nodes returns the nodes with some names.
func (l *Layout) Nodes(names ...string) []id.Node {
	return lists.Map(names, func(name string) id.Node { return l.Node[name] })
}

// Controllers returns the controllers of a cluster.
func (l *Layout) Controllers(c id.Cluster) (list []id.Node) {
	cluster := &l.Scenario.Clusters[c]
	for i := range cluster.Controllers {
		list = append(list, l.Node[cluster.Controller(i)])
	}
	return list
}
