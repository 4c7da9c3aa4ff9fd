package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Compact takes what the cleaner has left of the batch that starts at base; nil is nothing. Where a clone shares the log it is
// copied before it is changed, and not once more for the next of the many batches that a cleaner goes through.
func (s *Shadow) Compact(base int64, left *record.Batch) {
	if i := s.Position(base); i < len(s.Log) && s.Log[i].Batch.Base == base {
		if s.shared {
			s.Log, s.shared = slices.Clone(s.Log), false
		}
		before := s.Log[i]
		stillCleaned := min(before.Cleaned, s.End) // what an earlier pass read may have been truncated
		s.Log[i].Now, s.Log[i].Removal = left, Removal{Cleaned: max(stillCleaned, s.HighWatermark)}
		if before.Cleaned > 0 {
			s.Log[i].earlier = &before
		}
		s.Version++
		s.Cuts++ // an answer given before shows another log
	}
}

// Cleaned tells whether compaction has left no record of b in the log; s may be nil.
func (s *Shadow) Cleaned(b *record.Batch) bool {
	if s == nil {
		return false
	}
	x := s.At(b.Base)
	return x != nil && x.Batch.Same(b) && (x.Now == nil || x.Now.Size() == 0)
}

// NextFrom returns offset, or the end of the compaction gap that it lies in.
func (s *Shadow) NextFrom(offset int64) int64 {
	for i := s.Position(offset); offset >= s.Start && i < len(s.Log) && s.Log[i].Now == nil; i++ {
		offset = s.Log[i].Batch.Last + 1
	}
	return offset
}

// CompactionExplains tells whether a cut, l.cut, began at a gap that compaction had left on account of what had to be cut: the source's
// log o lacks something of what was, the log had not got all yet that the cleaner knew of, or it ended in a gap, which followers
// cannot copy.
func (ls *Logs) CompactionExplains(o *Shadow) bool {
	l := ls.ledger
	lacks := func(g Entry) bool { return o == nil || l.Topology.MirroredAt(o, g.Batch) == nil }
	return l.cutInGap && (l.cleanedTo > l.Was.End || l.endedInGap || slices.ContainsFunc(l.Cut, lacks))
}

// Refills reports whether e is a truncation below the log start offset, or down to a compaction gap, to copy what is missing there.
func (ls *Logs) Refills(e *event.Event) bool {
	return e.Kind == event.Truncated && (typed.AsTruncated(e).LogEnd < ls.ledger.startBefore || ls.ledger.cutInGap)
}

// foldCompacted records what a cleaner has left of a batch. The durability checker verifies each removed record.
func (ls *Logs) foldCompacted(pt *Part, c id.Cluster, s *Shadow, compacted typed.Compacted) {
	l := ls.ledger
	if x := s.At(compacted.BaseOffset); x != nil {
		l.Cut = []Entry{*x}
	}
	s.Compact(compacted.BaseOffset, compacted.Batch)
	for _, o := range pt.Replicas {
		if o != nil {
			o.Compacted = true
		}
	}
	if compacted.RecordsLeft != 0 || l.Cut == nil {
		return
	}
	if x := pt.In[c].History.Find(l.Cut[0].Batch); x != nil {
		x.Emptied = true
	}
	pt.Loss.Recopied.trim(l.Cut)
}

// adopt finds, before b is appended to s on node n, what compaction removed of b, and before it from the log end on, in the log
// that it came from: it answers b as it was, and what is known of the cleaner that removed something of it, and adds entries for
// what was removed whole. Where no log tells, b is as it comes and nothing is added: a gap for which no compaction accounts shows
// when logs are compared.
func (ls *Logs) adopt(pt *Part, n id.Node, s *Shadow, b *record.Batch, index uint64) (was *record.Batch, r Removal) {
	if b.Base == s.End && !b.Compacted() {
		return b, Removal{}
	}
	from := []id.Node{s.Leader} // a follower has it from its leader
	if h := &pt.In[ls.ledger.Cluster(n)].Heard; h.Known {
		from = append(from, h.Source) // and the leader of a mirror from its source
	}
	for m := range pt.Replicas {
		from = append(from, id.Node(m))
	}
	from = slices.DeleteFunc(from, func(m id.Node) bool { return m == n || int(m) >= len(pt.Replicas) || pt.Replicas[m] == nil })
	for _, m := range from {
		if was, r = ls.adoptFrom(pt.Replicas[m], s, b, false, index); was != nil {
			return was, r
		}
	}
	for _, m := range from { // the sender may have refilled or deleted the gap since it responded
		former := pt.Replicas[m].former
		if was, r = ls.adoptFrom(&Shadow{Log: former.entries, Start: former.start}, s, b, false, index); was != nil {
			return was, r
		}
	}
	for _, m := range from {
		if was, r = ls.adoptFrom(pt.Replicas[m], s, b, true, index); was != nil {
			return was, r
		}
	}
	return b, Removal{}
}

