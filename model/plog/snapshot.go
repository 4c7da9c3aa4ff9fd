package plog

import (
	"slices"

	"mirrorsim/model/disk"
	"mirrorsim/model/record"
)

// takeSnapshot writes state as the producer snapshot at offset, unless one exists. As in Kafka, a snapshot keeps only
// the last batch of each producer, so a log that loads it does not recognize retries of the earlier ones.
func (l *Log) takeSnapshot(offset int64, state *producerState) {
	snapshots := l.files.Snapshots
	i := len(snapshots)
	for i > 0 && snapshots[i-1].Offset > offset {
		i--
	}
	if offset <= l.files.Start || i > 0 && snapshots[i-1].Offset == offset {
		return
	}
	saved := state.clone()
	for k := range saved.Producers {
		if p := &saved.Producers[k]; p.Count > 1 {
			p.Recent[0], p.Count = lastBatchOf(p), 1
		}
	}
	l.files.Snapshots = slices.Insert(slices.Clip(snapshots), i, disk.Snapshot{Offset: offset, State: &saved})
}

// loadSnapshot returns the newest snapshot at or below limit and its offset, or an empty state and 0.
func (l *Log) loadSnapshot(limit int64) (producerState, int64) {
	for _, s := range slices.Backward(l.files.Snapshots) {
		if s.Offset <= limit {
			return s.State.(*producerState).clone(), s.Offset
		}
	}
	return producerState{}, 0
}

func (l *Log) deleteSnapshots(stale func(offset int64) bool) {
	l.files.Snapshots = without(l.files.Snapshots, func(s disk.Snapshot) bool { return stale(s.Offset) })
}

// stateAt reconstructs the producer state that the log had when it ended at offset.
func (l *Log) stateAt(offset int64) producerState {
	state, from := l.loadSnapshot(offset)
	l.scanSegments(from, func(b *record.Batch) {
		if b.Last < offset {
			state.apply(b, l.rules)
		}
	})
	return state
}

// rebuild reloads producer state from the newest snapshot and the batches after it, and takes a snapshot at the log end
// (UnifiedLog.rebuildProducerState). Snapshots at or below the log start offset are not used. Without a later one, a
// producer whose batches are all deleted is forgotten, along with its open transaction.
func (l *Log) rebuild() {
	f := l.files
	l.deleteSnapshots(func(offset int64) bool { return offset <= f.Start || offset > f.End })
	loaded, from := l.loadSnapshot(f.End)
	l.state, l.unreplicated = loaded.clone(), nil
	for _, b := range f.Batches[l.find(from):] {
		l.applyToProducers(b)
	}
	l.state.keepLoadedBatches(&loaded)
	l.takeSnapshot(f.End, &l.state)
}

// keepLoadedBatches restores the snapshot's batch of each producer whose epoch changed and changed back during a replay.
// Kafka merges a whole replay into the loaded entry at once, so it does not see the epochs in between.
func (s *producerState) keepLoadedBatches(loaded *producerState) {
	if s.ResetEnd != loaded.ResetEnd {
		return
	}
	for _, old := range loaded.Producers {
		p := s.Find(old.ID)
		if old.Count > 0 && p.Epoch == old.Epoch && int(p.Count) < len(p.Recent) && !slices.Contains(p.Recent[:p.Count], old.Recent[0]) {
			copy(p.Recent[1:], p.Recent[:p.Count])
			p.Recent[0] = old.Recent[0]
			p.Count++
		}
	}
}
