package plog

import (
	"math"
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/node"
)

// HighWatermark is the offset below which the replica knows everything to be committed: at least the log start, at most
// the log end.
func (l *Log) HighWatermark() int64 { return l.hw }

// LastStable is the last stable offset: the high watermark, or the first offset of the oldest transaction that is open or
// whose marker is not yet replicated, if that is lower. A transaction that began below the log start offset counts from
// the base offset of the first batch, which can itself be below the log start offset.
func (l *Log) LastStable() int64 { return min(l.hw, l.firstUnstable) }

func (l *Log) updateFirstUnstable() {
	first := l.state.LastStable(math.MaxInt64)
	for i := range l.unreplicated {
		first = min(first, l.unreplicated[i].start)
	}
	if first < l.files.Start {
		first = l.files.End
		if len(l.files.Batches) > 0 {
			first = l.files.Batches[0].Base
		}
	}
	l.firstUnstable = first
}

// markReplicated releases the transactions whose marker is below offset. A lower high watermark does not bring them back.
func (l *Log) markReplicated(offset int64) {
	l.unreplicated = slices.DeleteFunc(l.unreplicated, func(t transaction) bool { return t.marker < offset })
	l.updateFirstUnstable()
}

func (l *Log) updateHighWatermark(hw int64) {
	l.hw = min(max(hw, l.files.Start), l.files.End)
	l.markReplicated(l.hw)
}

// SetHighWatermark sets the high watermark to hw, but not below the log start nor above the log end, and tells whether
// it changed. A leader only raises it; a follower takes its leader's, which may be lower after an election.
func (l *Log) SetHighWatermark(hw int64, leaderEpoch int32, out *node.Effects) bool {
	before := l.hw
	l.updateHighWatermark(hw)
	if l.hw == before {
		return false
	}
	l.emitHighWatermark(leaderEpoch, out)
	return true
}

func (l *Log) emitHighWatermark(leaderEpoch int32, out *node.Effects) {
	out.Report(typed.HighWatermark{Partition: l.files.ID, LeaderEpoch: leaderEpoch, HighWatermark: l.hw, LogEnd: l.files.End}.Pack())
}

// Checkpoint writes high watermark and log start to their files. Kafka does so every 60 s and at a clean stop.
func (l *Log) Checkpoint() { l.files.HighWatermark, l.files.StartCheckpoint = l.hw, l.files.Start }

// CheckpointHighWatermark stores the high watermark alone, which Kafka does more often than the log start offset.
func (l *Log) CheckpointHighWatermark() { l.files.HighWatermark = l.hw }
