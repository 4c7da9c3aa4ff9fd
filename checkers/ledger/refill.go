package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

// foldRefilled records that a replica has restored records in a compaction gap. Cut is set to the entries that were at those offsets.
func (ls *Logs) foldRefilled(pt *Part, s *Shadow, e *event.Event) {
	l := ls.ledger
	b := typed.AsRefilled(e).Batch
	s.noteCorruption(typed.Corrupted{BaseOffset: b.Base}) // the refill replaces the copy on disk
	if s.former.until != e.At {                           // the batches of one refill are restored at once
		s.former = formerLog{s.Log, s.Start, e.At, s.Cuts}
	}
	from := s.Position(b.Base)
	to := from
	for to < len(s.Log) && s.Log[to].Batch.Base <= b.Last {
		to++
	}
	l.Cut = slices.Clone(s.Log[from:to])
	entry := Entry{Batch: uncompacted(pt, b), Index: e.Index}
	if len(l.Cut) == 1 && committed.Same(l.Cut[0].Batch, b) && l.Cut[0].Batch.Covers(b) {
		entry = l.Cut[0]
	}
	if entry.Now = b; !b.Compacted() {
		entry.Now, entry.Removal = entry.Batch, Removal{}
	}
	rest := append([]Entry{entry}, s.Log[to:]...)
	s.Log = s.Log[:from:from]
	for _, x := range rest { // Push recomputes the sums
		s.Push(x.Batch, x.Now, x.Removal, x.Index, &l.Topology)
		s.Log[len(s.Log)-1].Produced = x.Produced
	}
	s.Version++
	s.Cuts++ // an answer given before shows another log
	if b.Transactional {
		ls.refoldTransactions(s, from, e)
	}
	l.Histories.track(pt, l.Cluster(e.Node), e).restored(s, from)
}

// gapsRefilledSince returns the offsets in a range that were compaction gaps before the last refill, if the log had been cut that often
// until then. A response from that time has those gaps.
func (s *Shadow) gapsRefilledSince(cuts uint64, from, to int64) (offsets []int64) {
	if s.former.until == 0 || s.former.cuts != cuts {
		return nil
	}
	for i := range s.former.entries {
		x := &s.former.entries[i]
		for offset := max(from, x.Batch.Base); offset < to && offset <= x.Batch.Last; offset++ {
			if !x.HoldsAt(offset) {
				offsets = append(offsets, offset)
			}
		}
	}
	return offsets
}

// uncompacted returns b as it was before compaction, if some replica's events tell. Otherwise it returns b.
func uncompacted(pt *Part, b *record.Batch) *record.Batch {
	for _, s := range pt.Replicas {
		if s == nil {
			continue
		}
		if x := s.At(b.Base); x != nil && committed.Same(x.Batch, b) && x.Batch.Covers(b) {
			return x.Batch
		}
	}
	return b
}

// refoldTransactions follows the transactions of s again from the entry at index from on.
func (ls *Logs) refoldTransactions(s *Shadow, from int, e *event.Event) {
	reset := s.Reset
	s.Reset = (&Shadow{Log: s.Log[:from]}).lastReset()
	s.cutTransactions(s.Log[from].Batch.Base)
	for _, x := range s.Log[from:] {
		b := x.Now
		if b == nil && !x.Copied && x.Batch.Transactional && !x.Batch.IsData() && !s.holdsOpenBatch(x.Batch) {
			b = x.Batch // the marker has expired after all its records, so the transaction does not reopen
		}
		if b != nil && (b.Transactional || b.Control == record.MirrorPidReset) {
			s.foldTransaction(b, x.Index, e.At, ls.ledger.Topology.ResetClosesTransactions)
		}
	}
	s.Reset = reset
}

// holdsOpenBatch reports whether the log still has a batch, below a marker, of the transaction that its producer has open.
func (s *Shadow) holdsOpenBatch(marker *record.Batch) bool {
	return slices.ContainsFunc(s.Open, func(open Transaction) bool {
		return open.producer == marker.ProducerID && slices.ContainsFunc(s.Log, func(x Entry) bool {
			return x.Now != nil && x.Now.ProducerID == open.producer && open.First <= x.Now.Last && x.Now.Base < marker.Base
		})
	})
}

// restored adds the entry of s at index i to the history. The cluster may have copied the gap without ever having had the batch.
func (t tracker) restored(s *Shadow, i int) {
	if s.deleted || t.cp.History.Find(s.Log[i].Batch) != nil {
		return
	}
	x := t.cp.History.Add(s.Log[i].Batch, s.Log[i].Batch.Base)
	x.Replicas, x.Held, x.Mirrored = x.Replicas.With(t.e.Node), t.cp.newestLeader.node == t.e.Node, t.e.Index
	x.Emptied = true // the other replicas may still have the gap
	if x.Last < s.HighWatermark {
		x.Committed = t.e.Index
	}
}
