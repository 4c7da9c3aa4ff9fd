package remarks

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"mirrorsim/model/event"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/wording"
)

// setbacks has the faults that were in force when a step timed out or got an error. That is a fact, and no claim about the cause.
type setbacks struct {
	run *run

	all []setback // in the order of the run
}

// setback is the first time that a step has timed out, or has got an error.
type setback struct {
	step     *format.Step
	timedOut bool
	faults   []*format.Step // in force then
}

// stepTimedOut is called when the run gives up a step.
func (s *setbacks) stepTimedOut(step *format.Step) {
	s.all = append(s.all, setback{step, true, s.run.timeline.FaultsInForce(timeline.AnyFault)})
}

// observe notes the steps that an event gives their first error.
func (s *setbacks) observe(e *event.Event) {
	if calls.ErrorOf(e) == wire.OK {
		return
	}
	for _, call := range s.run.Calls().Of(e.Node) {
		known := func(x setback) bool { return x.step == call.Step }
		if call.Step != nil && call.Code != wire.OK && !slices.ContainsFunc(s.all, known) {
			s.all = append(s.all, setback{call.Step, false, s.run.timeline.FaultsInForce(timeline.AnyFault)})
		}
	}
}

// faultsInForce returns each set of faults under which a step timed out or was refused. An error that the scenario expects
// is no refusal. A generated scenario has none, because its steps have no lines and are often refused.
func (s *setbacks) faultsInForce(refused []calls.Refusal) (all []result.FaultsInForce) {
	if s.run.Layout().Scenario.Origin.Has(format.Generated) {
		return nil
	}
	noted := slices.DeleteFunc(slices.Clone(s.all), func(x setback) bool {
		isOfStep := func(y calls.Refusal) bool { return y.Line == x.step.Line }
		return len(x.faults) == 0 || x.step.Line == 0 || !x.timedOut && !slices.ContainsFunc(refused, isOfStep)
	})
	for _, same := range lists.Group(noted, func(a, b setback) bool { return slices.Equal(a.faults, b.faults) }) {
		inForce := result.FaultsInForce{Faults: strings.Join(lists.Map(same[0].faults, citeFault), ", ")}
		inForce.Note = "Faults in force when " + describeSetbacks(same) + ": " + inForce.Faults + "."
		inForce.Lines = lists.Map(same, func(x setback) int { return x.step.Line })
		all = append(all, inForce)
	}
	return all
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

func citeFault(step *format.Step) string {
	return cmp.Or(timeline.Cite(step), "the injected `"+step.String()+"`")
}
