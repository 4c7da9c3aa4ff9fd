package result

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// partlySyncedGroups finds the groups that resume from a synced offset of a partition which some broker of the cluster has no replica of.
// The July 2026 prototype syncs only the partitions that have a replica on the syncing broker
// (MirrorMetadataManager.syncConsumerGroupOffsets). On a real cluster, any broker can be that one.
type partlySyncedGroups struct {
	scenario *format.Scenario
	synced   map[GroupOffset]bool // the stored offset was written by a mirror
	resumed  []GroupOffset
}

func (p *partlySyncedGroups) observe(l *ledger.Ledger, e *event.Event) {
	switch e.Kind {
	case event.OffsetStored:
		stored := typed.AsOffsetStored(e)
		p.synced[GroupOffset{stored.Group, l.Cluster(e.Node), stored.Partition}] = stored.Origin == record.CommitMirror && !stored.Tombstone
	case event.OffsetFetched:
		fetched := typed.AsOffsetFetched(e)
		offset := GroupOffset{e.Node, fetched.Cluster, fetched.Partition}
		if p.synced[offset] && l.Replicas(offset.Cluster, offset.Partition).Len() < p.scenario.Clusters[offset.Cluster].Brokers {
			p.resumed = append(p.resumed, offset)
		}
	}
}

func (p *partlySyncedGroups) found() bool { return len(p.resumed) > 0 }

func (p *partlySyncedGroups) note(l *ledger.Ledger) string {
	names := l.Topology.Names
	groups := listOf(p.resumed, func(x GroupOffset) string {
		return names.Node(x.Group) + " on " + names.Cluster(x.Cluster) + "/" + names.Topic(x.Partition.Topic)
	})
	return "Resumed from synced offsets, on a cluster with more brokers than the topic has replicas: " + groups + ". " +
		"The July 2026 prototype syncs only the partitions that have a replica on the syncing broker, which were 2 of 6 in one run."
}
