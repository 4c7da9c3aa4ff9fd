package generate

import (
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// The situations in which a client has no metadata.
const (
	disconnectedWrite = "a write while no broker is reachable"
	startAfterLeave   = "a member that starts after a leave"
	topicComesBack    = "a consumer whose unknown topic comes back"
)

// clientSituations finds those situations in the messages of one run.
type clientSituations struct {
	found   map[string]bool
	left    map[clientOn]bool
	reads   map[id.Node]bool
	unknown map[clientOn]id.Topic
}

type clientOn struct {
	client  id.Node
	cluster id.Cluster
}

func (x *clientSituations) deliver(to id.Node, body wire.Body) {
	note := func(situation string, met bool) { x.found[situation] = x.found[situation] || met }
	switch m := body.(type) {
	case *wire.ProduceCommand:
		note(disconnectedWrite, m.Disconnected)
	case *wire.GroupCommand:
		x.left[clientOn{to, m.Cluster}] = m.Leave
	case *wire.ConsumeCommand:
		x.reads[to] = true
		note(startAfterLeave, x.left[clientOn{to, m.Cluster}])
	case *wire.MetadataResponse:
		who := clientOn{to, m.Cluster}
		if m.Code == wire.UnknownTopicOrPartition && m.Partitions == 0 && x.reads[to] {
			x.unknown[who] = m.Partition.Topic
		}
		topic, wasUnknown := x.unknown[who]
		note(topicComesBack, m.Code == wire.OK && wasUnknown && topic == m.Partition.Topic)
	}
}
