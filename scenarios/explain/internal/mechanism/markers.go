package mechanism

import (
	"regexp"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

// readEnd matches the last stable offset in a sentence of stuck-last-stable-offset or nonmonotonic-end.
var readEnd = regexp.MustCompile(`ends at (?:offset )?(\d+) (?:with read_committed|\(read_committed=true\))`)

// readEndsAtMissedMarker: a read from a named broker ends at a transaction whose marker that broker has missed.
func (s *scene) readEndsAtMissedMarker() bool {
	return s.missedMarker(s.byNamedNode, s.number(readEnd))
}

// leaderMissedMarker: the last leader has missed the marker of the transaction that the sentence names.
func (s *scene) leaderMissedMarker() bool {
	elected := s.here.last(kind(event.BecameLeader))
	return elected != nil && s.missedMarker(by(elected.Node), s.number(transactionOffset))
}

// missedMarker reports whether a selected broker has appended a transactional batch at offset stable, and then skipped the marker that
// ended the transaction, which a cleaner had removed by then.
func (s *scene) missedMarker(broker test, stable int64) bool {
	partition := s.history.where(func(e *event.Event) bool { return e.Partition == s.partition })
	return s.here.has(broker, kind(event.Appended), func(e *event.Event) bool {
		open := typed.AsAppended(e).Batch
		if open == nil || !open.IsData() || !open.Transactional || stable < open.Base || stable > open.Last {
			return false
		}
		written := partition.first(endsTransactionOf(open))
		if written == nil {
			return false
		}
		marker, own := typed.AsAppended(written).Batch, s.here.after(e).where(by(e.Node))
		skip := own.first(is(func(write typed.Appended) bool { return write.LogEnd > marker.Base }))
		return skip != nil && typed.AsAppended(skip).BaseOffset > marker.Base && partition.before(skip).has(compactionOf(marker.Base))
	})
}

// endsTransactionOf selects the appends of a COMMIT or ABORT marker of b's producer above b.
func endsTransactionOf(b *record.Batch) test {
	return is(func(write typed.Appended) bool {
		m := write.Batch
		return m != nil && m.Base > b.Last && m.ProducerID == b.ProducerID && (m.Control == record.Commit || m.Control == record.Abort)
	})
}
