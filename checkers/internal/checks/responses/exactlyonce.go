package responses

import (
	"fmt"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
)

// exactlyOnceChecker judges each period in which a processor depends on one cluster alone, when that period or the run ends.
type exactlyOnceChecker struct{ checks.Defaults }

func (exactlyOnceChecker) Properties() []property.ID { return []property.ID{property.ExactlyOnce} }

func (exactlyOnceChecker) Kinds() []event.Kind {
	return []event.Kind{event.IntentChanged, event.TopicRemoved, event.OffsetStored, event.ConsumerMoved}
}

func (c exactlyOnceChecker) Clone() checks.Checker { return c }

func (exactlyOnceChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	for _, stay := range l.Accounting.ProcessorStays(false) {
		judgeStay(l, &stay, e, r)
	}
}

func (exactlyOnceChecker) Finish(l *ledger.Ledger, r *checks.Reporter) {
	for _, stay := range l.Accounting.ProcessorStays(true) {
		judgeStay(l, &stay, &event.Event{At: l.Now}, r)
	}
}

func judgeStay(l *ledger.Ledger, stay *ledger.ProcessorStay, e *event.Event, r *checks.Reporter) {
	if stay.Inputs == 0 && stay.Faults() == 0 {
		return
	}
	stayCheck(r, l, stay).Exercised(property.ExactlyOnce)
	report := func(s symptom.Symptom, x ledger.ProcessFault, input committed.Evidence, wrong string) {
		subject := about.Partition(l.Topology.Names, s, x.Cluster, x.Partition).Client(stay.Client).At(x.Offset)
		claim := fmt.Sprintf("%s has processed offset %d of %s on that cluster alone", l.Name(stay.Client), x.Offset,
			subject.Where())
		contradiction := fmt.Sprintf(wrong, x.Output)
		class := stayCheck(r, l, stay, depend.At(stay.Cluster, x.Partition).Reading(stay.Client, input)...)
		class.Violated(property.ExactlyOnce, subject.Complaint(claim+", but "+contradiction, claim, contradiction, 0, e))
	}
	// The loss of any input can put the processor's position out of range. Its reset then skips or repeats other inputs.
	if len(stay.NoResult) > 0 {
		report(symptom.MissingRecord, stay.NoResult[0], committed.Any, "%s has no result for it")
	}
	if len(stay.Several) > 0 {
		report(symptom.DuplicateRecord, stay.Several[0], committed.Any, "%s has several results for it")
	}
	if len(stay.NoInput) > 0 {
		x := stay.NoInput[0]
		report(symptom.UncommittedRead, x, committed.Offsets(x.Offset, x.Offset),
			"read_committed does not return that input, and %s has a result for it")
	}
}

// stayCheck starts a check that depends on the transactions in the stay's partitions, and on more.
func stayCheck(r *checks.Reporter, l *ledger.Ledger, stay *ledger.ProcessorStay, more ...depend.Dependency) checks.Class {
	at := depend.At(stay.Cluster, stay.Partitions[0])
	dependencies := []depend.Dependency{at.Membership(stay.Client), at.TransactionalID(stay.Client)}
	for _, p := range stay.Partitions {
		dependencies = append(dependencies, depend.At(stay.Cluster, p).Processing(stay.Client, committed.Transactions)...)
	}
	return checks.Stored(r, l, append(dependencies, more...)...)
}
