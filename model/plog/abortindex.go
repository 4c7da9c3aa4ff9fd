package plog

import (
	"slices"

	"mirrorsim/model/disk"
	"mirrorsim/model/record"
)

// AbortedTransaction is an entry of the aborted-transaction index: a reader in read_committed skips the producer's
// transactional batches from First up to the ABORT marker at Last.
type AbortedTransaction struct {
	ProducerID  int64
	First, Last int64
}

// indexRules is an optional part of Rules.
type indexRules interface {
	// IndexesAfterFetch reports whether the later batches of an append count for the last stable offset of an abort.
	IndexesAfterFetch() bool
}

func overlapping(index []disk.Aborted, from, to int64) (found []AbortedTransaction) {
	first := len(index)
	for first > 0 && index[first-1].Last >= from {
		first--
	}
	for _, t := range index[first:] {
		if t.First < to {
			found = append(found, AbortedTransaction{t.ProducerID, t.First, t.Last})
		}
	}
	return found
}

// AbortedInFetch returns the aborted transactions that a read_committed fetch lists for the offsets from from up to to, the end of its
// last batch. Kafka reads the index only from the segment of from, and only until an entry's last stable offset
// reaches the fetch's upper bound (TransactionIndex.collectAbortedTxns).
func (l *Log) AbortedInFetch(from, to int64) []AbortedTransaction {
	index := l.files.Aborted
	for i, t := range index {
		if t.LastStable >= to && isRaised(t) && t.Last >= l.segmentOf(from) && t.LastStable >= l.upperBound(to) {
			return overlapping(index[:i+1], from, to)
		}
	}
	return overlapping(index, from, to)
}

// upperBound is LogSegment.fetchUpperBoundOffset for a fetch that ends at to. Kafka takes the next entry of the segment's offset index,
// which is the last offset of a batch. The model has no bytes, so it takes the lowest possible: every batch has an entry.
func (l *Log) upperBound(to int64) int64 {
	bound := l.files.End
	if i := l.find(to); i < len(l.files.Batches) {
		bound = l.files.Batches[i].Last
	}
	if i, _ := slices.BinarySearch(l.files.Segments, to); i < len(l.files.Segments) {
		bound = min(bound, l.files.Segments[i])
	}
	return bound
}

// segmentOf returns the base offset of the segment that has offset, or 0 for the first segment.
func (l *Log) segmentOf(offset int64) int64 {
	if i, _ := slices.BinarySearch(l.files.Segments, offset+1); i > 0 {
		return l.files.Segments[i-1]
	}
	return 0
}

// FinishAppend says that the batches from offset from on came in one fetch response, which Kafka appends at once.
//
// UnifiedLog.append registers every transaction that begins in those batches before it indexes the first abort. If no other producer's
// transaction is open at the marker, the entry's last stable offset is then the start of the next one, instead of the offset after the
// marker. The aborting producer's own later transactions do not count (ProducerStateManager.findNextIncompleteTxn).
func (l *Log) FinishAppend(from int64) {
	index := l.files.Aborted
	if r, ok := l.rules.(indexRules); len(index) == 0 || index[len(index)-1].Last < from || !ok || !r.IndexesAfterFetch() {
		return
	}
	index = slices.Clone(index) // a clone may share the array
	for i := len(index) - 1; i >= 0 && index[i].Last >= from; i-- {
		t := &index[i]
		later := l.files.Batches[l.find(t.Last+1):]
		begins := func(b *record.Batch) bool { return b.IsData() && b.Transactional && b.ProducerID != t.ProducerID }
		if k := slices.IndexFunc(later, begins); k >= 0 && t.LastStable > t.Last {
			t.LastStable = later[k].Base
		}
	}
	l.files.Aborted = index
}

// isRaised reports whether FinishAppend has raised an entry's last stable offset. Any other entry ends only a search that is complete.
func isRaised(t disk.Aborted) bool { return t.LastStable > t.Last+1 }

// isNeededFrom reports whether an entry of the index can still affect a fetch from offset start or above.
func (l *Log) isNeededFrom(t disk.Aborted, start int64) bool {
	return t.Last >= start || isRaised(t) && t.LastStable > start && t.Last >= l.segmentOf(start)
}
