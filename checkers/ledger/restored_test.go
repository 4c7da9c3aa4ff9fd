package ledger

import (
	"testing"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/model/record"
)

// commitAt adds a batch to a history, as committed at the event index.
func commitAt(h *committed.History, index uint64, b *record.Batch) {
	x := h.Add(b, -1)
	x.Committed, x.Held = index, true
}

func TestOnlyItsOwnTombstoneReplacesALostState(t *testing.T) {
	const earlierLife, life = 3, 15
	state := func(offset int64, s record.MirrorState) *record.Batch {
		s.Mirror, s.Partition = 1, mirroredPartition
		return record.NewStates([]record.MirrorState{s}).At(offset, 0)
	}
	for name, c := range map[string]struct {
		surviving int64
		next      record.MirrorState
		damaged   bool
	}{
		"a new state":                       {earlierLife, record.MirrorState{Life: life}, false},
		"a tombstone of the same mirror":    {life, record.MirrorState{Tombstone: true}, false},
		"a tombstone of the deleted mirror": {earlierLife, record.MirrorState{Tombstone: true}, true},
	} {
		l := mirroredChain()
		stored := &l.addPart(internalPartition).In[origin].History
		commitAt(stored, 1, state(5, record.MirrorState{Life: c.surviving}))
		l.damageAt(10, origin, internalPartition, state(6, record.MirrorState{Life: life}))
		commitAt(stored, 20, state(6, c.next))
		if got := l.Histories.DamageTo(depend.Since(depend.At(origin, mirroredPartition).MirrorEntry(1), 30)) != ""; got != c.damaged {
			t.Errorf("after %s, the entry is damaged: %t, want %t", name, got, c.damaged)
		}
	}
}

func TestReadingIgnoresAStateThatWasRestoredBeforeItsBatches(t *testing.T) {
	l := mirroredChain()
	log := &l.addPart(mirroredPartition).In[origin].History
	commitAt(log, 5, &record.Batch{Base: 2, Last: 2})
	l.damageAt(10, origin, internalPartition, stateOf(1, mirroredPartition))
	commitAt(&l.addPart(internalPartition).In[origin].History, 20, stateOf(1, mirroredPartition))
	commitAt(log, 30, &record.Batch{Base: 3, Last: 3})
	for offset, want := range map[int64]bool{2: true, 3: false} {
		reading := depend.At(origin, mirroredPartition).Reading(ownClient, committed.Offsets(offset, offset))
		if got := l.Histories.DamageTo(reading...) != ""; got != want {
			t.Errorf("the lost state counts for offset %d: %t, want %t", offset, got, want)
		}
	}
}
