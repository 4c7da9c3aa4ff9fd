package failover

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

// loweredOffsets checks, for group-offset, that no offset committed before a mirror's truncation still points into the truncated
// range when the mirror puts other records there. Its group would skip them. Nor may it point past a transaction whose ABORT marker
// was truncated, which may now commit. It applies to protocols that promise to lower offsets.
type loweredOffsets struct {
	index uint64 // of the latest truncation since the log last took new records, or 0
	end   int64  // the highest log end offset before any of those
	start int64  // the log start offset, while the log has stepped back below it

	reopened bool // one of those truncations removed a marker that aborts, so a group may have moved past records without reading them
}

func (x *loweredOffsets) observe(f fact, r *checks.Reporter) {
	if h := f.About(); !h.Leads || !h.Ledger.Topology.LowersOffsets || h.Incarnation() > 0 {
		return
	}
	switch f := f.(type) {
	case *truncated:
		if f.Cause == event.RestartedAt && len(f.Removed) == 0 { // an empty log steps back to the base of the batch that it starts in
			x.start = max(f.To, f.From)
		} else if f.To < f.From {
			reopened := x.reopened || slices.ContainsFunc(f.Removed, abortsTransactions)
			*x = loweredOffsets{index: f.Index, end: max(x.end, f.From), reopened: reopened}
		}
	case *batchAppended:
		if x.index == 0 || !f.Batch.IsData() && f.Batch.Control != record.Commit || f.Ledger.Histories.WasBelowLogStart(f.Part, f.Batch) ||
			f.History.Has(f.Batch, func(y committed.Batch) bool { return y.Committed > 0 }) { // the same records again
			return
		}
		for _, offsets := range f.Ledger.Parts {
			if f.Ledger.Topic(offsets).Offsets && f.FromSource {
				x.check(f, &offsets.In[f.Cluster].History, r)
			}
		}
		*x = loweredOffsets{}
	}
}

// check looks at the newest offset of each group in one partition of __consumer_offsets.
func (x *loweredOffsets) check(f *batchAppended, h *committed.History, r *checks.Reporter) {
	var seen []record.Group
	limit := max(f.Batch.Base, x.start)
	if x.reopened {
		limit = max(firstUndecided(f), x.start)
	}
	for _, b := range slices.Backward(h.Batches) {
		if !b.Held || b.Committed == 0 || h.Aborted(b.Batch) {
			continue
		}
		for _, g := range b.Groups {
			if g.Kind != record.OffsetCommit || g.Partition != f.Part.ID || slices.Contains(seen, g.Group) {
				continue
			}
			seen = append(seen, g.Group)
			if (b.Committed < x.index || g.Origin == record.CommitLower) && limit < g.Offset && g.Offset <= x.end {
				subject := f.subject(symptom.WrongCommit).On(f.Node).Client(g.Group.Client).Batch(f.Batch)
				claim := subject.Replica() + " mirrored " + spell.Batch(f.Batch) + " after a truncation"
				contradiction := fmt.Sprintf("group %s still has offset %d from before it", f.Ledger.Name(g.Group.Client), g.Offset)
				offsetCheck(r, f.at, g.Group.Client, g.Offset).Violated(property.GroupOffset, f.violation(subject, x.index, claim, contradiction))
			}
		}
	}
}

func abortsTransactions(e ledger.Entry) bool {
	return e.Batch.Control == record.Abort || e.Batch.Control == record.MirrorPidReset
}

// firstUndecided returns the offset of the leader's first batch whose outcome was not known before the append.
func firstUndecided(f *batchAppended) int64 {
	log := f.Part.Replicas[f.Node]
	appendedTo := log.TransactionOf(f.Batch) // the transaction that the batch continues or commits
	for _, e := range log.Log {
		b := e.Now
		if b == nil || !b.Transactional || len(b.Records) == 0 {
			continue
		}
		if log.InOpenTransaction(b) || appendedTo != nil && log.TransactionOf(b) == appendedTo {
			return max(b.Base, log.Start)
		}
	}
	return f.Batch.Base
}
