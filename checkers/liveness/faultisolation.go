package liveness

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// fault-isolation is judged with the other liveness properties, in the second phase of a run: where a partition of a mirror
// cannot go on, because a batch of its source is corrupt, its source's topic is deleted, it is FAILED for a reason of its own
// or waits for a replica that is down for good or for a group coordinator that nobody leads, the lag of every other partition on
// that cluster still drains, within the same bound, and none is FAILED for what is wrong with another one.

// affliction says what keeps the mirror of p from going on. It returns "" if nothing does.
func (v Judge) affliction(p placed) string {
	l := v.ledger
	source := l.Metadata.SourceCluster(p.cluster, l.Topic(p.pt).Mirror[p.cluster])
	if v.desired(p) != record.WantMirroring || source == ledger.NoCluster {
		return ""
	}
	from := p.pt.In[source]
	switch why := l.Mirrors.WhyFailed(p.pt, p.cluster); {
	case l.Logs.HasCorruptBatch(p.pt, source):
		return "has a corrupt batch at its source"
	case !from.Registered:
		return "mirrors a topic that the source has deleted"
	case l.Mirrors.HasFailed(p.pt, p.cluster) && (why != record.CorruptBatch || from.WasCorrupt()) && why != record.SourceDeleted:
		return "is FAILED: " + why.String()
	case v.awaitsReplica(p):
		return "is waiting for a replica that is permanently down"
	case v.awaitsChain(p):
		return "is waiting for a lost upstream cluster to rule out a mirror loop"
	case p.state().State == record.Mirroring && !v.hasFetched(p):
		return v.missingGroupCoordinator(p.cluster)
	}
	return ""
}

// hasFetched reports whether the leader of p has had a response from its source in its present epoch.
func (v Judge) hasFetched(p placed) bool {
	_, heard := v.ledger.Lag(p.cluster, p.pt.ID)
	return heard
}

// missingGroupCoordinator names a partition of __consumer_offsets on cluster c that has no leader in the core, or returns "". A new
// leader, or one that has truncated, does not fetch until every coordinator has lowered the offsets above its log end (D31).
func (v Judge) missingGroupCoordinator(c id.Cluster) string {
	for _, p := range v.internal(c, isOffsetsTopic) {
		if !v.core.Has(p.state().Leader) {
			return "is waiting for a leader of " + v.ledger.Where(p.pt, c) + " to lower group offsets that are above its log end offset"
		}
	}
	return ""
}

// afflictedBeside returns another partition on the cluster of p that cannot go on, and its affliction. It returns nil if there is none.
func (v Judge) afflictedBeside(p placed) (*ledger.Part, string) {
	for _, slot := range v.ledger.Sorted {
		other := v.ledger.Parts[slot]
		if other == p.pt || !other.In[p.cluster].Registered {
			continue
		}
		if why := v.affliction(placed{other, p.cluster}); why != "" {
			return other, why
		}
	}
	return nil, ""
}
