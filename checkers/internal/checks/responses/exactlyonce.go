package responses

import (
	"fmt"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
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
	var dependencies []depend.Dependency
	for _, p := range stay.Partitions {
		at := depend.At(stay.Cluster, p)
		dependencies = append(dependencies, at.Processing(stay.Client)...)
	}
	at := depend.At(stay.Cluster, stay.Partitions[0])
	class := checks.Stored(r, l, append(dependencies, at.Membership(stay.Client), at.TransactionalID(stay.Client))...)
	class.Exercised(property.ExactlyOnce)
	report := func(s symptom.Symptom, faults []ledger.ProcessFault, wrong string) {
		if len(faults) == 0 {
			return
		}
		x := faults[0]
		subject := about.Partition(l.Topology.Names, s, x.Cluster, x.Partition).Client(stay.Client).At(x.Offset)
		claim := fmt.Sprintf("%s has processed offset %d of %s on that cluster alone", l.Name(stay.Client), x.Offset,
			subject.Where())
		contradiction := fmt.Sprintf(wrong, x.Output)
		class.Violated(property.ExactlyOnce, subject.Complaint(claim+", but "+contradiction, claim, contradiction, 0, e))
	}
	report(symptom.MissingRecord, stay.NoResult, "%s has no result for it")
	report(symptom.DuplicateRecord, stay.Several, "%s has several results for it")
	report(symptom.UncommittedRead, stay.NoInput, "read_committed does not return that input, and %s has a result for it")
}
