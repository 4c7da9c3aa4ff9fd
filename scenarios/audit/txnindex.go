package audit

import (
	"fmt"
	"os"
	"slices"
	"sort"
	"strings"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/kafka/logdir"
)

// txnIndexCheck matches the ABORT markers of each segment with its transaction index, from which a broker tells read_committed
// consumers what to skip. A marker needs an entry only while the log has records of its transaction.
type txnIndexCheck struct {
	loaded  int                 // segments whose index has been read
	rebuilt bool                // the last of those has no offset index, so a broker discards its transaction index
	entries []logdir.AbortedTxn // of the last of those, not yet matched
	stops   []searchStop        // of the matched entries; lastStable ascends
	ended   map[int64]int64     // end of the last marker, by producer id
}

// searchStop is an index entry that ends a broker's search for any fetch below lastStable (TransactionIndex.collectAbortedTxns).
// It hides every transaction that begins below lastStable and aborts after marker.
type searchStop struct {
	marker, lastStable int64
	segment            int
}

// matchMarker checks a transaction marker before it ends its transaction.
func (s *scan) matchMarker(b *logdir.Batch) {
	s.skipEntries(b.Position.Segment, b.Base)
	x := &s.txnIndex
	first, hasRecords := s.open[b.ProducerID]
	if hasRecords && b.Control == record.Abort {
		s.reportHidden(b.ProducerID, outcome{record.Abort, b.Base})
	}
	switch {
	case b.Control != record.Abort:
	case len(x.entries) > 0 && x.entries[0].Last == b.Base && x.entries[0].ProducerID == b.ProducerID:
		e := x.entries[0]
		if e.First < x.ended[e.ProducerID] || hasRecords && first < e.First {
			s.reportTxnIndex(b.Base, b.ProducerID, "has a wrong first offset for")
		}
		x.entries = x.entries[1:]
		s.addStop(searchStop{e.Last, e.LastStable, b.Position.Segment})
	case hasRecords && !x.rebuilt:
		s.reportTxnIndex(b.Base, b.ProducerID, "lacks")
	case hasRecords:
		s.replica.in.unindexed = true
	}
	x.ended[b.ProducerID] = b.Last + 1
}

// addStop keeps an entry unless an earlier one ends the same searches. It drops those that can no longer hide a transaction.
func (s *scan) addStop(stop searchStop) {
	x := &s.txnIndex
	if n := len(x.stops); n > 0 && stop.lastStable <= x.stops[n-1].lastStable {
		return
	}
	if len(x.stops) > len(s.open) { // amortizes the loop
		stable := stop.marker
		for _, first := range s.open {
			stable = min(stable, first)
		}
		x.stops = slices.Delete(x.stops, 0, x.firstStopAbove(stable))
	}
	x.stops = append(x.stops, stop)
}

func (x *txnIndexCheck) firstStopAbove(offset int64) int {
	return sort.Search(len(x.stops), func(i int) bool { return x.stops[i].lastStable > offset })
}

// reportHidden reports the first entry that hides the producer's current transaction, if one does. The outcome is aborted or open.
func (s *scan) reportHidden(producer int64, o outcome) {
	first := s.open[producer]
	i := s.txnIndex.firstStopAbove(first)
	if i == len(s.txnIndex.stops) {
		return
	}
	stop := s.txnIndex.stops[i]
	segment := s.files.Segments[stop.segment]
	file := segment.Path
	p := Problem{Kind: TransactionIndex, Offset: first, File: file, ProducerID: new(producer), HiddenBy: new(stop.marker)}
	p.Remedy = rebuildTxnIndex(segment) + ". Any replica that catches up in bulk can write such an entry (aborted-read-after-bulk-copy)"
	fate := "still open; a failover aborts it"
	if o.ended() {
		p.Offset, fate = o.offset, o.String()
	}
	s.addOnce(p, "the last stable offset %d is too high in the entry for offset %d in the .txnindex of %s. "+
		"A fetch that ends below %d stops there and misses the transaction of producer %d from offset %d (%s), "+
		"so a read_committed consumer can get aborted records",
		stop.lastStable, stop.marker, file, stop.lastStable, producer, first, fate)
}

// reportHiddenOpen reports the transactions at the end of the log that an abort would leave hidden.
func (s *scan) reportHiddenOpen() {
	for _, producer := range s.openProducers() {
		s.reportHidden(producer, outcome{})
	}
}

// rebuildTxnIndex returns the remedy for a segment's transaction index. Deleting an offset index does nothing while the segment has a
// .log.swap file: Kafka's LogLoader opens that file, which creates the index again, before it looks for missing indexes.
func rebuildTxnIndex(segment logdir.Segment) string {
	swap := strings.TrimSuffix(segment.Path, ".swap") + ".swap"
	if _, err := os.Stat(swap); err == nil {
		return fmt.Sprintf("restart the broker, which finishes the cleaner's swap of %s, and audit again; "+
			"deleting an index before that does not rebuild the .txnindex", swap)
	}
	return fmt.Sprintf("stop the broker, delete %s and start the broker, which then rebuilds the .txnindex; a restart alone does not",
		segment.OffsetIndex())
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
	segment := s.files.Segments[s.txnIndex.loaded-1]
	file := segment.Path
	s.addOnce(Problem{Kind: TransactionIndex, Offset: marker, File: file, ProducerID: &producer, Remedy: rebuildTxnIndex(segment)},
		"the .txnindex of %s %s the transaction that producer %d aborted at offset %d", file, fault, producer, marker)
}
