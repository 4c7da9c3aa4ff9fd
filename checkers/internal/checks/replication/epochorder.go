package replication

import (
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

// epochOrderChecker: batch epochs never decrease with the offset, and the leader-epoch cache is strictly increasing in both
// columns and names the epoch of every batch. Entries without a batch are legal: a new leader that has written nothing
// has one. The cache is judged twice: as it grows, and as the replica reports it, which is the real structure.
type epochOrderChecker struct{ checks.Defaults }

func (epochOrderChecker) Properties() []property.ID { return []property.ID{property.EpochOrder} }

func (epochOrderChecker) Kinds() []event.Kind {
	return []event.Kind{event.Appended, event.EpochAdded, event.ReplicaReported, event.EpochReported, event.ProducerReported}
}

func (c epochOrderChecker) Clone() checks.Checker { return c }

func (epochOrderChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	pt := l.Seek(e.Partition)
	s := pt.Replicas[e.Node]
	switch e.Kind {
	case event.Appended:
		checkBatchEpoch(l, pt, s, e, r)
	case event.EpochAdded:
		checkAddedEpoch(l, pt, e, r)
	default:
		if l.Logs.Report.Complete(e.Node) && len(l.Logs.Report.Epochs)+len(s.Log) > 0 {
			r.Exercised(property.EpochOrder)
			checkEpochCache(l, pt, s, e, r)
		}
	}
}

func checkBatchEpoch(l *ledger.Ledger, pt *ledger.Part, s *ledger.Shadow, e *event.Event, r *checks.Reporter) {
	b := typed.AsAppended(e).Batch
	if b.Base < l.Was.End {
		r.Exercised(property.EpochOrder)
		subject := checks.Replica(l, symptom.EpochOutOfOrder, pt, e.Node).Batch(b)
		r.Violated(property.EpochOrder, subject.Complaint(subject.Replica()+" appended "+spell.Batch(b)+" below its log end offset "+
			spell.Num(l.Was.End),
			"the log end offset is "+spell.Num(l.Was.End), "the batch starts at offset "+spell.Num(b.Base), 0, e))
	}
	n := len(s.Log)
	if n < 2 {
		return
	}
	r.Exercised(property.EpochOrder)
	if before := s.Log[n-2].Batch; before.LeaderEpoch > b.LeaderEpoch {
		subject := checks.Replica(l, symptom.EpochOutOfOrder, pt, e.Node).At(b.Base)
		r.Violated(property.EpochOrder, subject.Complaint(
			subject.Replica()+" has offset "+spell.Num(b.Base)+" in leader epoch "+spell.Num(int64(b.LeaderEpoch))+
				", after the higher epoch "+
				spell.Num(int64(before.LeaderEpoch))+" at offset "+spell.Num(before.Base),
			"the log has "+spell.Batch(before), "the broker appended "+spell.Batch(b), s.Log[n-2].Index, e))
	}
}

// checkAddedEpoch judges a new entry against the one before. One with the same start replaces it, if its epoch is higher. What
// recovery rebuilds is judged by the next report.
func checkAddedEpoch(l *ledger.Ledger, pt *ledger.Part, e *event.Event, r *checks.Reporter) {
	before := l.Was.Epoch
	if before == ledger.NoEpoch {
		return
	}
	r.Exercised(property.EpochOrder)
	added := typed.AsEpochAdded(e)
	if added.Epoch > before.Epoch && added.Start >= before.Start {
		return
	}
	subject := checks.Replica(l, symptom.WrongEpochCache, pt, e.Node).At(added.Start)
	entry := entryText(ledger.Epoch{Epoch: added.Epoch, Start: added.Start})
	r.Violated(property.EpochOrder, subject.Complaint(
		subject.Replica()+" added the leader epoch cache entry "+entry+" after "+entryText(before)+
			"; epoch and start offset must both increase",
		"the latest entry was "+entryText(before), "the entry "+entry+" was added", 0, e))
}

func checkEpochCache(l *ledger.Ledger, pt *ledger.Part, s *ledger.Shadow, e *event.Event, r *checks.Reporter) {
	cache := l.Logs.Report.Epochs
	for i := 1; i < len(cache); i++ {
		if cache[i].Epoch <= cache[i-1].Epoch || cache[i].Start <= cache[i-1].Start {
			subject := checks.Replica(l, symptom.WrongEpochCache, pt, e.Node).At(cache[i].Start)
			r.Violated(property.EpochOrder, subject.Complaint(
				subject.Replica()+" has the leader epoch cache entry "+entryText(cache[i])+" after "+entryText(cache[i-1])+
					"; epoch and start offset must both increase",
				"the cache has "+entryText(cache[i-1]), "the next entry is "+entryText(cache[i]), e.Index, e))
			return
		}
	}
	k := 0
	for i := range s.Log {
		b := s.Log[i].Now
		if b == nil || b.Base < s.Start {
			continue
		}
		for k < len(cache) && cache[k].Start <= b.Base {
			k++
		}
		if k == 0 || cache[k-1].Epoch != b.LeaderEpoch {
			reportMismatch(l, pt, b, cache[:k], s.Log[i].Index, e, r)
			return
		}
	}
}

func reportMismatch(
	l *ledger.Ledger, pt *ledger.Part, b *record.Batch, cache []ledger.Epoch, index uint64, e *event.Event, r *checks.Reporter,
) {
	says := "no entry for that offset"
	if k := len(cache); k > 0 {
		says = "the entry " + entryText(cache[k-1])
	}
	subject := checks.Replica(l, symptom.WrongEpochCache, pt, e.Node).At(b.Base)
	r.Violated(property.EpochOrder, subject.Complaint(
		subject.Replica()+" has offset "+spell.Num(b.Base)+" in leader epoch "+spell.Num(int64(b.LeaderEpoch))+
			", but its leader epoch cache has "+says,
		"the log has "+spell.Batch(b), "the cache has "+says, index, e))
}

// entryText is a cache entry as people write it: epoch and start offset.
func entryText(x ledger.Epoch) string {
	return "(epoch " + spell.Num(int64(x.Epoch)) + ", start offset " + spell.Num(x.Start) + ")"
}
