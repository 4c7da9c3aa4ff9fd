package audit

import (
	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/kafkalog"
)

// txnIndexCheck matches the ABORT markers of each segment with its transaction index, from which a broker tells read_committed
// consumers what to skip. A marker needs an entry only while the log has records of its transaction.
type txnIndexCheck struct {
	loaded     int                   // segments whose index has been read
	rebuilt    bool                  // the last of those has no offset index, so a broker discards its transaction index
	entries    []kafkalog.AbortedTxn // of the last of those, not yet matched
	lastStable int64                 // the highest of the matched entries
	ended      map[int64]int64       // end of the last marker, by producer id
}

// matchMarker checks a transaction marker before it ends its transaction.
func (s *scan) matchMarker(b *kafkalog.Batch) {
	s.skipEntries(b.Position.Segment, b.Base)
	x := &s.txnIndex
	switch first, hasRecords := s.open[b.ProducerID]; {
	case b.Control != record.Abort:
	case len(x.entries) > 0 && x.entries[0].Last == b.Base && x.entries[0].ProducerID == b.ProducerID:
		e := x.entries[0]
		if e.First < x.ended[e.ProducerID] || hasRecords && (first < e.First || first < x.lastStable) {
			s.reportTxnIndex(b.Base, b.ProducerID, "has wrong offsets for")
		}
		x.entries, x.lastStable = x.entries[1:], max(x.lastStable, e.LastStable)
	case hasRecords && !x.rebuilt:
		s.reportTxnIndex(b.Base, b.ProducerID, "lacks")
	case hasRecords:
		s.replica.in.unindexed = true
	}
	x.ended[b.ProducerID] = b.Last + 1
}

// skipEntries moves on to an offset in a segment's index. The entries that it skips have no marker.
func (s *scan) skipEntries(segment int, offset int64) {
	for x := &s.txnIndex; ; x.loaded++ {
		for ; len(x.entries) > 0 && (x.loaded <= segment || x.entries[0].Last < offset); x.entries = x.entries[1:] {
			if e := x.entries[0]; e.Last >= s.LocalStart && (!s.crashed || e.Last < s.End) {
				s.reportTxnIndex(e.Last, e.ProducerID, "has no ABORT marker for")
			}
		}
		if x.loaded > segment || x.loaded == len(s.files.Segments) {
			return
		}
		next := s.files.Segments[x.loaded]
		x.rebuilt = !next.Indexed()
		entries, err := next.ReadTxnIndex()
		if !x.rebuilt {
			s.report(err, next.Base)
			x.entries = entries
		} else if entries != nil || err != nil {
			s.replica.in.unindexed = true
		}
	}
}

func (s *scan) reportTxnIndex(marker, producer int64, fault string) {
	file := s.files.Segments[s.txnIndex.loaded-1].Path
	s.addOnce(Problem{Kind: TransactionIndex, Offset: marker, File: file, ProducerID: &producer},
		"the .txnindex of %s %s the transaction that producer %d aborted at offset %d", file, fault, producer, marker)
}
