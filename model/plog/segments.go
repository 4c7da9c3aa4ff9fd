package plog

import (
	"slices"

	"mirrorsim/model/record"
)

// maxHidden is the number of deleted batches at which the active segment is rolled, so that they can be freed. It stands
// in for segment.bytes.
const maxHidden = 256

// Roll starts a new segment at the log end: it flushes the log and takes a producer snapshot. Recovery after a crash
// reads only the newest segment.
func (l *Log) Roll() {
	l.rollAt(l.files.End, &l.state)
	l.deleteSegments()
}

// rollAt makes offset the base of a segment. state is the producer state at that offset.
func (l *Log) rollAt(offset int64, state *producerState) {
	f := l.files
	if i, found := slices.BinarySearch(f.Segments, offset); !found {
		f.Segments = slices.Insert(slices.Clip(f.Segments), i, offset)
	}
	f.BatchesSynced = max(f.BatchesSynced, l.find(offset))
	for f.EpochsSynced < len(f.Epochs) && f.Epochs[f.EpochsSynced].Start < offset {
		f.EpochsSynced++
	}
	l.takeSnapshot(offset, state)
}

// activeBase returns the base offset of the newest segment, or 0 if the log has only one.
func (l *Log) activeBase() int64 {
	if n := len(l.files.Segments); n > 0 {
		return l.files.Segments[n-1]
	}
	return 0
}

// deleteSegments deletes the segments that lie wholly below the log start offset.
func (l *Log) deleteSegments() {
	f := l.files
	for len(f.Segments) > 0 && f.Segments[0] <= f.Start {
		base := f.Segments[0]
		f.Segments = f.Segments[1:]
		f.Hidden = without(f.Hidden, func(b *record.Batch) bool { return b.Last < base })
		l.deleteSnapshots(func(offset int64) bool { return offset < base })
	}
}

// scanSegments visits the stored batches that end at or after from, including those below the log start offset.
func (l *Log) scanSegments(from int64, visit func(*record.Batch)) {
	for _, b := range l.files.Hidden {
		if b.Last >= from {
			visit(b)
		}
	}
	for _, b := range l.files.Batches[l.find(from):] {
		visit(b)
	}
}

// without is slices.DeleteFunc for a slice whose array a clone of the log may share.
func without[T any](s []T, drop func(T) bool) []T {
	if !slices.ContainsFunc(s, drop) {
		return s
	}
	return slices.DeleteFunc(slices.Clone(s), drop)
}
