package responses

import (
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// acknowledgementChecker judges what producers hear.
//
// ack-offset: the acknowledged base offset is not below the log end at the first send, that batch was appended there,
// and an idempotent batch stands there only, counting from the last reset. "The log end" is the lowest end that a
// broker believing to lead has had since: after an election a batch may rightly stand below the old leader's uncommitted
// tail, and a deposed leader may answer acks=1.
//
// fresh-producer: a producer id that starts at sequence 0 after a reset is accepted, and its batch stands above the
// reset. It is not fresh when another batch of that id is in the log since the reset: that one may have come first. Nor may one be
// written that its transaction coordinator has fenced meanwhile: the log has nothing of it, and refuses it all the same.
//
// linearizable-log: no acknowledged append has an offset below one that was acknowledged before it was called, and no
// idempotent batch stands twice. A retry that crosses a reset does, as the design accepts (section 13): the walk ends
// at the reset.
type acknowledgementChecker struct{ checks.Defaults }

func (acknowledgementChecker) Properties() []property.ID {
	return []property.ID{property.AckOffset, property.FreshProducer, property.LinearizableLog}
}

func (acknowledgementChecker) Kinds() []event.Kind {
	return []event.Kind{event.Appended, event.ProduceReturned}
}

func (c acknowledgementChecker) Clone() checks.Checker { return c }

func (acknowledgementChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	pt := l.Seek(e.Partition)
	if e.Kind == event.Appended {
		appended := typed.AsAppended(e)
		if appended.Origin == event.FromClient && appended.Batch.HasProducer() {
			checkDuplicate(l, pt, appended.Batch, e, r)
		}
		if appended.Batch.HasProducer() && (appended.Origin == event.FromClient || appended.Origin == event.FromCoordinator) {
			checkFenced(l, pt, appended.Batch, e, r)
		}
		return
	}
	if !l.Was.Closed {
		return
	}
	o, result := &l.Was.Op, typed.AsProduceReturned(e)
	if result.Code == wire.OK && awaitsResponse(o) {
		checkAckOffset(l, pt, o, result, e, r)
		checkAckOrder(l, pt, o, result, e, r)
	}
	checkFresh(l, pt, o, result, e, r)
}

// awaitsResponse reports whether o was sent with an acks other than 0.
func awaitsResponse(o *ledger.Op) bool { return o.Acks != 0 }

// walked bounds how far back a duplicate is looked for. Brokers know the last five batches of a producer; with more
// producers than this between two of them a duplicate would go unseen.
const walked = 128

// checkDuplicate looks for the same batch further down, above the last reset.
func checkDuplicate(l *ledger.Ledger, pt *ledger.Part, b *record.Batch, e *event.Event, r *checks.Reporter) {
	s := pt.Replicas[e.Node]
	r.Exercised(property.AckOffset)
	for i := len(s.Log) - 2; i >= 0 && i >= len(s.Log)-walked; i-- {
		x := s.Log[i].Batch
		if x.Control == record.MirrorPidReset {
			return
		}
		if x.ProducerID != b.ProducerID || x.ProducerEpoch != b.ProducerEpoch || !x.IsData() {
			continue
		}
		if x.BaseSequence == b.BaseSequence && x.CRC == b.CRC {
			reportDuplicate(l, pt, &s.Log[i], b, e, r)
			return
		}
		if record.AddSequence(x.LastSequence(), 1) == b.BaseSequence {
			return // it goes on where this one ends, so it is new
		}
	}
}

// checkFenced requires that a leader appends nothing from an older producer or coordinator epoch than its log has since the last reset.
func checkFenced(l *ledger.Ledger, pt *ledger.Part, b *record.Batch, e *event.Event, r *checks.Reporter) {
	s := pt.Replicas[e.Node]
	for i := len(s.Log) - 2; i >= max(0, len(s.Log)-walked) && s.Log[i].Batch.Base >= max(s.Start, s.Reset); i-- {
		x := s.Log[i].Now
		if x == nil || x.ProducerID != b.ProducerID {
			continue
		}
		if x.ProducerEpoch > b.ProducerEpoch || !x.IsData() && !b.IsData() && x.CoordinatorEpoch > b.CoordinatorEpoch {
			subject := checks.Replica(l, symptom.UnfencedWrite, pt, e.Node).Batch(b)
			did := subject.Replica() + " appended " + spell.Batch(b) + " for producer " + spell.Num(b.ProducerID)
			fenced := "a higher producer or coordinator epoch at " + spell.Batch(x) + " had fenced it"
			r.Violated(property.LinearizableLog, subject.Complaint("fenced write: "+did+", but "+fenced, fenced, did, s.Log[i].Index, e))
		}
		return
	}
}

func reportDuplicate(l *ledger.Ledger, pt *ledger.Part, x *ledger.Entry, b *record.Batch, e *event.Event, r *checks.Reporter) {
	subject := checks.Replica(l, symptom.DuplicateRecord, pt, e.Node).At(x.Batch.Base)
	text := subject.Replica() + " stored the same batch twice: producer " + spell.Num(b.ProducerID) + ", sequence " +
		spell.Num(int64(b.BaseSequence)) + ", at offset " + spell.Num(x.Batch.Base) + " and again at " + spell.Num(b.Base)
	v := subject.Complaint(text, "the first copy is at "+spell.Batch(x.Batch), "the second copy is at "+spell.Batch(b), x.Index, e)
	v.Harm = property.ConsumersAffected
	r.Violated(property.AckOffset, v)
	if pt.Replicas[e.Node].Reset >= 0 {
		r.Violated(property.FreshProducer, v)
	}
	v.Sentence = "duplicate: " + v.Sentence
	r.Violated(property.LinearizableLog, v)
}

// produceCheck starts a check of the response to a producer. A coordinator that has lost the producer's state can give out an epoch
// twice, and a leader then takes a new batch for the retry of an old one.
func produceCheck(r *checks.Reporter, l *ledger.Ledger, o *ledger.Op, result typed.ProduceReturned) checks.Class {
	at := depend.At(result.Cluster, result.Partition)
	return checks.Derived(r, l, at, o.Called, at.TransactionalID(o.Client), at.Log(committed.ProducerState(o.Producer)))
}

// acknowledged starts the subject of a violation by the response to a producer.
func acknowledged(l *ledger.Ledger, pt *ledger.Part, result typed.ProduceReturned, producer id.Node) about.Subject {
	return checks.Partition(l, symptom.WrongOffset, pt, result.Cluster).Client(producer).At(result.BaseOffset)
}

func checkAckOffset(l *ledger.Ledger, pt *ledger.Part, o *ledger.Op, result typed.ProduceReturned, e *event.Event, r *checks.Reporter) {
	class := produceCheck(r, l, o, result)
	class.Exercised(property.AckOffset)
	if o.Floor > result.BaseOffset {
		subject := acknowledged(l, pt, result, e.Node).On(result.Broker)
		offset := spell.Num(result.BaseOffset)
		floor := spell.Num(o.Floor) + " when the batch was first sent"
		sentence := checks.Acknowledged(l, pt, result, e.Node) + " at offset " + offset + ", but the log end offset was already " + floor
		received := l.Name(e.Node) + " received base offset " + offset
		class.Violated(property.AckOffset,
			checks.WithHarm(property.Hazard, subject.Complaint(sentence, "the log end offset was "+floor, received, o.Called, e)))
	}
	if b, _ := o.StoredAt(result.BaseOffset, nil); b == nil {
		reportNowhere(l, pt, o, result, e, class)
	}
}

// reportNowhere reports an acknowledged offset at which no broker of the cluster has appended the batch.
func reportNowhere(l *ledger.Ledger, pt *ledger.Part, o *ledger.Op, result typed.ProduceReturned, e *event.Event, class checks.Class) {
	subject := acknowledged(l, pt, result, e.Node).On(result.Broker)
	stands, harm := "no broker in the cluster appended it", property.DataLost
	if b := o.Stored[0]; b != nil {
		subject = subject.Batch(b)
		stands, harm = "it was appended at "+spell.Batch(b), property.ConsumersAffected
	} else if s := l.Logs.OfLeader(pt, result.Cluster); s != nil && s.At(result.BaseOffset) != nil {
		subject = subject.Batch(s.At(result.BaseOffset).Batch)
		stands += "; the log has a different batch at " + spell.Contents(s.At(result.BaseOffset).Batch)
	}
	offset := spell.Num(result.BaseOffset)
	batch := "producer " + spell.Num(o.Producer) + ", sequence " + spell.Num(int64(o.Sequence))
	sentence := checks.Acknowledged(l, pt, result, e.Node) + " (" + batch + ") at offset " + offset + ", but " + stands
	v := subject.Complaint(sentence, stands, l.Name(e.Node)+" received base offset "+offset, o.Called, e)
	class.Violated(property.AckOffset, checks.WithHarm(harm, v))
	v.Sentence = "inconsistent offset: " + v.Sentence
	class.Violated(property.LinearizableLog, checks.WithHarm(harm, v))
}

// checkAckOrder judges real time. It is left out when the era has changed meanwhile: an alignment may have lowered the log end.
func checkAckOrder(l *ledger.Ledger, pt *ledger.Part, o *ledger.Op, result typed.ProduceReturned, e *event.Event, r *checks.Reporter) {
	cp := pt.In[result.Cluster]
	if !checks.AwaitsISR(o) || o.Era != cp.Era || cp.Mirrored {
		return
	}
	class := produceCheck(r, l, o, result)
	class.Exercised(property.LinearizableLog)
	if result.BaseOffset >= o.Order {
		return
	}
	subject := acknowledged(l, pt, result, e.Node)
	class.Violated(property.LinearizableLog, subject.Complaint("inconsistent offset: "+subject.Where()+" acknowledged offset "+
		spell.Num(result.BaseOffset)+" to "+l.Name(e.Node)+", but an append ending at offset "+spell.Num(o.Order)+
		" was acknowledged before this one was sent",
		"an append ending at offset "+spell.Num(o.Order)+" was acknowledged", "a later append received offset "+spell.Num(result.BaseOffset),
		o.Called, e))
}

func checkFresh(l *ledger.Ledger, pt *ledger.Part, o *ledger.Op, result typed.ProduceReturned, e *event.Event, r *checks.Reporter) {
	cl := result.Cluster
	s, cp := l.Logs.OfLeader(pt, cl), pt.In[cl]
	if o.Fresh < 0 || s == nil || s.Reset != o.Fresh || o.Era != cp.Era || cp.Mirrored {
		return
	}
	subject := acknowledged(l, pt, result, e.Node)
	what, harm := "", property.DataLost
	switch result.Code {
	case wire.OK:
		if !awaitsResponse(o) {
			return
		}
		produceCheck(r, l, o, result).Exercised(property.FreshProducer)
		if b, _ := o.StoredAt(result.BaseOffset, nil); b != nil && result.BaseOffset > o.Fresh {
			return
		}
		what = "its batch was acknowledged at offset " + spell.Num(result.BaseOffset) + " without being stored there"
	case wire.OutOfOrderSequenceNumber, wire.InvalidProducerEpoch, wire.UnknownProducerId:
		if refuser := l.Log(result.Broker, pt.ID); refuser != nil && hasProducer(refuser, o.Producer, o.Fresh) {
			return // a deposed leader may have taken a later batch first
		}
		if hasProducer(s, o.Producer, o.Fresh) || result.Code == wire.InvalidProducerEpoch && fencedProducer(l, cp, cl, o) {
			return
		}
		subject = subject.Shows(symptom.RefusedWrite).On(result.Broker)
		what, harm = l.Name(result.Broker)+" rejected its batch with "+about.CodeName(result.Code), property.Unavailable
	default:
		return
	}
	start := "producer " + spell.Num(o.Producer) + " started at sequence 0 after the reset marker at offset " + spell.Num(o.Fresh) + " of " +
		subject.Where()
	produceCheck(r, l, o, result).Violated(property.FreshProducer,
		checks.WithHarm(harm, subject.Complaint(start+", but "+what, start, what, o.Called, e)))
}

// fencedProducer reports whether a transaction coordinator of cluster c, not the log, can have refused the batch's epoch. Either
// it has fenced the producer, or the log never had a higher epoch and a deposed coordinator verified the transaction.
func fencedProducer(l *ledger.Ledger, cp *ledger.ClusterPart, c id.Cluster, o *ledger.Op) bool {
	inLog := slices.ContainsFunc(cp.History.Batches, func(b committed.Batch) bool {
		return b.ProducerID == o.Producer && int32(b.ProducerEpoch) > o.Epoch
	})
	moved := slices.ContainsFunc(l.Parts, func(pt *ledger.Part) bool {
		h := pt.In[c].History.Batches
		return len(h) > 0 && len(h[0].Transactions) > 0 && pt.In[c].LeaderEpoch > 0
	})
	return slices.ContainsFunc(l.Records.Transactions, func(x ledger.Coordinated) bool {
		return x.Cluster == c && x.Client == o.Client && (x.Producer != o.Producer || x.Epoch > o.Epoch || moved && !inLog)
	})
}

// hasProducer tells whether a batch of the producer stands above offset after.
func hasProducer(s *ledger.Shadow, producer, after int64) bool {
	for i := s.Position(after + 1); i < len(s.Log); i++ {
		if s.Log[i].Batch.ProducerID == producer {
			return true
		}
	}
	return false
}
