package plog

import (
	"slices"

	"mirrorsim/model/assert"
	"mirrorsim/model/disk"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
)

// Close shuts the log down cleanly: it flushes the log and writes the checkpoints and a producer snapshot. Of the
// earlier snapshots, only those at a segment's base offset survive a restart.
func (l *Log) Close() {
	l.Checkpoint()
	l.takeSnapshot(l.files.End, &l.state)
	l.deleteSnapshots(func(offset int64) bool { return offset != l.files.End && !slices.Contains(l.files.Segments, offset) })
	l.files.Sync()
	l.files.Closed = true
}

// Open loads the log from its files, as a broker does when it starts (LogLoader). Unless the log was closed, it rereads
// the active segment to complete the leader-epoch cache and to rebuild producer state and the transaction index. The high
// watermark is the checkpointed one, clamped to the log. Events carry leader epoch -1: the replica has no role yet.
func Open(files *disk.Partition, rules Rules, out *node.Effects) *Log {
	l := &Log{files: files, rules: rules}
	checkpointed := files.Epochs
	l.recoverStart()
	l.recoverEnd()
	l.clampCheckpoints()
	out.Report(typed.Recovered{Partition: files.ID, LogStart: files.Start, LogEnd: files.End, Digest: l.digest()}.Pack())
	if !files.Closed {
		l.recoverEpochs()
		l.recoverProducers(out)
	}
	files.Closed = false
	l.dropEpochsFrom(files.End)
	l.raiseEpochs(files.Start)
	for i, entry := range files.Epochs {
		if !slices.Contains(checkpointed, entry) || entry.Start == files.End {
			l.emitEpochAdded(i, out)
		}
	}
	l.rebuild()
	l.forgetOrphans(out)
	l.updateHighWatermark(files.HighWatermark)
	l.emitHighWatermark(-1, out)
	l.reportReload(-1, out)
	return l
}

// recoverStart takes the log start back to its checkpoint within the first batch. The deletion of whole
// batches is treated as checkpointed at once.
func (l *Log) recoverStart() {
	f := l.files
	if len(f.Batches) > 0 && f.Batches[0].Base < f.Start {
		start := min(f.Start, max(f.StartCheckpoint, f.Batches[0].Base))
		if len(f.Epochs) > 0 && f.Epochs[0].Start == f.Start {
			f.Epochs = slices.Clone(f.Epochs) // a clone may share the array
			f.Epochs[0].Start = start
		}
		f.Start = start
	}
	assert.That(f.Start <= f.End, "a recovered log starts at or below its end")
	if b := l.LastBatch(); b != nil {
		assert.That(b.Last < f.End, "a recovered log ends above its last batch")
	}
}

// recoverEnd derives the log end offset from the active segment. Kafka does not store it, so a restart closes the gap
// left by a truncation inside a batch. Segments that end below the log start offset are discarded.
func (l *Log) recoverEnd() {
	f := l.files
	f.End = l.activeBase()
	l.scanSegments(f.End, func(b *record.Batch) { f.End = b.Last + 1 })
	if f.End < f.Start {
		f.End, f.Hidden = f.Start, nil
		l.keepEpochs(0)
	}
}

// recoverEpochs adds an entry for each batch of the active segment whose epoch is above the newest entry, which completes
// a checkpoint shortened by a power loss (KAFKA-16541).
func (l *Log) recoverEpochs() {
	l.scanSegments(l.activeBase(), func(b *record.Batch) {
		if b.LeaderEpoch > l.LatestEpoch() {
			l.addEpoch(b.LeaderEpoch, b.Base)
		}
	})
}

// recoverProducers replays the active segment on top of the snapshot at its base. Kafka passes the result on through a
// snapshot at the log end, so the log keeps only what a snapshot holds.
func (l *Log) recoverProducers(out *node.Effects) {
	f, base := l.files, l.activeBase()
	l.deleteSnapshots(func(offset int64) bool { return !slices.Contains(f.Segments, offset) })
	l.truncateAborted(base)
	l.state, _ = l.loadSnapshot(base)
	l.scanSegments(base, func(b *record.Batch) {
		if b.Last < f.Start {
			l.state.apply(b, l.rules)
		} else {
			l.apply(b, out)
		}
	})
	l.takeSnapshot(f.End, &l.state)
}
