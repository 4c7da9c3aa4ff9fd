package plog

import (
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// CleanedEnd is the offset below which lie all records that compaction has removed others in favour of; 0 if it has removed none.
func (l *Log) CleanedEnd() int64 { return l.files.CleanedTo }

// NoteCopiedGap is called before a fetched batch is appended, with the CleanedEnd of the log that it comes from. If records are
// missing before or inside b, FirstGapToRefill treats them as removed by this log's own cleaner.
func (l *Log) NoteCopiedGap(b *record.Batch, cleanedEnd int64) {
	if cleanedEnd > l.files.End && (b.Base > l.files.End || b.Compacted()) {
		l.noteCleaned(l.files.End, cleanedEnd)
	}
}

// GapEpochs returns the leader epochs of the gaps in batches, which were read from offset from on.
func (l *Log) GapEpochs(from int64, batches []*record.Batch) (list []wire.EpochStart) {
	for _, b := range batches {
		for i := 0; from < b.Base && i < len(l.files.Epochs); i++ {
			if e := l.files.Epochs[i]; from <= e.Start && e.Start < b.Base {
				list = append(list, wire.EpochStart(e))
			}
		}
		from = b.Last + 1
	}
	return list
}

// CopyGapEpochs is called before a fetched batch is appended, and caches the epochs that start in the gap before it. Kafka
// attributes the gap to the preceding epoch, so it misses a fetcher that has diverged inside the gap.
func (l *Log) CopyGapEpochs(b *record.Batch, epochs []wire.EpochStart, out *node.Effects) {
	for _, e := range epochs {
		if l.files.End <= e.Start && e.Start < b.Base {
			l.assignEpoch(e.Epoch, e.Start, out)
		}
	}
}
