package plog

import (
	"cmp"
	"slices"

	"mirrorsim/model/record"
)

// A compaction gap relies on the record or marker that made the cleaner remove something. While CleanedEnd is above the log end offset,
// the log may lack that record, and expects it from the log that it follows. A gap is suspect once that record can no longer come. It may
// then hide the only value of a key, so a fetcher tries to refill it from every log that it comes to follow (divergence=refill-first).

// refillRules is an optional part of Rules.
type refillRules interface {
	// RefillsGaps reports whether the log keeps track of the gaps that may need a refill.
	RefillsGaps() bool
}

func (l *Log) refillsGaps() bool {
	rules, ok := l.rules.(refillRules)
	return ok && rules.RefillsGaps()
}

// SuspectEnd is the offset below which the gaps of this log are suspect, or 0.
func (l *Log) SuspectEnd() int64 {
	if l.files.SuspectTo <= l.files.Start {
		return 0
	}
	return l.files.SuspectTo
}

// ShareGaps is called with the log start offset, CleanedEnd and SuspectEnd of the log that this one follows. The gaps that a refill has
// left are that log's too, so they rely on the same records, which this log may not have copied yet. Below that log's start they do not.
func (l *Log) ShareGaps(start, cleanedEnd, suspectEnd int64) {
	f := l.files
	f.SuspectTo = max(f.SuspectTo, suspectEnd)
	if f.CleanedTo > f.End {
		l.suspectGapsBelow(min(start, f.End))
	}
	if f.CleanedTo >= f.End && f.CleanedTo > 0 {
		f.CleanedTo = max(f.CleanedTo, cleanedEnd)
	}
}

// stopExpectingRecords is called before a leader appends a batch of its own, which takes the offset of any record that is still expected.
func (l *Log) stopExpectingRecords() {
	if f := l.files; f.CleanedTo > f.End && l.refillsGaps() {
		l.suspectGapsBelow(f.End)
		f.CleanedTo = f.End
	}
}

func (l *Log) suspectGapsBelow(offset int64) {
	if offset > l.files.SuspectTo && l.FirstGap(0) < offset {
		l.files.SuspectTo = offset
	}
}

// NewestValues returns the batches in a range, reduced to the wanted records that are the newest committed ones of their keys. It adds
// their COMMIT markers, without which another log would take their transactions for open. Batches that cannot be read are left out.
func (l *Log) NewestValues(from, to int64, wanted func(offset int64) bool) (batches []*record.Batch) {
	superseded := map[recordKey]bool{}
	markers := map[int64]*record.Batch{} // the next one of each producer
	for _, b := range slices.Backward(l.files.Batches[l.find(from):]) {
		if b.Control == record.Commit || b.Control == record.Abort {
			markers[b.ProducerID] = b
		}
		marker := markers[b.ProducerID]
		committed := !b.Transactional || marker != nil && marker.Control == record.Commit && marker.Intact() && !l.aborted(b)
		if !committed || !b.IsData() || b.Raw != nil || !b.Intact() {
			continue
		}
		keep := make([]bool, b.Size())
		for i := b.Size() - 1; i >= 0; i-- {
			key, offset := keyOf(b, i), b.OffsetOf(i)
			keep[i] = !superseded[key] && from <= offset && b.Last < to && wanted(offset)
			superseded[key] = true
		}
		if !slices.Contains(keep, true) {
			continue
		}
		batches = append(batches, b.Compact(func(i int) bool { return keep[i] }))
		if b.Transactional && !slices.Contains(batches, marker) {
			batches = append(batches, marker)
		}
	}
	slices.SortFunc(batches, func(a, b *record.Batch) int { return cmp.Compare(a.Base, b.Base) })
	return batches
}

// IsOpenBelow reports whether a transaction that began below offset has no marker in this log.
func (l *Log) IsOpenBelow(offset int64) bool { return l.state.LastStable(offset) < offset }

// clampCleaned is called when the log end offset may have fallen. A log that refills its gaps remembers that they rely on records above it.
func (l *Log) clampCleaned() {
	f := l.files
	f.SuspectTo = min(f.SuspectTo, f.End)
	switch {
	case f.CleanedFrom >= min(f.CleanedTo, f.End):
		f.CleanedFrom, f.CleanedTo = 0, 0
	case !l.refillsGaps():
		f.CleanedTo = min(f.CleanedTo, f.End)
	}
}
