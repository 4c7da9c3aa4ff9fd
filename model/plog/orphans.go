package plog

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/node"
)

// orphanRules is an optional part of Rules.
type orphanRules interface {
	// TransactionsNeedEntries reports whether a transaction is out of reach once MIRROR_PID_RESET has removed its producer's entry.
	TransactionsNeedEntries() bool
}

func (l *Log) losesOrphans() bool {
	r, ok := l.rules.(orphanRules)
	return ok && r.TransactionsNeedEntries()
}

// Orphaned reports whether t holds back the last stable offset although no stop can abort it (orphaned-transaction=block-stop).
func (l *Log) Orphaned(t OpenTransaction) bool { return t.Start < l.state.ResetEnd && l.losesOrphans() }

// forgetOrphans drops the orphaned transactions of a log that has just been loaded. A producer snapshot stores an open transaction in
// its producer's entry, so it has none of them. They enter no transaction index, and their records then count as committed.
//
// After a crash, the prototype finds the entry again if the reset marker is in the active segment. The model takes the worse case, in
// which that segment has rolled.
func (l *Log) forgetOrphans(out *node.Effects) {
	if !slices.ContainsFunc(l.state.Open, l.Orphaned) {
		return
	}
	for _, t := range l.state.Open {
		if l.Orphaned(t) {
			out.Report(typed.TransactionForgotten{Partition: l.files.ID, ProducerID: t.ProducerID, FirstOffset: t.Start}.Pack())
		}
	}
	l.state.Open = slices.DeleteFunc(l.state.Open, l.Orphaned)
	l.deleteSnapshots(func(offset int64) bool { return offset == l.files.End })
	l.Roll()
}
