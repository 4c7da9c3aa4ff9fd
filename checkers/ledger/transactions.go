package ledger

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/spell"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// ending is how a transaction ended in one log.
type ending uint8

// The endings. A transaction that a reset has dropped (D21) was neither committed nor aborted by anybody.
const (
	open ending = iota
	committedTxn
	aborted
	dropped
)

// String is the word for people.
func (x ending) String() string {
	return [...]string{"open", "committed", "aborted", "dropped by a reset"}[x]
}

// Transaction is one transaction as the batches of a log tell it. A batch of a producer whose id the protocol has mapped (D9)
// counts like any other: whether its records were committed does not depend on what the id is.
type Transaction struct {
	producer       int64
	epoch          int32       // of its newest batch
	First          int64       // the offset of its first batch
	at             id.Duration // when that was appended here
	Index          uint64      // and the event
	below          bool        // a reset stands above first, so that a new batch of that id is of another transaction
	firstCompacted bool        // its first batch was compacted away before the log start offset passed it
	marker         int64       // the offset of the batch that ended it; -1 while it is open
	How            ending
}

// Producer returns the producer id.
func (x Transaction) Producer() int64 { return x.producer }

// Epoch returns the producer epoch.
func (x Transaction) Epoch() int32 { return x.epoch }

// foldTransaction follows the transactions of the log behind its newest batch b.
func (s *Shadow) foldTransaction(b *record.Batch, index uint64, at id.Duration, resetCloses bool) {
	switch b.Control {
	case record.MirrorPidReset:
		for i := range s.Open {
			s.Open[i].below = true
		}
		for resetCloses && len(s.Open) > 0 {
			s.endTransaction(0, b.Base, dropped)
		}
	case record.Data:
		for i := len(s.Open) - 1; i >= 0; i-- {
			if x := &s.Open[i]; x.producer == b.ProducerID && !x.below {
				x.epoch = int32(b.ProducerEpoch)
				return
			}
		}
		s.Open = append(s.Open, Transaction{producer: b.ProducerID, epoch: int32(b.ProducerEpoch), First: b.Base, at: at, Index: index,
			marker: -1})
	default:
		how := aborted
		if b.Control == record.Commit {
			how = committedTxn
		}
		if i := s.endedBy(b); i >= 0 {
			s.endTransaction(i, b.Base, how)
		}
	}
}

// endedBy is the open transaction that marker b is for, -1 if there is none: the newest of its own epoch, or else the
// newest of a lower one, since a coordinator may raise the epoch with the marker (KIP-890). Failing that, it is the
// producer's current transaction, whatever its epoch.
func (s *Shadow) endedBy(b *record.Batch) int {
	best := -1
	for i := range s.Open {
		x := &s.Open[i]
		if x.producer != b.ProducerID || x.epoch > int32(b.ProducerEpoch) && (x.below || best >= 0) {
			continue
		}
		if best < 0 || x.epoch == int32(b.ProducerEpoch) || s.Open[best].epoch < int32(b.ProducerEpoch) {
			best = i
		}
	}
	return best
}

func (s *Shadow) endTransaction(i int, marker int64, how ending) {
	x := s.Open[i]
	s.Open = slices.Delete(s.Open, i, i+1)
	x.marker, x.How = marker, how
	s.Ended = append(s.Ended, x)
}

// forgetTransaction ends a transaction that a restart has dropped. The replica finds it again if its last batch so far is truncated.
func (s *Shadow) forgetTransaction(lost typed.TransactionForgotten) {
	if i := slices.IndexFunc(s.Open, func(x Transaction) bool { return x.producer == lost.ProducerID && x.below }); i >= 0 {
		s.endTransaction(i, s.End-1, dropped)
	}
}

