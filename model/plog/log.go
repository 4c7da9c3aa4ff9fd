package plog

import (
	"slices"

	"mirrorsim/model/assert"
	"mirrorsim/model/disk"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
)

// Rules is what of the protocol configuration the log consults.
type Rules interface {
	// ResetClearsTransactions tells whether MIRROR_PID_RESET also forgets the transactions that are open below it
	// (D21, reset-scope).
	ResetClearsTransactions() bool
}

// abortRules is an optional part of Rules.
type abortRules interface {
	// ResetAbortsTransactions reports whether the transactions that MIRROR_PID_RESET ends count as aborted.
	ResetAbortsTransactions() bool
}

// cleanerRules is an optional part of Rules.
type cleanerRules interface {
	// KeepsFailoverValues reports whether compaction by key keeps the value that each key had at each MIRROR_PID_RESET.
	KeepsFailoverValues() bool
}

// Log is one replica's log. It owns neither clock nor role: callers pass the leader epoch in which the replica acts,
// for the events alone. An append costs the same however long the log is.
type Log struct {
	files *disk.Partition
	rules Rules
	hw    int64
	state producerState // as of the log end

	// unreplicated holds the ended transactions whose marker the high watermark has not passed, in marker order.
	unreplicated []transaction
	// firstUnstable is cached as in Kafka: appends and updates of the high watermark or log start offset refresh it.
	firstUnstable int64
}

// Clone is a log that goes on by itself on files, a clone of this log's files.
func (l *Log) Clone(files *disk.Partition) *Log {
	c := *l
	c.files = files
	c.state = l.state.clone()
	c.unreplicated = slices.Clone(l.unreplicated)
	return &c
}

// ID is the partition.
func (l *Log) ID() id.Partition { return l.files.ID }

// Start is the log start offset.
func (l *Log) Start() int64 { return l.files.Start }

// End is the log end offset (LEO): the offset that the next batch gets.
func (l *Log) End() int64 { return l.files.End }

// View returns the log as the reference rules see it. It shares the epoch cache, which the caller must not change.
func (l *Log) View() kip1279.Log {
	return kip1279.Log{Start: l.files.Start, End: l.files.End, Epochs: l.files.Epochs}
}

// LastBatch is the newest batch, nil if the log holds none.
func (l *Log) LastBatch() *record.Batch {
	if n := len(l.files.Batches); n > 0 {
		return l.files.Batches[n-1]
	}
	return nil
}

// LastDataBatch returns the newest batch that is not a control batch, or nil.
func (l *Log) LastDataBatch() *record.Batch {
	for _, b := range slices.Backward(l.files.Batches) {
		if b.IsData() {
			return b
		}
	}
	return nil
}

// LastBatchEpoch is the leader epoch of the newest batch, -1 if the log holds none.
func (l *Log) LastBatchEpoch() int32 {
	if b := l.LastBatch(); b != nil {
		return b.LeaderEpoch
	}
	return -1
}

// LastMirroredEpoch is the epoch of the newest batch that no stop appends: neither a reset nor an ABORT marker, of which
// it cannot be told whose they are; -1 if there is none.
func (l *Log) LastMirroredEpoch() int32 {
	if b := l.lastMirrored(); b != nil {
		return b.LeaderEpoch
	}
	return -1
}

func (l *Log) lastMirrored() *record.Batch {
	for i := len(l.files.Batches) - 1; i >= 0; i-- {
		if b := l.files.Batches[i]; b.Control != record.MirrorPidReset && b.Control != record.Abort {
			return b
		}
	}
	return nil
}

// AppendLeader appends b at the log end as the leader of that epoch, and answers the batch as it stands in the log. The
// caller has asked CheckProducer, and has checked the batch's CRC.
func (l *Log) AppendLeader(b *record.Batch, epoch int32, origin event.Origin, out *node.Effects) *record.Batch {
	l.stopExpectingRecords()
	placed := b.At(l.files.End, epoch)
	l.append(placed, epoch, origin, out)
	return placed
}

// AppendAsIs appends a replicated or mirrored batch, which keeps its offsets and epoch. Compaction may have left a gap
// below it, never an overlap. leaderEpoch is the epoch in which this replica acts. The caller has checked the CRC.
//
// Producer epoch and sequence are not checked (KAFKA-6003). But Kafka rejects a non-transactional batch whose producer
// has an open transaction, even on a follower (INVALID_TXN_STATE). End then stays at or below b.Base, and only the
// leader-epoch cache is updated.
func (l *Log) AppendAsIs(b *record.Batch, leaderEpoch int32, origin event.Origin, out *node.Effects) {
	if b.IsData() && !b.Transactional && l.state.Current(b.ProducerID) != nil {
		l.assignEpoch(b.LeaderEpoch, b.Base, out)
		return
	}
	l.append(b, leaderEpoch, origin, out)
}

func (l *Log) append(b *record.Batch, leaderEpoch int32, origin event.Origin, out *node.Effects) {
	assert.That(b.Base >= l.files.End && b.Last >= b.Base, "a batch is appended at or above the log end")
	assert.That(b.LeaderEpoch >= 0, "an appended batch has a leader epoch")
	l.files.Batches = append(l.files.Batches, b)
	l.files.End = b.Last + 1
	l.emitAppended(leaderEpoch, origin, out)
	l.assignEpoch(b.LeaderEpoch, b.Base, out)
	l.apply(b, out)
	l.updateFirstUnstable()
}

// emitAppended reports the newest batch as the files hold it.
func (l *Log) emitAppended(leaderEpoch int32, origin event.Origin, out *node.Effects) {
	b := l.LastBatch()
	out.Report(typed.Appended{
		Partition:    l.files.ID,
		LeaderEpoch:  leaderEpoch,
		Origin:       origin,
		Batch:        b,
		BatchEpoch:   b.LeaderEpoch,
		BaseOffset:   b.Base,
		LogEnd:       l.files.End,
		ProducerID:   b.ProducerID,
		BaseSequence: b.BaseSequence,
	}.Pack())
}

// Read is at most limit batches that lie wholly below bound, from the one that holds the offset from, or the first one
// above it where a gap is. The caller bounds it: the high watermark or last stable offset for consumers and mirror
// fetchers, the log end for followers. A batch that reaches bound is not returned (KAFKA-9835). It is a view of the
// log, never to be written to, and nil when there is nothing to read.
func (l *Log) Read(from, bound int64, limit int) []*record.Batch {
	batches := l.files.Batches
	i := l.find(from)
	j := i
	for j < len(batches) && j-i < limit && batches[j].Last < bound {
		j++
	}
	if i == j {
		return nil
	}
	return batches[i:j:j]
}

// Replay visits every batch of the log in order, as a coordinator does that loads its partition.
func (l *Log) Replay(visit func(b *record.Batch)) {
	for _, b := range l.files.Batches {
		visit(b)
	}
}

// find is the index of the first batch whose last offset is at or above offset. Fetches read near the end, so it
// gallops down from there: the cost is that of the distance, not of the log's length.
func (l *Log) find(offset int64) int {
	batches := l.files.Batches
	low, high := len(batches), len(batches)
	for step := 1; low > 0 && batches[low-1].Last >= offset; step *= 2 {
		high = low - 1
		low = max(0, low-step)
	}
	for low < high {
		if middle := (low + high) / 2; batches[middle].Last < offset {
			low = middle + 1
		} else {
			high = middle
		}
	}
	return low
}
