package ledger

import "slices"

// Groups follows the consumer groups. A group has one member, whose node names it.
//
// A [GroupCommit] is its committed offset on one cluster, with the earlier ones. A [GroupReads] has the records that it has received on
// any cluster, and those that it has skipped. Package [mirrorsim/checkers/internal/facts/delivery] decides which those are.
type Groups struct {
	ledger *Ledger

	reads   []GroupReads  // in the order in which they first read
	commits []GroupCommit // committed offsets, in the order in which they were first committed

	readsBySlot, commitsBySlot slotIndex
}

// unshare completes a copy of gs.
func (gs *Groups) unshare() {
	gs.readsBySlot, gs.commitsBySlot = gs.readsBySlot.clone(), gs.commitsBySlot.clone()
	gs.commits = slices.Clone(gs.commits)
	gs.reads = slices.Clone(gs.reads)
	for i := range gs.reads {
		gs.reads[i] = gs.reads[i].clone()
	}
}

func (gs *Groups) appendState(dst []byte, l *Ledger) []byte {
	for i := range gs.commits {
		dst = gs.commits[i].appendState(l, dst)
	}
	for i := range gs.reads {
		dst = gs.reads[i].appendState(l, dst)
	}
	return dst
}
