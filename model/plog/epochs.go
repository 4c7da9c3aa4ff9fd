package plog

import (
	"slices"

	"mirrorsim/model/assert"
	"mirrorsim/model/disk"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/node"
)

// LatestEpoch is the newest epoch of the leader-epoch cache, -1 if the cache is empty. It is above LastBatchEpoch where
// a new leader has not written yet.
func (l *Log) LatestEpoch() int32 { return l.View().LatestEpoch() }

// DeletedEpoch returns the epoch of the newest deleted batch that is still in a segment, where recovery reads it, or -1.
func (l *Log) DeletedEpoch() int32 {
	if n := len(l.files.Hidden); n > 0 {
		return l.files.Hidden[n-1].LeaderEpoch
	}
	return -1
}

// EpochAt is the epoch of the cache entry that covers offset, -1 if none does.
func (l *Log) EpochAt(offset int64) int32 {
	entries := l.files.Epochs
	for i := len(entries) - 1; i >= 0; i-- {
		if entries[i].Start <= offset {
			return entries[i].Epoch
		}
	}
	return -1
}

// EndOffsetFor answers where the asked epoch ends in this log (endOffsetFor, section 4 of the design). ok is false
// when that is undefined: the asker has no epoch (-1; KAFKA-6857), the cache is empty, or the epoch is above every
// entry. e is the largest known epoch at or below the asked one, and end where the next one starts (KIP-279); the
// newest epoch ends at the log end. An epoch below the first entry is answered as itself, ending where the first entry
// starts.
func (l *Log) EndOffsetFor(epoch int32) (e int32, end int64, ok bool) {
	found, ok := l.View().EndOffsetFor(epoch)
	return found.Epoch, found.End, ok
}

// AssignEpoch adds a leader's epoch to the cache at the log end, before the leader writes (KAFKA-7415). A negative epoch
// is ignored.
func (l *Log) AssignEpoch(epoch int32, start int64, out *node.Effects) {
	if epoch < 0 || l.inLatestEpoch(epoch, start) {
		return
	}
	assert.That(start == l.files.End, "a new leader's epoch starts at its log end")
	l.assignEpoch(epoch, start, out)
}

// assignEpoch adds and reports an entry, unless the newest one covers it.
func (l *Log) assignEpoch(epoch int32, start int64, out *node.Effects) {
	if !l.inLatestEpoch(epoch, start) {
		l.addEpoch(epoch, start)
		l.emitEpochAdded(len(l.files.Epochs)-1, out)
	}
}

func (l *Log) inLatestEpoch(epoch int32, offset int64) bool {
	n := len(l.files.Epochs)
	return n > 0 && l.files.Epochs[n-1].Epoch == epoch && l.files.Epochs[n-1].Start <= offset
}

// addEpoch appends an entry after removing those whose epoch or start offset is not lower (LeaderEpochFileCache.assign).
// When epochs decrease, older batches therefore lose their entry, even those of the same epoch.
func (l *Log) addEpoch(epoch int32, start int64) {
	entries := l.files.Epochs
	keep := len(entries)
	for keep > 0 && (entries[keep-1].Epoch >= epoch || entries[keep-1].Start >= start) {
		keep--
	}
	l.keepEpochs(keep)
	l.files.Epochs = append(l.files.Epochs, disk.Epoch{Epoch: epoch, Start: start})
	l.forgetDiscarded(epoch)
}

func (l *Log) emitEpochAdded(i int, out *node.Effects) {
	out.Report(typed.EpochAdded{
		Partition: l.files.ID,
		Epoch:     l.files.Epochs[i].Epoch,
		Start:     l.files.Epochs[i].Start,
		Entries:   int32(i + 1),
	}.Pack())
}

// keepEpochs cuts the checkpoint to its first n entries. A clone may share the array, so what is cut is capped.
func (l *Log) keepEpochs(n int) {
	if n < len(l.files.Epochs) {
		l.files.Epochs = l.files.Epochs[:n:n]
		l.files.EpochsSynced = min(l.files.EpochsSynced, n)
	}
}

// dropEpochsFrom drops the entries that start at or beyond offset.
func (l *Log) dropEpochsFrom(offset int64) {
	keep := len(l.files.Epochs)
	for keep > 0 && l.files.Epochs[keep-1].Start >= offset {
		keep--
	}
	l.keepEpochs(keep)
}

// raiseEpochs drops the entries that end at or below start, and lets the first one left start there. The newest entry
// has no end and always stays.
func (l *Log) raiseEpochs(start int64) {
	entries := l.files.Epochs
	gone := 0
	for gone+1 < len(entries) && entries[gone+1].Start <= start {
		gone++
	}
	if len(entries) == 0 || gone == 0 && entries[0].Start >= start {
		return
	}
	l.files.Epochs = slices.Clone(entries[gone:]) // a clone may share the array
	l.files.Epochs[0].Start = start
	l.files.EpochsSynced = max(0, l.files.EpochsSynced-gone)
}
