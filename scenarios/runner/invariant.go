package runner

import (
	"cmp"
	"errors"
	"fmt"

	"mirrorsim/checkers"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/scenarios/internal/narrate"
)

// EventCheck examines an event that the ledger has just folded in, and returns an error to report a violation.
// It must be deterministic, and must not modify or keep its arguments.
type EventCheck func(l *checkers.Ledger, e *event.Event) error

// Invariant is a user-defined property. It gets a verdict like a built-in one; only its first violation in a run is
// reported. Set Check or NewCheck, or AtEnd, or one of each.
type Invariant struct {
	Name     string                       // the property's name in verdicts; unique
	Check    EventCheck                   // called for every event; concurrent runs share it, so it keeps no state
	NewCheck func() EventCheck            // called once per run, for a check that keeps state
	AtEnd    func(*checkers.Ledger) error // called after the last event
	Harm     property.Harm                // of a violation; unknown if not set
}

func validateInvariants(list []Invariant) error {
	if len(list) == 0 {
		return nil
	}
	taken := map[string]bool{Expectation: true, Determinism: true, LeaderContract: true}
	for _, p := range property.Properties() {
		taken[p.ID] = true
	}
	for _, x := range list {
		switch {
		case x.Name == "":
			return errors.New("an invariant has no name")
		case taken[x.Name]:
			return fmt.Errorf("invariant %q: another property has that name", x.Name)
		case x.Check == nil && x.NewCheck == nil && x.AtEnd == nil:
			return fmt.Errorf("invariant %q has no check", x.Name)
		case x.Check != nil && x.NewCheck != nil:
			return fmt.Errorf("invariant %q sets both Check and NewCheck", x.Name)
		}
		taken[x.Name] = true
	}
	return nil
}

// invariantRun is the state of an Invariant in one run.
type invariantRun struct {
	Invariant
	verdict property.Verdict
}

func startInvariants(list []Invariant) (runs []*invariantRun) {
	for _, x := range list {
		if x.NewCheck != nil {
			x.Check = x.guardedNewCheck()
		}
		runs = append(runs, &invariantRun{x, property.Verdict{Property: x.Name, Status: property.Holds}})
	}
	return runs
}

// violatedInvariants returns the verdicts of the invariants that the events so far have violated.
func violatedInvariants(runs []*invariantRun) (verdicts []property.Verdict) {
	for _, x := range runs {
		if x.verdict.Status == property.Violated {
			verdicts = append(verdicts, x.verdict)
		}
	}
	return verdicts
}

func (x Invariant) guardedNewCheck() EventCheck {
	defer guard(func() (string, string) { return "NewCheck of invariant " + x.Name, "none" })
	check := x.NewCheck()
	if check == nil {
		panic("it returned no check")
	}
	return check
}

func (x *invariantRun) observe(l *checkers.Ledger, e *event.Event) {
	if x.Check == nil || x.verdict.Status == property.Violated {
		return
	}
	x.verdict.Occasions++
	defer guard(func() (string, string) {
		return "invariant " + x.Name, fmt.Sprintf("event %v (on %s)", e, l.Name(e.Node))
	})
	if err := x.Check(l, e); err != nil {
		teller := narrate.Teller{Names: l.Topology.Names}
		x.violate(fmt.Sprintf("%v (at %v, %s: %s)", err, e.At, l.Name(e.Node), cmp.Or(teller.Sentence(e), e.Kind.String())), e.Index)
	}
}

func (x *invariantRun) finish(l *checkers.Ledger) property.Verdict {
	if x.AtEnd != nil && x.verdict.Status != property.Violated {
		x.verdict.Occasions++
		defer guard(func() (string, string) { return "AtEnd of invariant " + x.Name, fmt.Sprint("the ledger at ", l.Now) })
		if err := x.AtEnd(l); err != nil {
			x.violate(err.Error(), 0)
		}
	}
	return x.verdict
}

func (x *invariantRun) violate(sentence string, index uint64) {
	x.verdict.Status, x.verdict.Count = property.Violated, 1
	x.verdict.Violations = []property.Violation{{Sentence: sentence, Events: [2]uint64{index, index}, Harm: x.Harm}}
}