// cutTransactions takes the transactions back to what they were below offset end, at which what was cut began: a marker
// that is gone has ended nothing. The log end may be above it, inside a batch that went as a whole.
func (s *Shadow) cutTransactions(end int64) {
	n := len(s.Ended)
	for n > 0 && s.Ended[n-1].marker >= end {
		n--
	}
	for _, x := range s.Ended[n:] {
		if x.First >= end {
			continue
		}
		x.marker, x.How = -1, open
		i := slices.IndexFunc(s.Open, func(y Transaction) bool { return y.First > x.First })
		if i < 0 {
			i = len(s.Open)
		}
		s.Open = slices.Insert(s.Open, i, x)
	}
	s.Ended = s.Ended[:n:n]
	s.Open = slices.DeleteFunc(s.Open, func(x Transaction) bool { return x.First >= end })
	for i := range s.Open {
		s.Open[i].below = s.Open[i].First < s.Reset
		s.restoreEpoch(&s.Open[i], end)
	}
}

// restoreEpoch gives the open transaction x the producer epoch of its newest batch below offset end, if the log has one. After an unclean
// election has removed a marker, one transaction can have batches of several epochs.
func (s *Shadow) restoreEpoch(x *Transaction, end int64) {
	for _, entry := range s.Log[s.Position(x.First):] {
		b := entry.Batch
		if b.Base >= end || b.Control == record.MirrorPidReset {
			return
		}
		if b.IsData() && b.Transactional && b.ProducerID == x.producer {
			x.epoch = int32(b.ProducerEpoch)
		}
	}
}

// dropTransactions forgets the transactions that ended below the log start. One that is open from there stays so.
func (s *Shadow) dropTransactions() {
	n := 0
	for n < len(s.Ended) && s.Ended[n].marker < s.Start {
		n++
	}
	s.Ended = s.Ended[n:]
}

// reloadTransactions applies the producer state that a replica reports after a truncation or restart. Kafka can forget
// a transaction's deleted batches, or find them again in the first segment. The report is trusted only for offsets below
// the log start: a transaction with a batch in the log stays open from that batch.
func (s *Shadow) reloadTransactions(reported []ProducerEntry, e *event.Event) {
	for i := range s.Open {
		if x := &s.Open[i]; x.First < s.Start && !x.below {
			x.First = s.firstBatchOf(x.producer)
		}
	}
	for _, p := range reported {
		if p.Transaction < 0 || p.Transaction >= s.Start {
			continue
		}
		if i := slices.IndexFunc(s.Open, func(x Transaction) bool { return x.producer == p.Producer && !x.below }); i >= 0 {
			s.Open[i].First, s.Open[i].firstCompacted = p.Transaction, false
		} else {
			s.Open = append(s.Open, Transaction{producer: p.Producer, epoch: p.Epoch, First: p.Transaction, at: e.At, Index: e.Index, marker: -1})
		}
	}
	s.Open = slices.DeleteFunc(s.Open, func(x Transaction) bool { return x.First < 0 })
	slices.SortStableFunc(s.Open, func(a, b Transaction) int { return cmp.Compare(a.First, b.First) })
}

// reloadOrphans adds the open transactions from below a reset marker that a replica has found again in its first segment. They hold the
// last stable offset at the log start, although no batch of the log belongs to them.
func (s *Shadow) reloadOrphans(reported []ProducerEntry, e *event.Event) {
	for _, p := range reported {
		i := slices.IndexFunc(s.Open, func(x Transaction) bool { return x.producer == p.Producer && x.epoch == p.Epoch && x.below })
		if i < 0 {
			i, s.Open = len(s.Open), append(s.Open, Transaction{producer: p.Producer, epoch: p.Epoch, at: e.At, Index: e.Index, below: true,
				marker: -1})
		}
		s.Open[i].First, s.Open[i].firstCompacted = p.Transaction, false
	}
}

// firstBatchOf returns the base offset of the producer's first batch in the log, or -1.
func (s *Shadow) firstBatchOf(producer int64) int64 {
	for i := range s.Log {
		if b := s.Log[i].Now; b != nil && b.ProducerID == producer {
			return b.Base
		}
	}
	return -1
}

