package mechanism

import (
	"cmp"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// loopsOutOfRange requires that a fetcher of the kind got OFFSET_OUT_OF_RANGE in its last two fetches, from a broker that had
// truncated its log. The fetcher or that broker belongs to the violated cluster.
func loopsOutOfRange(fetcher event.Fetcher) fact {
	return func(s *scene) bool {
		partition := s.history.where(func(e *event.Event) bool { return e.Partition == s.partition })
		refusals, stuck := map[id.Node]int{}, map[id.Node]*event.Event{}
		toFetcher := func(e *event.Event) bool { return event.Fetcher(e.From) == fetcher }
		for _, e := range partition.where(kind(event.FetchAnswered), toFetcher) {
			if refusals[e.Peer]++; wire.Code(e.To) != wire.OffsetOutOfRange {
				refusals[e.Peer] = 0
			}
			stuck[e.Peer] = &e
		}
		for n, e := range stuck {
			local := s.clusterOf(n) == s.cluster || s.clusterOf(e.Node) == s.cluster
			if refusals[n] >= 2 && local && partition.has(kind(event.Truncated), by(e.Node)) {
				return true
			}
		}
		return false
	}
}

// stuckInAlignment: the last stored state is LOG_ALIGNMENT.
func (s *scene) stuckInAlignment() bool {
	e := s.here.last(kind(event.StateStored))
	return e != nil && stored(record.Preparing)(e)
}

func (s *scene) hadUncleanElections() bool { return len(s.here.where(uncleanElection)) >= 2 }

// absentReplica returns a replica that the sentence names, and that had not truncated when the alignment ended, or id.None.
func (s *scene) absentReplica() id.Node {
	a := s.alignment()
	end := a.later.after(a.cut).first(kind(event.Aligned))
	registration := s.here.before(end).last(kind(event.PartitionChanged))
	for n := id.Node(0); registration != nil && n < id.MaxBrokers; n++ {
		if id.Set(registration.Offset).Has(n) && s.names(n) && s.here.before(end).logEnd(n) > a.cut.Offset {
			return n
		}
	}
	return id.None
}

func (s *scene) replicaMissesAlignment() bool { return s.absentReplica() != id.None }

func (s *scene) electsAbsentReplica() bool {
	return s.alignment().later.has(kind(event.BecameLeader), by(s.absentReplica()))
}

// joinsISRWithoutRecords: a replica that the sentence names joined the ISR with a log that ended below the high watermark.
func (s *scene) joinsISRWithoutRecords() bool {
	var isr id.Set
	var committed int64
	for i, e := range s.here {
		switch {
		case e.Kind == event.HighWatermark:
			committed = max(committed, e.Offset)
		case because(event.Truncated, event.AlignedToLME)(&e):
			committed = min(committed, e.Offset)
		case e.Kind == event.PartitionChanged:
			joined := id.Set(e.Digest) &^ isr
			for n := id.Node(0); n < id.MaxBrokers && event.ChangeCause(e.Cause) == event.IsrChange; n++ {
				if joined.Has(n) && s.names(n) && s.here[:i].logEnd(n) < committed {
					return true
				}
			}
			isr = id.Set(e.Digest)
		}
	}
	return false
}

// leaderCut returns the last truncation by which a mirror's leader followed its source after an unclean election there, or nil.
func (s *scene) leaderCut() *event.Event {
	return s.here.last(removal, because(event.Truncated, event.Diverged), func(e *event.Event) bool {
		fetcher := s.here.before(e).last(kind(event.MirrorFetchStarted, event.BecameFollower), by(e.Node))
		return fetcher != nil && fetcher.Kind == event.MirrorFetchStarted && s.on(s.clusterOf(fetcher.Peer)).before(e).has(uncleanElection)
	})
}

// commitsOverCut: a leader truncated, and its high watermark passed that offset before a follower that the sentence names truncated.
func (s *scene) commitsOverCut() bool {
	cut := cmp.Or(s.leaderCut(), s.alignment().cut)
	commit := s.here.after(cut).first(kind(event.HighWatermark), func(e *event.Event) bool {
		return e.Node == cut.Node && e.Offset > cut.Offset
	})
	return commit != nil && s.here.before(cut).has(kind(event.Appended), func(e *event.Event) bool {
		return e.Node != cut.Node && e.End > cut.Offset && s.names(e.Node) && !s.here.after(cut).before(commit).has(removal, by(e.Node))
	})
}

// downAtLeaderCut: a broker that the sentence names was down when the leader followed an unclean election.
func (s *scene) downAtLeaderCut() bool {
	earlier := s.history.before(s.leaderCut()).where(kind(event.Crashed, event.Started))
	return earlier.has(kind(event.Crashed), func(e *event.Event) bool { return s.names(e.Node) && !earlier.after(e).has(by(e.Node)) })
}

// forgetsRecovery: the leader asked to store ULE_RECOVERY after its truncation, and another coordinator took over without it.
func (s *scene) forgetsRecovery() bool {
	cut := s.leaderCut()
	recovery := func(e *event.Event) bool { return record.State(e.To) == record.UleRecovery }
	asked := s.here.after(cut).has(kind(event.StateWriteCalled), recovery)
	moved := s.history.after(cut).has(kind(event.CoordinatorLoaded), func(e *event.Event) bool { return s.clusterOf(e.Node) == s.cluster })
	return asked && moved && !s.here.after(cut).has(kind(event.StateCommitted), recovery)
}

// reassignedAway: a reassignment removed the log of a broker that the sentence names.
func (s *scene) reassignedAway() bool {
	return s.here.has(because[uint8](event.ReplicaRemoved, 1), func(e *event.Event) bool { return s.names(e.Node) })
}

// minISRChangedWithoutLeader: min.insync.replicas changed after the partition had lost its last leader.
func (s *scene) minISRChangedWithoutLeader() bool {
	led := s.here.last(kind(event.PartitionChanged), func(e *event.Event) bool { return e.Peer != id.None })
	return s.here.after(s.here.after(led).first(kind(event.PartitionChanged))).has(config("min.insync.replicas"))
}