// adoptFrom does so from the log o; nil where that cannot be the one that b came from. trimmed is that its log start may
// have passed what was removed, so that it tells of b alone.
func (ls *Logs) adoptFrom(o, s *Shadow, b *record.Batch, trimmed bool, index uint64) (*record.Batch, Removal) {
	i := o.Position(b.Base)
	if i == len(o.Log) || !committed.SameRecords(o.Log[i].Batch, b) || !o.Log[i].Batch.Covers(b) {
		return nil, Removal{}
	}
	k := i
	for k > 0 && o.Log[k-1].Now == nil && o.Log[k-1].Batch.Last >= s.End {
		k--
	}
	if k == 0 && o.Start > s.End && !trimmed {
		return nil, Removal{}
	}
	if k > 0 && o.Log[k-1].Now != nil && o.Log[k-1].Batch.Base >= s.End {
		return nil, Removal{} // what stands there was not removed: this is not the log that it came from
	}
	for ; k < i; k++ {
		s.Push(Like(o.Log[k].Batch, b), nil, o.copied(k, nil), index, &ls.ledger.Topology)
	}
	return Like(o.Log[i].Batch, b), o.copied(i, b)
}

// copied is what is known of what is missing of the i-th batch where it was copied as now, nil if not at all.
func (s *Shadow) copied(i int, now *record.Batch) Removal {
	if now != nil && !now.Compacted() {
		return Removal{}
	}
	x, above := Entry{Batch: s.Log[i].Batch, Now: now, Removal: s.Log[i].Removal}, s.Log[i+1:]
	for k, r := range x.Batch.Records {
		if !s.Log[i].Copied && !x.HoldsAt(x.Batch.OffsetOf(k)) && !x.OutdatedBy(above, r.Key) {
			return x.Removal
		}
	}
	return Removal{x.Cleaned, true, x.earlier}
}

// Like is batch x with the leader epoch and the producer id that a mirror gave to b, which came with it (D8, D9).
func Like(x, b *record.Batch) *record.Batch {
	if x.Base == b.Base && x.ProducerID != b.ProducerID {
		x = x.WithProducer(b.ProducerID)
	}
	if x.Base == b.Base && x.LeaderEpoch != b.LeaderEpoch {
		x = x.At(x.Base, b.LeaderEpoch)
	}
	return x
}

// There are the entries of which compaction has left something.
func There(list []Entry) []Entry {
	if !slices.ContainsFunc(list, func(x Entry) bool { return x.Now == nil }) {
		return list
	}
	return slices.DeleteFunc(slices.Clone(list), func(x Entry) bool { return x.Now == nil })
}

// missesFrom reports whether compaction has removed records from offset to the end of x, the first entry at or above offset. If the
// gap was copied from a log that has changed since, no entry says what it held.
func (x *Entry) missesFrom(offset int64) bool {
	return x.Now == nil || x.Now.Compacted() || x.Now.Base > offset
}

// HoldsAt tells whether compaction has left the record at that offset.
func (x *Entry) HoldsAt(offset int64) bool {
	if x.Now == nil {
		return false
	}
	for k := range x.Now.Records {
		if x.Now.OffsetOf(k) == offset {
			return true
		}
	}
	return false
}

// OutdatedBy tells whether the list of entries has a record of that key, or the marker that aborted the batch, and had it already when
// the cleaner removed that key from the batch.
func (x *Entry) OutdatedBy(list []Entry, key uint64) bool {
	hasKey, cleaned := func(r record.Record) bool { return r.Key == key }, x.Cleaned
	for e := x.earlier; e != nil && (e.Now == nil || !slices.ContainsFunc(e.Now.Records, hasKey)); e = e.earlier {
		cleaned = min(cleaned, e.Cleaned)
	}
	n, _ := slices.BinarySearchFunc(list, cleaned, func(y Entry, end int64) int { return int(y.Batch.Base - end) })
	list = list[:n]
	return AbortedIn(list, x.Batch) || slices.ContainsFunc(list, func(y Entry) bool {
		return y.Batch.IsData() && slices.ContainsFunc(y.Batch.Records, hasKey)
	})
}

// AbortedIn tells whether the first marker of its producer behind b in the list of entries aborts it.
func AbortedIn(list []Entry, b *record.Batch) bool {
	if !b.Transactional {
		return false
	}
	i := slices.IndexFunc(list, func(x Entry) bool {
		c := x.Batch.Control
		return x.Batch.Base > b.Base && x.Batch.ProducerID == b.ProducerID && (c == record.Abort || c == record.Commit)
	})
	return i >= 0 && list[i].Batch.Control == record.Abort
}

// limitCleaned records that the cleaner has read no further than the log's end, after a truncation.
func (s *Shadow) limitCleaned() {
	s.Log = slices.Clone(s.Log)
	for i := range s.Log {
		s.Log[i].Cleaned = min(s.Log[i].Cleaned, s.End)
	}
}