// TransactionOf is the transaction that a transactional data batch of the log is part of; nil if it is not known. Where a reset
// has left one open below it there are two of one producer id: the batch is of the one that began last before it.
func (s *Shadow) TransactionOf(b *record.Batch) *Transaction {
	var found *Transaction
	i, _ := slices.BinarySearchFunc(s.Ended, b.Base, func(x Transaction, o int64) int { return int(min(max(x.marker-o, -1), 1)) })
	for ; i < len(s.Ended); i++ {
		if x := &s.Ended[i]; x.producer == b.ProducerID && x.First <= b.Base && (found == nil || x.First > found.First) {
			found = x
		}
	}
	for i := len(s.Open) - 1; i >= 0; i-- {
		if x := &s.Open[i]; x.producer == b.ProducerID && x.First <= b.Base && (found == nil || x.First > found.First) {
			found = x
		}
	}
	return found
}

// Hidden tells whether read_committed does not show the batch: it is a control batch, or of a transaction that was not
// committed.
func (s *Shadow) Hidden(b *record.Batch) bool {
	if !b.IsData() {
		return true
	}
	if !b.Transactional {
		return false
	}
	x := s.TransactionOf(b)
	return x == nil || x.How != committedTxn
}

// LastStable is the highest last stable offset that Kafka can report: the smallest of the high watermark and the first
// offsets of the transactions that are open or whose marker is not settled. It is never below the log start.
func (s *Shadow) LastStable() int64 {
	stable := s.HighWatermark
	for i := range s.Open {
		stable = min(stable, s.firstUncompacted(&s.Open[i]))
	}
	for i := len(s.Ended) - 1; i >= 0 && s.Ended[i].marker >= max(s.HighWatermark, s.settled); i-- {
		if s.Ended[i].How != dropped { // a reset has no outcome to replicate
			stable = min(stable, s.firstUncompacted(&s.Ended[i]))
		}
	}
	return max(stable, s.Start)
}

// InOpenTransaction reports whether the transactional batch b belongs to a transaction that has no marker yet.
func (s *Shadow) InOpenTransaction(b *record.Batch) bool {
	return slices.ContainsFunc(s.Open, func(x Transaction) bool { return x.producer == b.ProducerID && x.First <= b.Base })
}

// firstUncompacted returns the offset at which a replay of the log finds x. A truncation can reopen a compacted transaction.
func (s *Shadow) firstUncompacted(x *Transaction) int64 {
	if x.First < s.Start && !x.firstCompacted || !s.Compacted {
		return x.First
	}
	for _, y := range s.Log[s.Position(x.First):] {
		if y.Now != nil && y.Now.ProducerID == x.producer {
			return y.Now.Base
		}
	}
	return s.End
}

// String is a transaction in words.
func (x *Transaction) String() string {
	return "the transaction of producer " + spell.Num(x.producer) + " (epoch " + spell.Num(int64(x.epoch)) + ", first offset " +
		spell.Num(x.First) + ")"
}

// Pinned says which transaction keeps the last stable offset of s where it is.
func (s *Shadow) Pinned(stable int64) string {
	if t := s.Pinning(stable); t != nil {
		return t.String() + " was open"
	}
	return "later offsets were not committed"
}

// Pinning returns that transaction, or nil if there is none.
func (s *Shadow) Pinning(stable int64) *Transaction {
	for _, list := range [][]Transaction{s.Open, s.Ended} {
		for i := range list {
			if list[i].First == stable {
				return &list[i]
			}
		}
	}
	for i := range s.Open {
		if s.Open[i].First < stable { // its first batches have been deleted or compacted
			return &s.Open[i]
		}
	}
	return nil
}

func (x *Transaction) appendState(dst []byte) []byte {
	return Words(dst, uint64(x.producer), uint64(x.First), uint64(x.marker),
		uint64(uint32(x.epoch))<<16|uint64(x.How)<<8|flagBits(x.below, x.firstCompacted))
}
