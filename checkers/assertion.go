package checkers

import (
	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
)

// assertionChecker: the model asserts only what holds under every setting of every decision, so one that fires is a violation.
// A node that was started has had its occasions.
type assertionChecker struct{ checks.Defaults }

func (assertionChecker) Properties() []property.ID { return []property.ID{property.Assertion} }

func (assertionChecker) Kinds() []event.Kind { return []event.Kind{event.Started, event.Asserted} }

func (c assertionChecker) Clone() checks.Checker { return c }

func (assertionChecker) Observe(l *Ledger, e *event.Event, r *checks.Reporter) {
	r.Exercised(property.Assertion)
	if e.Kind == event.Asserted {
		subject := about.Cluster(symptom.FailedAssertion, l.Cluster(e.Node)).On(e.Node)
		name := l.Name(e.Node)
		r.Violated(property.Assertion, subject.Complaint("a model assertion failed on "+name,
			"the model's assertions must hold under every protocol", "an assertion failed on "+name, 0, e))
	}
}
