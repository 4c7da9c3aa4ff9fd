package plog

import (
	"slices"

	"mirrorsim/model/disk"
	"mirrorsim/model/event"
	"mirrorsim/model/internal/reload"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
)

// keptBatch is the state of a batch that Kafka keeps across a restart, and on which replicas with equal batches agree.
type keptBatch struct {
	replicated, open, aborted bool
	producerEpoch             int16 // with last, if this is the producer's last batch and compaction cannot have removed a later one
	last                      kip1279.BatchMetadata
}

// kept returns the state of each batch. end is the live log's, because a restart closes a gap at the log end.
func (l *Log) kept(end int64) *[]keptBatch {
	list, seen := make([]keptBatch, len(l.files.Batches)), map[int64]bool{}
	nextReset := int64(-1)
	for i, b := range slices.Backward(l.files.Batches) {
		x := &list[i]
		x.replicated, x.aborted = b.Last < l.hw, b.IsData() && l.aborted(b)
		covers := func(t OpenTransaction) bool { return t.ProducerID == b.ProducerID && t.Start <= b.Base }
		x.open = b.IsData() && b.Transactional && slices.ContainsFunc(l.state.Open, covers)
		if b.Control == record.MirrorPidReset && l.losesOrphans() {
			nextReset = b.Base
		}
		if nextReset >= 0 { // a restart forgets a transaction that was open at a reset
			x.open, x.aborted = false, x.aborted && l.abortMarker(b) < nextReset
		}
		if b.Last+1 == end && b.Base >= l.Start() && !b.Compacted() {
			if p := l.state.Find(b.ProducerID); p != nil && b.IsData() && !seen[p.ID] {
				x.producerEpoch, x.last = p.Epoch, lastBatchOf(p)
			}
			end, seen[b.ProducerID] = b.Base, true
		}
	}
	for i := 0; i < len(list) && end > 0 && !l.rules.ResetClearsTransactions(); i++ {
		list[i].open, list[i].aborted = false, false // a marker may end a transaction from before a reset, whose batches are gone
	}
	return &list
}

// checkReload asserts that a new follower with the batches of l, and l after a restart, would have its state. Long logs are sampled.
func (l *Log) checkReload(cause event.ReportCause) {
	if cause == event.ReportReloaded || l.End() > 12 && l.End()%8 > 1 || !slices.ContainsFunc(l.files.Batches, (*record.Batch).HasProducer) {
		return
	}
	live, out := l.kept(l.End()), &node.Effects{}
	follower := &Log{files: &disk.Partition{Start: l.Start(), Batches: l.files.Batches}, rules: l.rules, hw: l.hw}
	l.Replay(func(b *record.Batch) { follower.apply(b, out) })
	reload.Same("replicas with the same batches have the same state for each", live, follower.kept(l.End()))
	old := l.Clone((&disk.Disk{Partitions: []*disk.Partition{l.files}}).Clone().Partitions[0])
	if old.Checkpoint(); l.End()%2 == 0 { // else it crashes
		old.Close()
	}
	reload.Same("a restart keeps the state of each batch", live, Open(old.files, l.rules, out).kept(l.End()))
}
