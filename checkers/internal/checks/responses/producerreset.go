package responses

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

// producerResetChecker: a replica whose log end is above a reset holds no producer entry from below it; and what it holds of a
// producer that has a batch above the last reset and at or above the log start is what its log says, so that two
// replicas at one log end agree. Entries of producers whose batches retention has removed are legal and not compared.
type producerResetChecker struct{ checks.Defaults }

func (producerResetChecker) Properties() []property.ID { return []property.ID{property.ProducerReset} }

func (producerResetChecker) Kinds() []event.Kind {
	return []event.Kind{event.ProducersReset, event.ReplicaReported, event.EpochReported, event.ProducerReported}
}

func (c producerResetChecker) Clone() checks.Checker { return c }

func (producerResetChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	pt := l.Seek(e.Partition)
	if e.Kind == event.ProducersReset {
		r.Exercised(property.ProducerReset)
		if reset := typed.AsProducersReset(e); reset.Entries != 0 {
			subject := checks.Replica(l, symptom.WrongProducerState, pt, e.Node).At(reset.Offset)
			entries := spell.Several(int64(reset.Entries), "producer state entry", "producer state entries")
			r.Violated(property.ProducerReset, subject.Complaint(subject.Replica()+" still has "+entries+
				" after the reset marker at offset "+spell.Num(reset.Offset),
				"the reset marker at offset "+spell.Num(reset.Offset)+" clears all producer state", entries+" remained", 0, e))
		}
		return
	}
	if !l.Logs.Report.Complete(e.Node) {
		return
	}
	s := pt.Replicas[e.Node]
	if s.Reset >= 0 {
		r.Exercised(property.ProducerReset)
		checkBelowReset(l, pt, s, e, r)
	}
	checkProducerState(l, pt, s, e, r)
	checkPhantoms(l, pt, s, e, r)
}

// checkPhantoms looks for transactions that the replica reports as open, although they begin in its log and are not open there.
func checkPhantoms(l *ledger.Ledger, pt *ledger.Part, s *ledger.Shadow, e *event.Event, r *checks.Reporter) {
	for _, p := range l.Logs.Report.Producers {
		if p.Transaction >= s.Start && !s.InOpenTransaction(&record.Batch{ProducerID: p.Producer, Base: p.Transaction}) {
			subject := checks.Replica(l, symptom.WrongProducerState, pt, e.Node).At(p.Transaction)
			has := "an open transaction of producer " + spell.Num(p.Producer) + " starting at offset " + spell.Num(p.Transaction)
			r.Violated(property.ProducerReset, subject.Complaint(subject.Replica()+" has "+has+" in its producer state, but not in its log",
				"the log has no such open transaction", "the producer state has "+has, 0, e))
		}
	}
}

// checkBelowReset looks for entries and, where the reset closes them, open transactions from below the reset.
func checkBelowReset(l *ledger.Ledger, pt *ledger.Part, s *ledger.Shadow, e *event.Event, r *checks.Reporter) {
	for _, p := range l.Logs.Report.Producers {
		what := ""
		switch {
		case p.Last >= 0 && p.Last < s.Reset:
			what = "state for producer " + spell.Num(p.Producer) + ", whose last batch ends at offset " + spell.Num(p.Last)
		case l.Topology.ResetClosesTransactions && p.Transaction >= 0 && p.Transaction < s.Reset:
			what = "an open transaction of producer " + spell.Num(p.Producer) + " starting at offset " + spell.Num(p.Transaction)
		default:
			continue
		}
		subject := checks.Replica(l, symptom.WrongProducerState, pt, e.Node).At(s.Reset)
		r.Violated(property.ProducerReset, subject.Complaint(subject.Replica()+" has log end offset "+spell.Num(s.End)+
			", past the reset marker at offset "+
			spell.Num(s.Reset)+", but still has "+what, "the reset marker is at offset "+spell.Num(s.Reset), "the replica has "+what, 0, e))
	}
}

// checkProducerState walks the log above the last reset, newest batch first. It takes the time of the log, at the few moments at
// which replicas report.
func checkProducerState(l *ledger.Ledger, pt *ledger.Part, s *ledger.Shadow, e *event.Event, r *checks.Reporter) {
	var done []int64
	for i := len(s.Log) - 1; i >= 0 && s.Log[i].Batch.Base > s.Reset && s.Log[i].Batch.Base >= s.Start; i-- {
		b := s.Log[i].Batch
		if !b.HasProducer() || slices.Contains(done, b.ProducerID) {
			continue
		}
		done = append(done, b.ProducerID)
		if b.Control != record.Data || s.Log[i].Now == nil {
			continue // a marker may have raised the epoch and dropped the batches; of what compaction removed only a snapshot knows
		}
		r.Exercised(property.ProducerReset)
		k := slices.IndexFunc(l.Logs.Report.Producers, func(p ledger.ProducerEntry) bool { return p.Producer == b.ProducerID })
		has := "no entry for that producer"
		if k >= 0 {
			p := l.Logs.Report.Producers[k]
			corrupt := s.Log[i].Now.Size() == 0 && p.Sequence == s.Log[i].Now.Flipped().LastSequence() // a replay checks no CRC
			if p.Epoch == int32(b.ProducerEpoch) && (p.Sequence == b.LastSequence() || corrupt) {
				continue
			}
			has = "epoch " + spell.Num(int64(p.Epoch)) + ", last sequence " + spell.Num(int64(p.Sequence))
		}
		subject := checks.Replica(l, symptom.WrongProducerState, pt, e.Node).Batch(b)
		r.Violated(property.ProducerReset, subject.Complaint(subject.Replica()+", with log end offset "+spell.Num(s.End)+", has "+
			spell.Batch(b)+" from producer "+
			spell.Num(b.ProducerID)+", epoch "+spell.Num(int64(b.ProducerEpoch))+", last sequence "+spell.Num(int64(b.LastSequence()))+
			", but its producer state has "+has, "the log has "+spell.Batch(b), "the producer state has "+has, s.Log[i].Index, e))
	}
}
