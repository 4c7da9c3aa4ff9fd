package ledger

import (
	"slices"

	"mirrorsim/checkers/outage"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// foldCorrupted notes the damage to a replica. [Ledger.Outages] says whether it lasts.
func (ls *Logs) foldCorrupted(e *event.Event) {
	l := ls.ledger
	flip := typed.AsCorrupted(e)
	l.addPart(e.Partition).In[l.Cluster(e.Node)].countCorruption(flip)
	if s := l.Log(e.Node, e.Partition); s != nil {
		s.Corrupt = flip.Corrupt
		s.noteCorruption(flip)
	}
}

// endRemovedCorruptions ends the corruptions of the batches that a replica has truncated, deleted or replaced.
func (s *Shadow) endRemovedCorruptions(faults outage.Set, e *event.Event) {
	faults.EndCorruptions(e.Node, e.At, func(b outage.Batch) bool {
		isKept := func(x corruption) bool { return x.base == b.Base && s.stillHas(x) }
		return b.Partition == e.Partition && !slices.ContainsFunc(s.corruptions, isKept)
	})
}

// HasCorruptBatch reports whether a broker of cluster c has a corrupt batch of pt now.
func (ls *Logs) HasCorruptBatch(pt *Part, c id.Cluster) bool {
	return pt.In[c].wasCorrupt && ls.ledger.Outages.Corrupts(pt.ID, func(n id.Node) bool { return ls.ledger.Cluster(n) == c })
}
