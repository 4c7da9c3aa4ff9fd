package plog

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
)

// FirstGap returns the first offset, at or above from, at which compaction has removed a record. It returns at least the log end offset
// if there is none.
func (l *Log) FirstGap(from int64) int64 {
	if l.files.CleanedTo == 0 {
		return l.files.End
	}
	gap := max(l.files.CleanedFrom, l.files.Start, from)
	for _, b := range l.files.Batches[l.find(gap):] {
		if b.Base > gap || b.Compacted() {
			break
		}
		gap = b.Last + 1
	}
	return gap
}

// FlushEpochs makes the leader epoch cache durable. Recovery cannot rebuild the entries of a gap from the batches, and Refill needs them.
func (l *Log) FlushEpochs() { l.files.EpochsSynced = len(l.files.Epochs) }

// Refill puts back the records that compaction has removed from this log and that batches still have. It reports whether there were any.
// Like the cleaner's swap, it is atomic and durable, and changes neither the log's bounds nor its high watermark.
//
// batches come from another log, in offset order. One is taken only if the leader epoch cache assigns its offsets to its epoch. An epoch
// has one writer, so it is then the batch that this log once had there, even if the logs diverge further up.
func (l *Log) Refill(batches []*record.Batch, out *node.Effects) bool {
	f, first := l.files, int64(-1)
	f.Batches = slices.Clone(f.Batches) // clones and messages share the array
	for _, b := range batches {
		if !l.inHistory(b) {
			continue
		}
		if restored := l.restore(b); restored != nil {
			out.Report(typed.Refilled{Partition: f.ID, Batch: restored, BaseOffset: restored.Base, End: restored.Last + 1}.Pack())
			if first < 0 {
				first = restored.Base
			}
		}
	}
	if first < 0 {
		return false
	}
	f.Sync()
	l.replayFrom(first)
	l.reportReload(-1, out)
	return true
}

// inHistory reports whether b lies inside this log, at offsets of its own leader epoch.
func (l *Log) inHistory(b *record.Batch) bool {
	f := l.files
	return f.Start <= b.Last && b.Last < f.End && l.EpochAt(max(b.Base, f.Start)) == b.LeaderEpoch && l.EpochAt(b.Last) == b.LeaderEpoch
}

// BlocksRefill reports whether this log's copy of b is corrupt, and each copy has records that the other lacks. A merge would give the
// corrupt records a valid CRC, and either copy alone would lose records.
func (l *Log) BlocksRefill(b *record.Batch) bool {
	i := l.find(b.Base)
	if !b.Compacted() || i == len(l.files.Batches) || !l.inHistory(b) {
		return false
	}
	own := l.files.Batches[i]
	return own.Base == b.Base && own.Last == b.Last && !own.Intact() && b.Union(own) != b && own.Union(b) != own
}

// restore inserts b into a gap, or merges it with what is left of it. It returns the resulting batch, or nil if nothing has changed.
func (l *Log) restore(b *record.Batch) *record.Batch {
	f, i := l.files, l.find(b.Base)
	if i == len(f.Batches) || f.Batches[i].Base > b.Last {
		f.Batches = slices.Insert(f.Batches, i, b)
		return b
	}
	own := f.Batches[i]
	if own.Base != b.Base || own.Last != b.Last {
		return nil
	}
	if !own.Intact() {
		if b.Union(own) != b { // the other log's copy lacks some of its records
			return nil
		}
		f.Batches[i] = b
		return b
	}
	if f.Batches[i] = own.Union(b); f.Batches[i] == own {
		return nil
	}
	return f.Batches[i]
}

// replayFrom rebuilds producer state, its snapshots and the transaction index from offset on. A log that has copied a gap has never
// applied the batches that were restored there.
func (l *Log) replayFrom(offset int64) {
	f := l.files
	l.deleteSnapshots(func(at int64) bool { return at > offset })
	l.truncateAborted(offset)
	l.state = l.stateBeforeRefill(offset)
	l.unreplicated = without(l.unreplicated, func(t transaction) bool { return t.marker >= offset })
	segments := slices.DeleteFunc(slices.Clone(f.Segments), func(base int64) bool { return base <= offset })
	var unreported node.Effects // the history already has the events of these batches
	for _, b := range f.Batches[l.find(offset):] {
		for ; len(segments) > 0 && segments[0] <= b.Last; segments = segments[1:] {
			l.takeSnapshot(segments[0], &l.state)
		}
		l.apply(b, &unreported)
	}
	for _, base := range segments {
		l.takeSnapshot(base, &l.state)
	}
	l.markReplicated(l.hw)
}

// stateBeforeRefill returns the producer state at offset. It uses no snapshot that has an open transaction: the cleaner or retention
// may have removed that transaction's marker since, and the replay would leave it open forever.
func (l *Log) stateBeforeRefill(offset int64) producerState {
	state, from := l.loadSnapshot(offset)
	if len(state.Open) > 0 {
		state, from = producerState{}, 0
	}
	l.scanSegments(from, func(b *record.Batch) {
		if b.Last < offset {
			state.apply(b, l.rules)
		}
	})
	return state
}
