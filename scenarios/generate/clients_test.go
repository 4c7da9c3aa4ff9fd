package generate

import (
	"testing"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/internal/testenv"
	"mirrorsim/scenarios/runner"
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

func (x *clientSituations) deliver(_ id.Duration, _, to id.Node, body wire.Body) {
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

func TestSwarmLeavesClientsWithoutMetadata(t *testing.T) {
	testenv.Long(t)
	const seeds = 400
	config, err := protocol.Revision("hardened")
	if err != nil {
		t.Fatal(err)
	}
	runs := map[string]int{}
	for seed := range uint64(seeds) {
		x := clientSituations{map[string]bool{}, map[clientOn]bool{}, map[id.Node]bool{}, map[clientOn]id.Topic{}}
		options := runner.Options{Protocol: config, Deliver: x.deliver}.WithLevel(seed, faults.Swarm)
		if _, err := runner.Run(Generate(seed, faults.Swarm), options); err != nil {
			t.Fatal(err)
		}
		for situation, met := range x.found {
			runs[situation] += int(id.Bit(met))
		}
	}
	for _, situation := range []string{disconnectedWrite, startAfterLeave, topicComesBack} {
		t.Logf("%d of %d runs have %s", runs[situation], seeds, situation)
		if 100*runs[situation] < seeds {
			t.Errorf("fewer than 1 run in 100 has %s", situation)
		}
	}
}
