package ledger

import (
	"cmp"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// Registration is a partition as the metadata log of its cluster has it. A broker may not have seen it yet. Only a PartitionChanged event
// changes it, and deleting the topic resets it.
type Registration struct {
	Registered                  bool
	Leader                      id.Node
	LeaderEpoch, partitionEpoch int32
	ElectedIn                   int32 // the leader epoch since which Leader has led without interruption
	ISR                         id.Set
	Assigned                    id.Set
	eligible, lastKnown         id.Set // the eligible leader replicas and the last known leader (KIP-966)
	Reassigning                 bool
}

func newRegistration() Registration { return Registration{Leader: id.None, LeaderEpoch: -1} }

func (r *Registration) applyChange(change typed.PartitionChanged) {
	if change.Leader != r.Leader {
		r.ElectedIn = change.LeaderEpoch
	}
	r.Registered = true
	r.Leader, r.LeaderEpoch = change.Leader, change.LeaderEpoch
	r.partitionEpoch = change.PartitionEpoch
	r.ISR, r.Assigned = change.ISR, change.Replicas
	r.eligible, r.lastKnown = change.Eligible, change.LastKnownLeader
	r.Reassigning = change.Reassigning
}

// Current tells whether s is the replica of the leader that the metadata log names, and knows it.
func (r *Registration) Current(n id.Node, s *Shadow) bool {
	return r.Leader == n && s != nil && s.Role == Leading && s.LeaderEpoch == r.LeaderEpoch
}

// Electable returns the replicas that can become the leader without an unclean election, now or once the ISR is empty.
func (r *Registration) Electable() id.Set {
	return cmp.Or(r.ISR|r.eligible, r.lastKnown) & r.Assigned
}

// Candidates returns the ISR and the eligible leader replicas. Unlike the last known leader, they must have every committed batch.
func (r *Registration) Candidates() id.Set { return (r.ISR | r.eligible) & r.Assigned }

// Deposed reports whether the metadata log names another leader, or none while n is not the last one.
func (r *Registration) Deposed(n id.Node) bool {
	last := cmp.Or(r.ISR, r.lastKnown)
	return r.Leader != n && (r.Leader != id.None || last != 0 && !last.Has(n))
}

// adopt makes s a log of the present topic if it has just taken the role that the latest metadata gives it. A broker that is down while a
// topic is deleted and a mirror creates it again keeps its log, because the topic ID is the same.
func (r *Registration) adopt(s *Shadow) {
	if r.Registered && s.Leader == r.Leader && s.LeaderEpoch == r.LeaderEpoch {
		s.topicRecreated()
	}
}

func (r *Registration) appendState(dst []byte) []byte {
	return Words(dst, uint64(r.Leader)<<32|uint64(uint32(r.LeaderEpoch)), uint64(r.partitionEpoch), uint64(r.ISR),
		uint64(r.Assigned), uint64(r.eligible), uint64(r.lastKnown), uint64(r.ElectedIn)<<2|flagBits(r.Registered, r.Reassigning))
}
