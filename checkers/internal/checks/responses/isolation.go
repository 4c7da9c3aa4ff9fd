package responses

import (
	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

// transactionIsolationChecker: judged by the log of the serving replica when it answered, a read_committed consumer never receives
// a record of an open or aborted transaction, and receives every record of a committed one whose marker it can see. What a
// reset has dropped (D21) was not committed. A read is judged only if the serving log has not been cut since it answered.
type transactionIsolationChecker struct{ checks.Defaults }

func (transactionIsolationChecker) Properties() []property.ID {
	return []property.ID{property.TransactionIsolation}
}

func (transactionIsolationChecker) Kinds() []event.Kind { return []event.Kind{event.ConsumerRead} }

func (c transactionIsolationChecker) Clone() checks.Checker { return c }

func (transactionIsolationChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	read := typed.AsConsumerRead(e)
	if !read.ReadCommitted || !l.Was.Judgeable {
		return
	}
	pt := l.Seek(e.Partition)
	s := pt.Replicas[read.Broker]
	report := func(subject about.Subject, fact1, fact2 string, since uint64) {
		sentence := describeRead(l, pt, read, e.Node) + " with read_committed: " + fact1 + "; " + fact2
		r.Violated(property.TransactionIsolation, subject.Complaint(sentence, fact1, fact2, since, e))
	}
	if next := l.Was.Next; next >= s.Start && next < read.From {
		for i := s.Position(next); i < len(s.Log) && s.Log[i].Batch.Base < read.From; i++ {
			if b := s.Log[i].Now; b != nil && b.Transactional && !s.Hidden(b) {
				had := "the consumer was at offset " + spell.Num(next) + " and the log has " + spell.Contents(b) + " from a committed transaction"
				report(readSubject(l, symptom.WithheldRecords, read, e.Node).Batch(b), had,
					"the response started at offset "+spell.Num(read.From), s.Log[i].Index)
				break
			}
		}
	}
	if !l.Was.Isolated {
		return
	}
	r.Exercised(property.TransactionIsolation)
	switch {
	case read.To > l.Was.Stable:
		stable := "the last stable offset was " + spell.Num(l.Was.Stable) + " when " + l.Name(read.Broker) +
			" responded, because " + s.Pinned(l.Was.Stable)
		report(readSubject(l, symptom.UncommittedRead, read, e.Node), stable, "the consumer read up to offset "+spell.Num(read.To), 0)
	case read.Digest != l.Was.Digest:
		subject, fact, index := differs(s, read, readSubject(l, symptom.WrongRead, read, e.Node))
		report(subject, fact, "the records received differ from the committed records", index)
	}
}

// differs says what a read with a wrong digest was given or not given, as far as one batch or one transaction explains it.
func differs(s *ledger.Shadow, read typed.ConsumerRead, subject about.Subject) (_ about.Subject, fact string, since uint64) {
	last := s.Position(read.To)
	digest := func(flipped func(*record.Batch) bool) uint64 {
		var h uint64
		for i := s.Position(read.From); i < last; i++ {
			if b := s.Log[i].Now; b != nil && b.IsData() && s.Hidden(b) == flipped(b) {
				h = event.MixBatch(h, b)
			}
		}
		return h
	}
	for i := s.Position(read.From); i < last; i++ {
		x := &s.Log[i]
		if !x.Batch.Transactional || !x.Batch.IsData() {
			continue
		}
		t := s.TransactionOf(x.Batch)
		alone := digest(func(b *record.Batch) bool { return b == x.Batch })
		whole := digest(func(b *record.Batch) bool { return b.Transactional && s.TransactionOf(b) == t })
		if read.Digest != alone && read.Digest != whole || t == nil {
			continue
		}
		shows, given := symptom.WithheldRecords, " was withheld and belongs to "
		if s.Hidden(x.Batch) {
			shows, given = symptom.UncommittedRead, " was delivered and belongs to "
		}
		fact = "the batch at " + spell.Contents(x.Batch) + given + t.String() + ", which is " + t.How.String()
		return subject.Shows(shows).Batch(x.Batch), fact, x.Index
	}
	return subject, "between offsets " + spell.Num(read.From) + " and " + spell.Num(read.To) + " the log holds transactional records", 0
}
