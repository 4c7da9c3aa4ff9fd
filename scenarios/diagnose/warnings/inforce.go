package warnings

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/strike"
	"mirrorsim/scenarios/wording"
)

// This file lists the faults that were in force when a step timed out or got an error. That is a fact, and no claim about the cause.

// setback is the first time that a step has timed out, or has got an error.
type setback struct {
	step     *format.Step
	timedOut bool
	faults   []*format.Step // in force then
}

// FaultsInForce returns the steps whose faults are in force now and match. It is nil for a nil Review.
func (r *Review) FaultsInForce(match func(*strike.Use) bool) (steps []*format.Step) {
	if r == nil {
		return nil
	}
	for _, u := range r.faults {
		if u.InForce(r.World()) && match(u.Use) && !slices.Contains(steps, u.step) {
			steps = append(steps, u.step)
		}
	}
	return steps
}

func anyFault(*strike.Use) bool { return true }

// endWithCluster ends the crashes and isolations of the cluster that a step has just healed, although a node with a fault of its own
// stays down.
func (r *Review) endWithCluster(step *format.Step) {
	heal := step.Do.(*format.Fault).Plan.Fault
	if heal.Kind != faults.Heal || !slices.Contains(r.Layout().Names.Clusters, heal.Target.Node) {
		return
	}
	for _, u := range r.faults {
		if f := u.step.Do.(*format.Fault).Plan.Fault; f.Target == heal.Target && (f.Kind.Downs() || f.Kind == faults.Isolate) {
			u.End()
		}
	}
}

// StepTimedOut is called when the run gives up a step.
func (r *Review) StepTimedOut(step *format.Step) {
	if r != nil {
		r.setbacks = append(r.setbacks, setback{step, true, r.FaultsInForce(anyFault)})
	}
}

// observeFaultsInForce ends the faults that an event shows to be over, and notes the steps that it gives their first error.
func (r *Review) observeFaultsInForce(e *event.Event) {
	if e.Kind.Group() == event.WorldEvents {
		for _, u := range r.faults {
			u.Observe(e)
		}
	}
	switch e.Kind {
	case event.AdminReturned, event.ProduceReturned, event.TransactionReturned, event.GroupReturned:
		if code, _ := typed.Code(e); code != wire.OK {
			r.noteErrors(r.Calls().Of(e.Node))
		}
	}
}

func (r *Review) noteErrors(all []calls.Call) {
	for _, call := range all {
		known := func(x setback) bool { return x.step == call.Step }
		if call.Step != nil && call.Code != wire.OK && !slices.ContainsFunc(r.setbacks, known) {
			r.setbacks = append(r.setbacks, setback{call.Step, false, r.FaultsInForce(anyFault)})
		}
	}
}

// noteFaultsInForce adds a note for each set of faults under which a step timed out or was refused. An error that the scenario expects
// is no refusal. A generated scenario gets no such note, because its steps have no lines and are often refused.
func (r *Review) noteFaultsInForce(refused []calls.Refusal) {
	if format.IsGenerated(r.Layout().Scenario.Name) {
		return
	}
	left := slices.DeleteFunc(slices.Clone(r.setbacks), func(x setback) bool {
		isOfStep := func(y calls.Refusal) bool { return y.Line == x.step.Line }
		return len(x.faults) == 0 || x.step.Line == 0 || !x.timedOut && !slices.ContainsFunc(refused, isOfStep)
	})
	for len(left) > 0 {
		faults := left[0].faults
		other := func(x setback) bool { return !slices.Equal(x.faults, faults) }
		same := slices.DeleteFunc(slices.Clone(left), other)
		inForce := result.FaultsInForce{Faults: citeFaults(faults)}
		inForce.Note = "Faults in force when " + describeSetbacks(same) + ": " + inForce.Faults + "."
		for _, x := range same {
			inForce.Lines = append(inForce.Lines, x.step.Line)
		}
		r.NoteFaultsInForce(inForce)
		left = slices.DeleteFunc(left, func(x setback) bool { return !other(x) })
	}
}

// wasUnderAFault reports whether a fault was in force when the step on a line got its first error.
func (r *Review) wasUnderAFault(line int) bool {
	return slices.ContainsFunc(r.setbacks, func(x setback) bool { return x.step.Line == line && len(x.faults) > 0 })
}

func describeSetbacks(all []setback) string {
	var refused, clauses []string
	for _, x := range all {
		if !x.timedOut {
			refused = append(refused, fmt.Sprint(x.step.Line))
		}
	}
	if n := len(refused); n > 0 {
		lines := english.PluralWord(n, "line ", "lines ") + wording.And(refused)
		clauses = append(clauses, lines+english.PluralWord(n, " was refused", " were refused"))
	}
	if i := slices.IndexFunc(all, func(x setback) bool { return x.timedOut }); i >= 0 { // a run ends at its first timeout
		clauses = append(clauses, fmt.Sprintf("line %d timed out", all[i].step.Line))
	}
	return strings.Join(clauses, " and ")
}

func citeFaults(steps []*format.Step) string {
	var cited []string
	for _, step := range steps {
		if step.Line == 0 {
			cited = append(cited, "the injected `"+step.String()+"`")
		} else {
			cited = append(cited, result.Cite(step))
		}
	}
	return strings.Join(cited, ", ")
}
