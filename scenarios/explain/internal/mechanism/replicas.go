package mechanism

import (
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// outOfRangeLoops returns the last response to each fetcher of the kind that got OFFSET_OUT_OF_RANGE in its last two fetches. The fetcher
// or the responding broker belongs to the violated cluster.
func (s *scene) outOfRangeLoops(fetcher event.Fetcher) events {
	responses := s.history.where(is(func(response typed.FetchAnswered) bool {
		return response.Partition == s.partition && response.Fetcher == fetcher
	}))
	refusals, last := map[id.Node]int{}, map[id.Node]uint64{}
	for _, e := range responses {
		response := typed.AsFetchAnswered(&e)
		if response.Code == wire.OffsetOutOfRange {
			refusals[response.To]++
		} else {
			refusals[response.To] = 0
		}
		last[response.To] = e.Index
	}
	return responses.where(func(e *event.Event) bool {
		to := typed.AsFetchAnswered(e).To
		return e.Index == last[to] && refusals[to] >= 2 && (s.clusterOf(to) == s.cluster || s.clusterOf(e.Node) == s.cluster)
	})
}

// loopsOutOfRange requires such a loop at a broker that had truncated its log.
func loopsOutOfRange(fetcher event.Fetcher) fact {
	return func(s *scene) bool {
		return s.outOfRangeLoops(fetcher).has(func(e *event.Event) bool {
			return s.on(s.clusterOf(e.Node)).has(kind(event.Truncated), by(e.Node))
		})
	}
}

// followerLoopsOnEmptyLeader: a follower names a leader epoch, and is refused again and again by a leader whose log is empty.
func (s *scene) followerLoopsOnEmptyLeader() bool {
	return s.outOfRangeLoops(event.Follower).has(func(e *event.Event) bool {
		earlier := s.here.before(e)
		return typed.AsFetchAnswered(e).LastFetchedEpoch >= 0 && earlier.logStart(e.Node) >= earlier.logEnd(e.Node)
	})
}

// followerLoopsOnTruncatedEpoch: a follower is refused again and again for an epoch above that of its leader's last batch. An alignment
// has truncated the follower's last batch, and the follower has missed that.
func (s *scene) followerLoopsOnTruncatedEpoch() bool {
	return s.outOfRangeLoops(event.Follower).has(func(e *event.Event) bool {
		refusal, earlier := typed.AsFetchAnswered(e), s.here.before(e)
		end := earlier.logEnd(e.Node)
		newest := earlier.last(by(e.Node), is(func(write typed.Appended) bool { return write.LogEnd == end }))
		if newest != nil && typed.AsAppended(newest).BatchEpoch >= refusal.LastFetchedEpoch {
			return false
		}
		copied := earlier.last(by(refusal.To), appendedInEpoch(refusal.LastFetchedEpoch))
		return earlier.after(copied).has(truncationOf(refusal.FetchOffset-1), s.aligns)
	})
}

// stuckInAlignment: the last stored state is LOG_ALIGNMENT.
func (s *scene) stuckInAlignment() bool {
	e := s.here.last(kind(event.StateStored))
	return e != nil && stored(record.Preparing)(e)
}

func (s *scene) hadUncleanElections() bool { return len(s.here.where(uncleanElection)) >= 2 }

// absentReplica returns a replica that the violation names, and that had not truncated when the alignment ended, or id.None.
func (s *scene) absentReplica() id.Node {
	a := s.alignment()
	// The fetcher can truncate after the state has become MIRRORING. The alignment then ends with the first mirrored batch.
	end := a.later.after(a.cut).first(func(e *event.Event) bool { return e.Kind == event.Aligned || appended(event.FromMirror)(e) })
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

// joinsISRWithoutRecords: a replica that the violation names joined the ISR with a log that ended below the high watermark.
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

// commitsOverCut: a leader truncated, and its high watermark passed that offset on the strength of the old log end of a follower that
// the violation names. The leader had accepted no fetch from that follower in between.
func (s *scene) commitsOverCut() bool {
	cut := s.here.last(removal, func(e *event.Event) bool { return s.here.before(e).believesItLeads(e.Node) })
	if cut == nil {
		return false
	}
	cutTo := typed.AsTruncated(cut).LogEnd
	commit := s.here.after(cut).first(by(cut.Node), is(func(move typed.HighWatermark) bool { return move.HighWatermark > cutTo }))
	return commit != nil && s.here.before(cut).has(kind(event.BecameFollower), s.byNamedNode, func(e *event.Event) bool {
		hadMore := e.Node != cut.Node && s.here.before(cut).logEnd(e.Node) > cutTo
		return hadMore && !s.here.after(cut).before(commit).has(acceptedFetchOf(e.Node))
	})
}

// acceptedFetchOf selects the responses in which a leader finds nothing wrong with the log of follower n.
func acceptedFetchOf(n id.Node) test {
	return is(func(response typed.FetchAnswered) bool {
		return response.To == n && response.Code == wire.OK && !response.Diverging
	})
}

// downAtLeaderCut: a broker that the violation names was down when the leader followed an unclean election.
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

// reassignedAway: a reassignment removed the log of a broker that the violation names.
func (s *scene) reassignedAway() bool {
	return s.here.has(is(func(removed typed.ReplicaRemoved) bool { return removed.Reassigned }), s.byNamedNode)
}

// minISRChangedWithoutLeader: min.insync.replicas changed after the partition had lost its last leader.
func (s *scene) minISRChangedWithoutLeader() bool { return s.here.minISRChangedWithoutLeader() }

func (h events) minISRChangedWithoutLeader() bool {
	led := h.last(is(func(change typed.PartitionChanged) bool { return change.Leader != id.None }))
	return h.after(h.after(led).first(kind(event.PartitionChanged))).has(config("min.insync.replicas"))
}

// acknowledgesUntruncatedWrite: a broker acknowledged the named batch, which it should have truncated.
func (s *scene) acknowledgesUntruncatedWrite() bool {
	offset := s.offset()
	if s.facts.Symptom == symptom.UncommittedAcknowledgement {
		offset = s.facts.Offset
	}
	return s.history.has(is(func(ack typed.ProduceReturned) bool {
		return ack.Partition == s.partition && ack.Code == wire.OK && ack.BaseOffset == offset && s.clusterOf(ack.Broker) == s.cluster &&
			s.missesDeletedDivergence(ack.Broker, offset)
	}))
}

// leaderKeepsUntruncatedWrite: the named batch is one that the leader should have truncated.
func (s *scene) leaderKeepsUntruncatedWrite() bool {
	leader := s.here.registeredLeader()
	kept := s.here.last(by(leader), writesOffset(s.offset()))
	return kept != nil && appendedInEpoch(s.facts.Epoch)(kept) && s.missesDeletedDivergence(leader, s.offset())
}

// hangsOnUntruncatedWrite: a blamed broker has a batch of the named transaction that it should have truncated.
func (s *scene) hangsOnUntruncatedWrite() bool {
	first := s.facts.Transaction
	return first >= 0 && s.here.has(s.byBlamedBroker, kind(event.Appended), func(e *event.Event) bool {
		b := typed.AsAppended(e).Batch
		return b != nil && b.IsData() && b.Transactional && b.Base >= first && s.missesDeletedDivergence(e.Node, b.Base)
	})
}

// hangsOnDisplacedMarker: a leader has written the named transaction's marker at an offset where a blamed broker has a batch that it should
// have truncated. That broker therefore never copied the marker.
func (s *scene) hangsOnDisplacedMarker() bool {
	begun := s.here.last(ownWrite, writesOffset(s.facts.Transaction))
	if begun == nil {
		return false
	}
	producer := typed.AsAppended(begun).Batch.ProducerID
	isMarker := is(func(write typed.Appended) bool { return !write.Batch.IsData() && write.Batch.ProducerID == producer })
	later := s.here.after(begun)
	return later.has(ownWrite, isMarker, func(marker *event.Event) bool {
		offset := typed.AsAppended(marker).BaseOffset
		return later.has(writesOffset(offset), s.byBlamedBroker, func(kept *event.Event) bool {
			return !isMarker(kept) && s.missesDeletedDivergence(kept.Node, offset)
		})
	})
}

// missesDeletedDivergence reports whether a later leader has written another batch at an offset that the broker has, and had deleted
// that offset before the broker fetched from it. The broker has not truncated it.
func (s *scene) missesDeletedDivergence(broker id.Node, offset int64) bool {
	kept := s.here.last(by(broker), writesOffset(offset))
	if kept == nil || s.here.after(kept).has(by(broker), truncationOf(offset)) {
		return false
	}
	replaced := s.here.first(ownWrite, writesOffset(offset), func(e *event.Event) bool { // a deposed leader may write last
		return e.Index > kept.Index || typed.AsAppended(e).BatchEpoch > typed.AsAppended(kept).BatchEpoch
	})
	if replaced == nil {
		return false
	}
	later := s.here.after(replaced)
	deleted := later.first(by(replaced.Node), is(func(move typed.StartMoved) bool { return move.LogStart > offset }))
	coversOffset := is(func(response typed.FetchAnswered) bool { return response.FetchOffset > offset })
	return deleted != nil && !later.before(deleted).has(by(replaced.Node), acceptedFetchOf(broker), coversOffset)
}

// keepsDeletedTransaction: the named broker had deleted the first batch of the open transaction when another broker truncated that
// offset. It has neither truncated that offset nor copied a marker since.
func (s *scene) keepsDeletedTransaction() bool {
	offset := s.facts.Transaction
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
