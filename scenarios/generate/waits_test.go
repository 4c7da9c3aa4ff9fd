package generate

import (
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/runner"
)

//test:slow
func TestSwarmReachesTimeoutsSessionsLookupsAndAddedPartitions(t *testing.T) {
	testenv.Long(t)
	const (
		seeds = 600

		heartbeats = "a broker that is fenced while its heartbeats time out"
		metadata   = "metadata fetches that time out"
		successor  = "a new member that waits for the old one's session"
		lookup     = "an offset sync that a lookup holds up"
		added      = "a group that reads an added partition"
	)
	config, err := protocol.Revision("aligned")
	if err != nil {
		t.Fatal(err)
	}
	runs := map[string]int{}
	for seed := range uint64(seeds) {
		s, found := Generate(seed, faults.Swarm), map[string]bool{}
		look := func(v runner.View, e *event.Event) {
			switch e.Kind {
			case event.BrokerChanged:
				change := typed.AsBrokerChanged(e)
				found[heartbeats] = found[heartbeats] || change.Fenced && v.Booted() && v.Ledger().HeartbeatsTimeOut(change.Broker)
			case event.LinkSet:
				found[metadata] = found[metadata] || int(e.Node) < v.Layout().Brokers && v.Ledger().MetadataTimesOut(e.Node)
			case event.OffsetSyncBlocked:
				found[lookup] = true
			case event.ConsumerRead:
				isAdded := v.Layout().TopicName(e.Partition.Topic) == "t" && int(e.Partition.Index) >= s.Topics[0].Partitions
				found[added] = found[added] || isAdded && s.IsGroup(v.Layout().Names.Node(e.Node))
			}
		}
		options := runner.Options{Protocol: config}.With(runner.Hooks{OnEvent: look}).WithLevel(seed, faults.Swarm)
		options.Deliver = func(_ id.Duration, _, _ id.Node, body wire.Body) {
			if res, ok := body.(*wire.JoinGroupResponse); ok && res.Code == wire.RebalanceInProgress {
				found[successor] = true
			}
		}
		if _, err := runner.Run(s, options); err != nil {
			t.Fatal(err)
		}
		for situation, met := range found {
			runs[situation] += int(id.Bit(met))
		}
	}
	for _, situation := range []string{heartbeats, metadata, successor, lookup, added} {
		t.Logf("%d of %d runs have %s", runs[situation], seeds, situation)
		if runs[situation] < 2 {
			t.Errorf("fewer than 2 runs have %s", situation)
		}
	}
}
