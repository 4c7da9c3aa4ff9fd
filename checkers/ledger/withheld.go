package ledger

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// withheldBatch is a batch that a read_committed group has moved past without receiving it, because its transaction was aborted.
// A mirror can truncate that marker and copy a COMMIT instead. The group has then not read a committed batch below its offset.
type withheldBatch struct {
	batch  *record.Batch
	marker *record.Batch // the one that aborted it; nil if the log no longer had it when the response arrived
}

// withhold notes that the group has moved past b, which the log s hides from read_committed consumers.
func (g *GroupReads) withhold(s *Shadow, b *record.Batch) {
	before := g.note(b, steppedOver)
	known := func(x withheldBatch) bool { return SameRecords(x.batch, b) }
	if before > steppedOver || before == steppedOver && slices.ContainsFunc(g.withheld, known) {
		return
	}
	x := withheldBatch{batch: b}
	if t := s.TransactionOf(b); t != nil && s.At(t.marker) != nil {
		x.marker = s.At(t.marker).Batch
	}
	g.withheld = append(g.withheld, x)
}

// committedIn reports whether a new read_committed consumer of the log s would receive the batch.
func (x withheldBatch) committedIn(s *Shadow) bool {
	if x.marker != nil && s.Holds(x.marker) {
		return false // the common case, which needs no search for the transaction
	}
	entry := s.At(x.batch.Base)
	if entry == nil || entry.Now == nil || !SameRecords(entry.Batch, x.batch) {
		return false
	}
	t := s.TransactionOf(entry.Batch)
	return t != nil && t.How == committedTxn && t.marker < s.HighWatermark
}

// skipWithheld adds to r the withheld records below its position that the log s has as committed. Each is counted once.
func (g *GroupReads) skipWithheld(s *Shadow, r *resumed) {
	var skipped []*record.Batch
	for _, x := range g.withheld {
		if x.batch.Last < r.At && x.batch.Base >= g.until && x.committedIn(s) {
			skipped = append(skipped, x.batch)
		}
	}
	for _, b := range skipped {
		g.note(b, counted)
		r.Judged, r.Stale = true, b.Base < g.stale && (r.Stale || r.Skipped == 0)
		r.Skipped += int64(len(b.Records))
		if r.First == nil || b.Base < r.First.Base {
			r.First, r.Withheld = b, true
		}
	}
}

// foldMemberCommitted counts the withheld records that a member's commit on cluster c skips. A member that keeps reading across a
// truncation never resumes, so only its commits show the skip.
func (l *Ledger) foldMemberCommitted(c id.Cluster, commit typed.OffsetCommitted) {
	pt := l.Part(commit.Partition)
	g, s := l.ReadsOfGroup(commit.Group, pt.Slot), l.StandingLog(pt, c)
	if s == nil || len(g.withheld) == 0 {
		return
	}
	l.Was.Resumed = resumed{At: commit.Offset, ByCommit: true}
	g.skipWithheld(s, &l.Was.Resumed)
	g.at(c).Skipped += l.Was.Resumed.Skipped
}
