package mechanism

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// compactedUnderLostAbort: the named broker compacted x away while its log aborted x's transaction, and has since truncated that ABORT
// marker. An unclean election had chosen a leader without the marker, and the present leader's log commits the transaction.
func (s *scene) compactedUnderLostAbort(x logRecord) bool {
	write := s.here.last(s.byNamedNode, kind(event.Appended), stores(x.equals))
	if write == nil || !typed.AsAppended(write).Batch.Transactional {
		return false
	}
	broker, batch := write.Node, typed.AsAppended(write).Batch
	compaction := s.here.after(write).first(by(broker), compactionOf(x.offset), x.isGoneAfter)
	abort := s.here.before(compaction).markerIn(broker, batch)
	if !isMarker(abort, record.Abort) {
		return false
	}
	marker := typed.AsAppended(abort).Batch
	truncation := s.here.after(compaction).first(by(broker), truncationOf(marker.Base))
	electsWithoutMarker := func(e *event.Event) bool {
		change := typed.AsPartitionChanged(e)
		return change.LeaderEpoch > marker.LeaderEpoch && !isMarker(s.here.before(e).markerIn(change.Leader, batch), record.Abort)
	}
	return s.here.before(truncation).has(uncleanElection, electsWithoutMarker) &&
		isMarker(s.here.markerIn(s.here.registeredLeader(), batch), record.Commit)
}

// markerIn returns the append of the marker that ends b's transaction in a broker's log after the events of one partition, or nil.
func (h events) markerIn(broker id.Node, b *record.Batch) *event.Event {
	own := h.where(by(broker))
	return own.first(endsTransactionOf(b), func(marker *event.Event) bool {
		offset, later := typed.AsAppended(marker).BaseOffset, own.after(marker)
		return !later.has(truncationOf(offset)) && !later.has(is(func(log typed.Recovered) bool { return log.LogEnd <= offset }))
	})
}

// isMarker reports whether an append, which may be nil, is that of the given control batch.
func isMarker(write *event.Event, control record.Control) bool {
	return write != nil && typed.AsAppended(write).Batch.Control == control
}
