package generate

import (
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/runner"
)

// The situations in which a broker or a client waits.
const (
	fencedByTimeouts   = "a broker that is fenced while its heartbeats time out"
	metadataTimesOut   = "metadata fetches that time out"
	memberWaits        = "a new member that waits for the old one's session"
	lookupHoldsSync    = "an offset sync that a lookup holds up"
	addedPartitionRead = "a group that reads an added partition"
)

func TestSwarmReachesTimeoutsSessionsLookupsAndAddedPartitions(t *testing.T) {
	testenv.Long(t)
	requireSituations(t, waitingSituations, fencedByTimeouts, metadataTimesOut, memberWaits, lookupHoldsSync, addedPartitionRead)
}

func waitingSituations(t *testing.T, seed uint64) map[string]bool {
	s, found := Generate(seed, faults.Swarm), map[string]bool{}
	look := func(v runner.View, e *event.Event) {
		switch e.Kind {
		case event.BrokerChanged:
			change := typed.AsBrokerChanged(e)
			found[fencedByTimeouts] = found[fencedByTimeouts] || change.Fenced && v.Booted() && v.Ledger().HeartbeatsTimeOut(change.Broker)
		case event.LinkSet:
			found[metadataTimesOut] = found[metadataTimesOut] || int(e.Node) < v.Layout().Brokers && v.Ledger().MetadataTimesOut(e.Node)
		case event.OffsetSyncBlocked:
			found[lookupHoldsSync] = true
		case event.ConsumerRead:
			isAdded := v.Layout().TopicName(e.Partition.Topic) == "t" && int(e.Partition.Index) >= s.Topics[0].Partitions
			found[addedPartitionRead] = found[addedPartitionRead] || isAdded && s.IsGroup(v.Layout().Names.Node(e.Node))
		}
	}
	options := runner.Options{Protocol: revisionOf(t, "aligned")}.With(runner.Hooks{OnEvent: look}).WithLevel(seed, faults.Swarm)
	options.Deliver = func(_ id.Duration, _, _ id.Node, body wire.Body) {
		if res, ok := body.(*wire.JoinGroupResponse); ok && res.Code == wire.RebalanceInProgress {
			found[memberWaits] = true
		}
	}
	if _, err := runner.Run(s, options); err != nil {
		t.Fatal(err)
	}
	return found
}
