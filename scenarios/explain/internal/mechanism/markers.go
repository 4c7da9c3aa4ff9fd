package mechanism

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// readEndsAtMissedMarker: a read from a named broker ends at a transaction that this broker has without its marker.
func (s *scene) readEndsAtMissedMarker() bool {
	return s.lacksMarker(s.byNamedNode, s.facts.Offset)
}

// recordMissedMarker: a named broker has missed the marker of the transaction that wrote the named record.
func (s *scene) recordMissedMarker() bool {
	return s.missedMarker(s.byNamedNode, s.facts.Offset)
}

// leaderMissedMarkerOfRecord: the leader has missed that marker, so its log is the only one in which the named record is committed.
func (s *scene) leaderMissedMarkerOfRecord() bool {
	return s.missedMarker(by(s.here.registeredLeader()), s.facts.Offset)
}

// committedByMissedAbort: the named broker's log aborts x's transaction, and a former leader has missed that marker.
func (s *scene) committedByMissedAbort(x logRecord) bool {
	write := s.here.last(s.byNamedNode, kind(event.Appended), stores(x.equals))
	if write == nil || !isMarker(s.here.markerIn(write.Node, typed.AsAppended(write).Batch), record.Abort) {
		return false
	}
	hasLed := func(e *event.Event) bool { return s.here.after(write).has(by(e.Node), kind(event.BecameLeader)) }
	return s.missedMarker(hasLed, x.offset)
}

// replicaLacksMarker: a named broker has the transaction that the violation names without its marker.
func (s *scene) replicaLacksMarker() bool {
	return s.lacksMarker(s.byNamedNode, s.facts.Transaction)
}

// leaderMissedMarker: the last leader has missed the marker of the transaction that the violation names.
func (s *scene) leaderMissedMarker() bool {
	elected := s.here.last(kind(event.BecameLeader))
	return elected != nil && s.missedMarker(by(elected.Node), s.facts.Transaction)
}

// leaderLacksMarker: the last leader has the transaction that the violation names without its marker.
func (s *scene) leaderLacksMarker() bool {
	elected := s.here.last(kind(event.BecameLeader))
	return elected != nil && s.lacksMarker(by(elected.Node), s.facts.Transaction)
}

// lacksMarker reports whether a selected broker has missed the marker of the transaction at an offset, or has refilled that offset from a
// log that lacked the marker by then. A refill brings the batch back without its marker.
func (s *scene) lacksMarker(broker test, first int64) bool {
	return s.missedMarker(broker, first) || s.here.has(broker, refillOf(first), func(refill *event.Event) bool {
		return s.copiesFrom(refill, func(then *scene, leader id.Node) bool { return then.lacksMarker(by(leader), first) })
	})
}

// hasStrayBatch reports whether a broker has the batch at an offset by a refill, although no log that it may copy had a proper one.
// A refill is read before it is merged, so that log may have compacted the batch since the broker last truncated or changed leaders.
func (s *scene) hasStrayBatch(broker id.Node, offset int64) bool {
	last := s.lastChangeOfBatch(broker, offset)
	if last == nil || last.Kind != event.Refilled {
		return false
	}
	began := s.here.before(last).last(by(broker), kind(event.Truncated, event.BecameFollower))
	return !s.copiesFrom(last, func(then *scene, leader id.Node) bool {
		change := then.lastChangeOfBatch(leader, offset)
		had := change != nil && (change.Kind != event.Compacted || began != nil && change.Index > began.Index)
		return had && !then.hasStrayBatch(leader, offset)
	})
}

// lastChangeOfBatch returns the last event in which a broker appended, refilled or compacted away the batch at an offset, or nil.
func (s *scene) lastChangeOfBatch(broker id.Node, offset int64) *event.Event {
	return s.here.last(by(broker), func(e *event.Event) bool {
		return writesOffset(offset)(e) || refillOf(offset)(e) || compactionOf(offset)(e) && removesBatch(e)
	})
}

// copiesFrom reports whether a refill can have come from a leader that matches at that time. A follower refills from its own leader, and
// a leader from another cluster's. Its followers do not count, because they must send it no batch without its marker.
func (s *scene) copiesFrom(refill *event.Event, matches func(then *scene, leader id.Node) bool) bool {
	then := s.before(refill)
	if leader := then.here.registeredLeader(); leader != refill.Node {
		return matches(then, leader)
	}
	for c := range s.clusters {
		source := then.at(id.Cluster(c), s.partition)
		if source.cluster != s.cluster && matches(source, source.here.registeredLeader()) {
			return true
		}
	}
	return false
}

