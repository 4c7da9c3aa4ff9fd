package mechanism

import (
	"cmp"
	"regexp"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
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
		toFetcher := is(func(response typed.FetchAnswered) bool { return response.Fetcher == fetcher })
		for _, e := range partition.where(toFetcher) {
			response := typed.AsFetchAnswered(&e)
			if response.Code == wire.OffsetOutOfRange {
				refusals[response.To]++
			} else {
				refusals[response.To] = 0
			}
			stuck[response.To] = &e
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
	if registration == nil {
		return id.None
	}
	replicas := typed.AsPartitionChanged(registration).Replicas
	for n := range id.Node(id.MaxBrokers) {
		if replicas.Has(n) && s.names(n) && s.here.before(end).logEnd(n) > a.cutTo {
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
		switch e.Kind {
		case event.HighWatermark:
			committed = max(committed, typed.AsHighWatermark(&e).HighWatermark)
		case event.Truncated:
			if cut := typed.AsTruncated(&e); cut.Cause == event.AlignedToLME {
				committed = min(committed, cut.LogEnd)
			}
		case event.PartitionChanged:
			change := typed.AsPartitionChanged(&e)
			joined := change.ISR &^ isr
			for n := range id.Node(id.MaxBrokers) {
				if change.Cause == event.IsrChange && joined.Has(n) && s.names(n) && s.here[:i].logEnd(n) < committed {
					return true
				}
			}
			isr = change.ISR
		}
	}
	return false
}

// leaderCut returns the last truncation by which a mirror's leader followed its source after an unclean election there, or nil.
func (s *scene) leaderCut() *event.Event {
	return s.here.last(removal, truncated(event.Diverged), func(e *event.Event) bool {
		fetcher := s.here.before(e).last(kind(event.MirrorFetchStarted, event.BecameFollower), by(e.Node))
		if fetcher == nil || fetcher.Kind != event.MirrorFetchStarted {
			return false
		}
		source := s.clusterOf(typed.AsMirrorFetchStarted(fetcher).Source)
		return s.on(source).before(e).has(uncleanElection)
	})
}

// commitsOverCut: a leader truncated, and its high watermark passed that offset before a follower that the sentence names truncated.
func (s *scene) commitsOverCut() bool {
	cut := cmp.Or(s.leaderCut(), s.alignment().cut)
	if cut == nil {
		return false
	}
	cutTo := typed.AsTruncated(cut).LogEnd
	commit := s.here.after(cut).first(by(cut.Node), is(func(move typed.HighWatermark) bool { return move.HighWatermark > cutTo }))
	beyondCut := is(func(write typed.Appended) bool { return write.LogEnd > cutTo })
	return commit != nil && s.here.before(cut).has(beyondCut, s.byNamedNode, func(e *event.Event) bool {
		return e.Node != cut.Node && !s.here.after(cut).before(commit).has(removal, by(e.Node))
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
	asked := s.here.after(cut).has(is(func(write typed.StateWriteCalled) bool { return write.State == record.UleRecovery }))
	committed := s.here.after(cut).has(is(func(write typed.StateCommitted) bool { return write.State == record.UleRecovery }))
	moved := s.history.after(cut).has(kind(event.CoordinatorLoaded), func(e *event.Event) bool { return s.clusterOf(e.Node) == s.cluster })
	return asked && moved && !committed
}

// reassignedAway: a reassignment removed the log of a broker that the sentence names.
func (s *scene) reassignedAway() bool {
	return s.here.has(is(func(removed typed.ReplicaRemoved) bool { return removed.Reassigned }), s.byNamedNode)
}

// minISRChangedWithoutLeader: min.insync.replicas changed after the partition had lost its last leader.
func (s *scene) minISRChangedWithoutLeader() bool { return s.here.minISRChangedWithoutLeader() }

func (h events) minISRChangedWithoutLeader() bool {
	led := h.last(is(func(change typed.PartitionChanged) bool { return change.Leader != id.None }))
	return h.after(h.after(led).first(kind(event.PartitionChanged))).has(config("min.insync.replicas"))
}

var uncommittedAppend = regexp.MustCompile(`at offset (\d+): it was acknowledged but not committed there`)

// acknowledgesUntruncatedWrite: a broker acknowledged its own old batch at an offset where a later leader had written another one. It
// never truncated that batch, because that leader had deleted the offset before the broker fetched from it.
func (s *scene) acknowledgesUntruncatedWrite() bool {
	offset := s.number(uncommittedAppend)
	writesOffset := is(func(write typed.Appended) bool { return write.BaseOffset <= offset && offset < write.LogEnd })
	deletesOffset := is(func(move typed.StartMoved) bool { return move.LogStart > offset })
	return s.history.has(is(func(ack typed.ProduceReturned) bool {
		if ack.Partition != s.partition || ack.Code != wire.OK || ack.BaseOffset != offset || s.clusterOf(ack.Broker) != s.cluster {
			return false
		}
		later := s.here.after(s.here.last(by(ack.Broker), writesOffset))
		replaced := later.first(ownWrite, writesOffset)
		return replaced != nil && later.has(by(replaced.Node), deletesOffset) && !later.has(by(ack.Broker), truncationOf(offset))
	}))
}

// keepsDeletedTransaction: the named broker had deleted the first batch of the open transaction when another broker truncated that
// offset. It has neither truncated that offset nor copied a marker since.
func (s *scene) keepsDeletedTransaction() bool {
	offset := s.number(transactionOffset)
	writesOffset := is(func(write typed.Appended) bool { return write.BaseOffset == offset })
	deletesOffset := is(func(move typed.StartMoved) bool { return move.LogStart > offset })
	written := s.here.last(s.byNamedNode, writesOffset)
	if written == nil {
		return false
	}
	deleted := s.here.after(written).first(by(written.Node), deletesOffset)
	if deleted == nil {
		return false
	}
	later := s.here.after(deleted)
	return later.has(truncationOf(offset)) && !later.has(by(written.Node), truncationOf(offset)) &&
		!later.has(by(written.Node), kind(event.Appended), func(e *event.Event) bool { return !typed.AsAppended(e).Batch.IsData() })
}
