package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// among tells whether b's records are in the list of entries, which is in the order of offsets.
func among(list []Entry, b *record.Batch) bool {
	if len(list) == 0 || b.Last < list[0].Batch.Base || b.Base > list[len(list)-1].Batch.Last {
		return false
	}
	i, found := slices.BinarySearchFunc(list, b.Base, func(x Entry, base int64) int { return int(x.Batch.Base - base) })
	return found && SameRecords(list[i].Batch, b)
}

// WasBelowLogStart tells whether a log of the partition, of whichever cluster, has held b, or its records at the same offsets in
// another leader epoch, and lost them to its log start or to its source's. It is known while some log begins below that.
func (hs *Histories) WasBelowLogStart(pt *Part, b *record.Batch) bool {
	return pt.anywhere(b, func(x committed.Batch) bool { return x.Expired || x.Fate == committed.Trimmed })
}

// anywhere reports whether the records of b satisfy ok in the history of some cluster.
func (pt *Part) anywhere(b *record.Batch, ok func(committed.Batch) bool) bool {
	return slices.ContainsFunc(pt.In, func(cp *ClusterPart) bool { return cp.History.Has(b, ok) })
}

// SkippedBatches are the data batches of the source's log o that end below the log start of s, its mirror's, although no
// retention and no DeleteRecords has ever removed them from a log: s begins above what it was to copy.
func (hs *Histories) SkippedBatches(pt *Part, s, o *Shadow) (all []*record.Batch) {
	for i := range o.Position(s.Start) {
		if x := &o.Log[i]; x.Now != nil && x.Now.IsData() && !hs.WasBelowLogStart(pt, x.Batch) {
			all = append(all, x.Now)
		}
	}
	return all
}

// BeginsAbove says that the log of node n begins above the batches that it passed over, and node source has them.
func (hs *Histories) BeginsAbove(pt *Part, n, source id.Node, over []*record.Batch) (words string, facts [2]string) {
	l := hs.ledger
	facts = [2]string{l.Replica(pt, source) + " has " + spell.Contents(over[0]),
		l.Replica(pt, n) + " starts at offset " + spell.Num(pt.Replicas[n].Start) + ", although that batch was never deleted"}
	return l.Replica(pt, n) + " starts at offset " + spell.Num(pt.Replicas[n].Start) + " and never copied " + spell.Contents(over[0]) + "; " +
		l.Replica(pt, source) + " has that batch, and neither retention nor DeleteRecords removed it", facts
}