// missedMarker reports whether a selected broker has appended a transactional batch at offset stable, and then skipped the marker that
// ended the transaction, which had expired by then. A stray batch would keep the transaction open anyway, so it does not count.
func (s *scene) missedMarker(broker test, stable int64) bool {
	partition := s.history.where(func(e *event.Event) bool { return e.Partition == s.partition })
	return s.here.has(broker, kind(event.Appended), func(e *event.Event) bool {
		open := typed.AsAppended(e).Batch
		if open == nil || !open.IsData() || !open.Transactional || stable < open.Base {
			return false
		}
		own := s.here.after(e).where(by(e.Node))
		deleted := own.has(is(func(move typed.StartMoved) bool { return move.LogStart > open.Last })) // the transaction stays open
		if stable > open.Last && !deleted {
			return false
		}
		if kept := own.markerIn(e.Node, open); kept != nil {
			own = own[:own.search(kept.Index)+1] // a later transaction's marker can be the append that skips
		}
		// Each cluster that was promoted meanwhile has written a marker of its own.
		return partition.has(ownWrite, endsTransactionOf(open), func(marker *event.Event) bool {
			offset := typed.AsAppended(marker).BaseOffset
			return own.has(kind(event.Appended), func(skip *event.Event) bool {
				skips := s.here.before(skip).logEnd(e.Node) <= offset && offset < typed.AsAppended(skip).BaseOffset
				return skips && partition.after(marker).before(skip).has(compactionOf(offset), expiry) &&
					!s.before(skip).hasStrayBatch(e.Node, open.Base)
			})
		})
	})
}

// truncatesExpiredCommit: the violated cluster had the COMMIT marker of the named batch, and truncated it after it had expired on another
// cluster. That cluster could no longer show that the logs share the marker, or send it again.
func (s *scene) truncatesExpiredCommit() bool {
	write := s.here.last(kind(event.Appended), writesOffset(s.offset()))
	if write == nil {
		return false
	}
	marker := s.here.after(write).first(endsTransactionOf(typed.AsAppended(write).Batch))
	if !isMarker(marker, record.Commit) {
		return false
	}
	offset := typed.AsAppended(marker).BaseOffset
	cut := s.here.after(marker).last(truncationOf(offset))
	return cut != nil && s.history.before(cut).has(compactionOf(offset), expiry, func(e *event.Event) bool {
		return e.Partition == s.partition && s.clusterOf(e.Node) != s.cluster
	})
}

// expiry selects the compactions that name their offsets. A cleaner that chooses by key never removes a marker.
var expiry = is(func(batch typed.Compacted) bool { return !batch.ByKey })

// refillOf selects the refills of the batch that includes the offset.
func refillOf(offset int64) test {
	return is(func(batch typed.Refilled) bool { return batch.BaseOffset <= offset && offset < batch.End })
}

// removesBatch selects the compactions that leave nothing of their batch.
var removesBatch = is(func(batch typed.Compacted) bool { return batch.Batch == nil })

// endsTransactionOf selects the appends of a COMMIT or ABORT marker of b's producer above b.
func endsTransactionOf(b *record.Batch) test {
	return is(func(write typed.Appended) bool {
		m := write.Batch
		return m != nil && m.Base > b.Last && m.ProducerID == b.ProducerID && (m.Control == record.Commit || m.Control == record.Abort)
	})
}

// stopBlockedByMissedMarker: a leader has given up the last stop, because of a transaction whose marker it has missed.
func (s *scene) stopBlockedByMissedMarker() bool {
	blocked := lastStop(s.here).during.last(kind(event.StopBlocked))
	return blocked != nil && s.missedMarker(by(blocked.Node), typed.AsStopBlocked(blocked).FirstOffset)
}

// stopSkipsMissedMarker: the last stop has ended, and its leader has missed the marker of the transaction that the violation names.
func (s *scene) stopSkipsMissedMarker() bool {
	return s.here.after(s.here.last(entered(record.Stopping))).has(stopped) && s.leaderMissedMarker()
}
