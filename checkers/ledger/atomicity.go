package ledger

import (
	"mirrorsim/checkers/internal/facts/atomicity"
	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/delivery"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// BrokenTransaction is a transaction that is readable in part where production ends, or whose commit was refused after a failover.
type BrokenTransaction = atomicity.Broken

// BrokenTransactions returns the transactions that failovers have broken. Unlike a [LossReport], each covers several partitions, and
// also records whose commit no producer was told of.
func (ac *Accounting) BrokenTransactions() []BrokenTransaction {
	return ac.ledger.Records.atomicity.Broken(productionView{ac.ledger, map[id.Partition]*audit{}})
}

// knows reports whether the book of p still has a record of b.
func (ac *Accounting) knows(p id.Partition, b *record.Batch) bool {
	for range ac.ledger.Seek(p).book.Of(b) {
		return true
	}
	return false
}

// productionView is production as package atomicity sees it.
type productionView struct {
	ledger *Ledger
	audits map[id.Partition]*audit // built on demand
}

func (v productionView) audit(p id.Partition) *audit {
	if v.audits[p] == nil {
		v.audits[p] = v.ledger.Accounting.newAudit(v.ledger.Seek(p))
	}
	return v.audits[p]
}

func (v productionView) Serving(p id.Partition, written id.Cluster) book.Clusters {
	a := v.audit(p)
	if a.serving != 0 {
		return a.serving
	}
	if source, ok := a.timeline.Current(); ok {
		return book.Only(source)
	}
	return book.Only(written)
}

func (v productionView) Promoted(p id.Partition, k book.Key) (promoted book.Clusters) {
	pt := v.ledger.Seek(p)
	w := pt.book.Find(k)
	for _, f := range v.ledger.Production.leadingPart(pt).Loss.Failovers {
		if w != nil && (f.moment > w.Written || f.Destination != w.Cluster) {
			promoted |= book.Only(f.Destination)
		}
	}
	return promoted
}

func (v productionView) Visibility(p id.Partition, k book.Key, c id.Cluster) atomicity.Visibility {
	a := v.audit(p)
	switch w := a.pt.book.Find(k); {
	case w == nil: // production has deleted it
		return atomicity.Undecided
	case w.Promised:
		return visibilityOf(a.fate(w, c).Fate)
	default:
		return a.visibilityInLog(w, c)
	}
}

func visibilityOf(fate Fate) atomicity.Visibility {
	switch fate {
	case book.Readable, book.Superseded:
		return atomicity.Visible
	case book.Deleted, book.Unavailable, book.Overtaken, book.TombstoneExpired, book.ExpiredEarly, book.TopicDeleted:
		return atomicity.Undecided
	default:
		return atomicity.Invisible
	}
}

// visibilityInLog judges a record that has no fate, because no producer was told of its commit.
func (a *audit) visibilityInLog(w *book.Write, c id.Cluster) atomicity.Visibility {
	log := &a.logs[c]
	found, entry := log.find(w)
	switch {
	case found == cleaned && (entry == nil || !log.aborts(entry)), found == absent && (w.RemovedBy | w.TopicDeleted).Has(c):
		return atomicity.Undecided
	case found != held:
		return atomicity.Invisible
	}
	switch x := log.TransactionOf(entry.Now); {
	case log.standingOf(entry.Now) == delivery.Committed:
		return atomicity.Visible
	case x == nil || x.How == committedTxn || x.How == open && a.Records.AwaitsCoordinator(a.pt, c, x):
		return atomicity.Undecided
	}
	return atomicity.Invisible
}
