package plog

import (
	"mirrorsim/model/assert"
	"mirrorsim/model/disk"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
)

// TruncateTo truncates the log to offset, at least 0 (section 4 of the design). Below the log end it removes every
// batch whose last offset is at or beyond offset, which is the log end then, gap or not; log start and high watermark
// are at most that. At or above the log end it removes no batch. Either way the leader-epoch cache drops the entries
// that start at or beyond the log end, and producer state is as of there.
func (l *Log) TruncateTo(offset int64, leaderEpoch int32, cause event.TruncateCause, out *node.Effects) {
	assert.That(offset >= 0, "the truncation offset is not negative")
	before, start, hw := l.files.End, l.files.Start, l.hw
	if offset < before {
		l.keepBatches(l.find(offset))
		l.files.End = offset
		l.files.Start = min(start, offset)
		l.truncateSegments(offset)
		l.clampCheckpoints()
		l.rebuild()
		if hw >= offset {
			l.updateHighWatermark(offset)
		}
	}
	l.dropEpochsFrom(l.files.End)
	l.emitTruncated(before, leaderEpoch, cause, out)
	l.emitMoved(start, hw, leaderEpoch, out)
	if start <= offset && offset < before {
		l.reportReload(leaderEpoch, out)
	}
}

// RestartAt drops everything and starts the log at offset: log start, log end and high watermark are offset (section 4
// of the design, "fully truncate and start at").
func (l *Log) RestartAt(offset int64, leaderEpoch int32, out *node.Effects) {
	assert.That(offset >= 0, "the log start offset is not negative")
	before, start, hw := l.files.End, l.files.Start, l.hw
	l.keepBatches(0)
	l.keepEpochs(0)
	l.files.Start, l.files.End, l.hw = offset, offset, offset
	l.Checkpoint()
	l.files.Snapshots, l.files.CleanedFrom, l.files.CleanedTo = nil, 0, 0
	l.files.SuspectTo = 0
	l.files.Segments, l.files.Hidden, l.files.Aborted = nil, nil, nil
	l.rebuild()
	l.updateFirstUnstable()
	l.emitTruncated(before, leaderEpoch, event.RestartedAt, out)
	l.emitMoved(start, hw, leaderEpoch, out)
}

// MoveStart raises the log start to offset, but never above the high watermark (KAFKA-5634), and drops the batches that
// lie wholly below it. Producer entries outlive their batches (KAFKA-7190) until a truncation or restart reloads them.
func (l *Log) MoveStart(offset int64, out *node.Effects) {
	start := l.files.Start
	offset = min(offset, l.hw)
	if offset <= start {
		return
	}
	gone := 0
	for gone < len(l.files.Batches) && l.files.Batches[gone].Last < offset {
		gone++
	}
	l.files.Hidden = append(l.files.Hidden, l.files.Batches[:gone]...)
	l.files.Batches = l.files.Batches[gone:]
	l.files.BatchesSynced = max(0, l.files.BatchesSynced-gone)
	l.files.Start = offset
	l.raiseEpochs(offset)
	l.files.Aborted = without(l.files.Aborted, func(t disk.Aborted) bool { return !l.isNeededFrom(t, offset) })
	l.markReplicated(offset)
	l.deleteSegments()
	if len(l.files.Hidden) >= maxHidden && len(l.files.Segments) == 0 {
		l.Roll()
	}
	l.emitMoved(start, l.hw, -1, out)
}

// Deletable is the log start that retention moves to when all below before is old: behind the oldest batches that end below
// before. Kafka deletes whole segments, so no batch is cut in two, and none that reaches the high watermark (KAFKA-5634).
func (l *Log) Deletable(before int64) int64 {
	start := l.files.Start
	for _, b := range l.files.Batches {
		if b.Last >= min(before, l.hw) {
			break
		}
		start = max(start, b.Last+1)
	}
	return start
}

// keepBatches cuts the log to its first n batches. A clone or a message may share the array, so what is cut is capped.
func (l *Log) keepBatches(n int) {
	if n < len(l.files.Batches) {
		l.files.Batches = l.files.Batches[:n:n]
		l.files.BatchesSynced = min(l.files.BatchesSynced, n)
	}
}

// truncateSegments removes the segments, hidden batches and index entries beyond a new log end offset.
func (l *Log) truncateSegments(end int64) {
	l.files.Segments = without(l.files.Segments, func(base int64) bool { return base > end })
	l.files.Hidden = without(l.files.Hidden, func(b *record.Batch) bool { return b.Last >= end })
	l.truncateAborted(end)
}

func (l *Log) truncateAborted(end int64) {
	l.files.Aborted = without(l.files.Aborted, func(t disk.Aborted) bool { return t.Last >= end })
}

// clampCheckpoints lets no file remember an offset that a truncation or a power loss removed (KAFKA-3330): the log may
// be longer again before the next checkpoint, and what is there then was never committed.
func (l *Log) clampCheckpoints() {
	l.files.HighWatermark = min(l.files.HighWatermark, l.files.End)
	l.files.StartCheckpoint = min(l.files.StartCheckpoint, l.files.Start)
	l.clampCleaned()
}

func (l *Log) emitTruncated(before int64, leaderEpoch int32, cause event.TruncateCause, out *node.Effects) {
	out.Report(typed.Truncated{
		Partition:    l.files.ID,
		LeaderEpoch:  leaderEpoch,
		LogEnd:       l.files.End,
		LogEndBefore: before,
		Cause:        cause,
	}.Pack())
}

// emitMoved reports log start and high watermark where they are not what they were.
func (l *Log) emitMoved(start, hw int64, leaderEpoch int32, out *node.Effects) {
	if l.files.Start != start {
		out.Report(typed.StartMoved{Partition: l.files.ID, LogStart: l.files.Start, LogStartBefore: start}.Pack())
	}
	if l.hw != hw {
		l.emitHighWatermark(leaderEpoch, out)
	}
}
