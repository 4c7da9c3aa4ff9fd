package timeline

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/outage"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// acceptance says which writes to pt cluster c accepts now.
func (s *Service) acceptance(l *ledger.Ledger, pt *ledger.Part, c id.Cluster) Acceptance {
	cp := pt.In[c]
	if !l.PartWritable(pt, c) || l.Metadata.Nodes[cp.Leader].Down || outage.HasFullDisk(l.Outages, cp.Leader) {
		return NoWrites
	}
	if s.isrBlocksWrites(l, pt, c) || pt.TooFewFetch(l, c) {
		return LeaderOnlyWrites
	}
	return AllWrites
}

// isrBlocksWrites reports whether the ISR is too small, or the leader keeps waiting for a member.
func (s *Service) isrBlocksWrites(l *ledger.Ledger, pt *ledger.Part, c id.Cluster) bool {
	_, stalled := s.stalledSince(PartitionOn{c, pt.ID}, l.Now)
	return s.hasTooFewWriters(l, pt, c) || pt.ISRStuck(l, c) || stalled
}

// RefusesWrites reports whether one of the clusters has pt, and does not accept all its writes now. The measured outages miss that if the
// cluster has accepted none since it came into production.
func (s *Service) RefusesWrites(l *ledger.Ledger, pt *ledger.Part, clusters []id.Cluster) bool {
	return slices.ContainsFunc(clusters, func(c id.Cluster) bool { return pt.In[c].Registered && s.acceptance(l, pt, c) != AllWrites })
}

// hasTooFewWriters reports whether the ISR members that can still append are fewer than the minimum.
func (s *Service) hasTooFewWriters(l *ledger.Ledger, pt *ledger.Part, c id.Cluster) bool {
	return (pt.In[c].ISR &^ outage.FullDisks(l.Outages)).Len() < MinISR(l, pt, c)
}

// MinISR returns min.insync.replicas, which Kafka caps at the number of replicas.
func MinISR(l *ledger.Ledger, pt *ledger.Part, c id.Cluster) int {
	return min(int(l.Topic(pt).MinISR[c]), l.Replicas(c, pt.ID).Len())
}

// Obstacles is a set of reasons why a cluster does not take all writes of a partition. It is empty exactly if the cluster takes them.
type Obstacles uint8

// The obstacles.
const (
	ReadOnly Obstacles = 1 << iota // the mirror state forbids writes
	NoLeader                       // there is none, or it is down or has a full disk; or it refuses writes although no other obstacle holds
	ShortISR                       // too few members can append, or the leader keeps waiting for one
	IdleISR                        // the ISR looks healthy, but the next write would shrink it below its minimum
)

// Obstacles returns what keeps cluster c from taking the writes of p now.
func (s *Service) Obstacles(c id.Cluster, p id.Partition) (all Obstacles) {
	l := s.run.Ledger()
	pt := l.Seek(p)
	if pt == nil || !pt.In[c].Registered {
		return NoLeader
	}
	cp, accepts := pt.In[c], s.acceptance(l, pt, c)
	if !l.PartWritable(pt, c) && cp.State != record.Stopped && cp.State != record.Unknown {
		all |= ReadOnly
	}
	switch leaderOnly := accepts == LeaderOnlyWrites; {
	case s.hasTooFewWriters(l, pt, c) || leaderOnly && s.isrBlocksWrites(l, pt, c):
		all |= ShortISR
	case leaderOnly:
		all |= IdleISR
	}
	leaderWorks := cp.Leader != id.None && !l.Metadata.Nodes[cp.Leader].Down && !outage.HasFullDisk(l.Outages, cp.Leader)
	if !leaderWorks || accepts == NoWrites && all == 0 {
		all |= NoLeader
	}
	return all
}
