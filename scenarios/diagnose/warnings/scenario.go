package warnings

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// checkScenario warns if the run as a whole did or checked nothing.
func (r *Review) checkScenario(outcome *runner.Result) {
	s := r.Layout().Scenario
	checksSomething := func(e format.Expect) bool {
		_, excuse := e.Do.(format.Excused)
		return !excuse
	}
	checks := slices.ContainsFunc(s.Expect, func(e format.Expect) bool { return !e.Calm && checksSomething(e) })
	switch {
	case len(r.Steps()) == 0:
		r.ineffective(CannotFail, 0, "scenario "+s.Name, "has no steps", "add some, such as `produce` and `start`")
	case (len(outcome.OutOfScope) > 0) && !slices.ContainsFunc(s.Expect, checksSomething):
		r.ineffective(CannotFail, 0, "scenario "+s.Name, "has no expectation for this protocol", "state its outcome with `under`")
	case r.skipped && !checks && !r.isRunbook(): // which is checked for harm on every schedule
		r.ineffective(CannotFail, 0, "scenario "+s.Name, "has no expectation for a random schedule", "add one without `on-schedule calm`")
	}
}

// checkNames warns of the names with two meanings. That replaces the line's other warnings that it tested nothing, which the wrong
// meaning can explain.
func (r *Review) checkNames() {
	for _, x := range r.Layout().Scenario.Ambiguities() {
		r.withdrawIneffective(x.Line, x.Statement)
		r.ineffective(AmbiguousName, x.Line, x.Statement, x.Problem, x.Remedy)
	}
}

// checkChoices warns of the first choose line that did not apply.
func (r *Review) checkChoices(outcome *runner.Result) {
	if outcome.Unused == 0 || r.Seeded() {
		return
	}
	for _, d := range r.Layout().Scenario.Schedule {
		if !slices.Contains(outcome.Deviations, d) {
			r.add(Warning{Class: IneffectiveOnItsSchedule, Kind: ChoiceUnused, Text: fmt.Sprint("choose ", d),
				Problem: "never applied", Remedy: "remove it, or minimize the failure again"})
			return // the later ones usually follow from the first
		}
	}
}

// checkHolds uses the final verdicts, because some properties are checked only at the end of a run.
func (r *Review) checkHolds(outcome *runner.Result) {
	for _, e := range r.Layout().Scenario.Expect {
		holds, ok := e.Do.(format.Holds)
		if !ok || e.Calm && r.Perturbed() {
			continue
		}
		i := slices.IndexFunc(outcome.Verdicts, func(v property.Verdict) bool { return v.Property == holds.Property })
		switch {
		case i < 0 || outcome.Verdicts[i].Status == property.NotExercised:
			r.cannotFail(&e, "checks nothing: the property was not exercised",
				"add steps that exercise it (`live`, for a liveness property)")
		case outcome.Verdicts[i].Status == property.NotPromised:
			r.overlooks(&e, "was excused: "+outcome.Verdicts[i].Why, "remove that fault or this line")
		}
	}
}

// checkExcuses warns of excuses that the scenario does not expect. Which properties a fault breaks depends on the schedule,
// so an expected excuse need not occur.
func (r *Review) checkExcuses(outcome *runner.Result) {
	excused := slices.DeleteFunc(slices.Clone(outcome.Verdicts), func(v property.Verdict) bool { return v.Status != property.NotPromised })
	var expected, unexpected []string
	for _, e := range r.excusingLines() {
		names := e.Do.(format.Excused).Properties
		expected = append(expected, names...)
		onlyProperties := !slices.ContainsFunc(names, func(name string) bool { return !slices.Contains(format.Properties(), name) })
		if onlyProperties && !r.isRunbook() && len(excused) == 0 && !r.faultRemovedData() {
			const why = "is unused: no fault removed committed data"
			r.cannotFail(e, why, "check the timing of the fault, or remove the line")
		}
	}
	if slices.Contains(expected, property.Durability.String()) { // the same damage excuses these, and older scenarios cannot name them
		expected = append(expected, property.PromotionKeeps.String(), property.ElectableComplete.String())
	}
	for _, x := range excused {
		if !slices.Contains(expected, x.Property) {
			unexpected = append(unexpected, x.Property)
		}
	}
	if list := strings.Join(unexpected, ","); list != "" {
		d := diagnosis{problem: "passed only because it was excused", acceptedBy: format.Excused{Properties: unexpected}}
		d.remedy = r.orAccept("remove the fault that is outside the fault model", "add `expect excused "+list+"` if it is intended")
		r.add(d.warning(Untested, PropertyExcused, 0, list))
	}
}

// excusingLines returns the `expect excused` lines that apply to this run.
func (r *Review) excusingLines() (lines []*format.Expect) {
	all := r.Layout().Scenario.Expect
	for i := range all {
		if _, ok := all[i].Do.(format.Excused); ok && !r.isSkipped(&all[i]) {
			lines = append(lines, &all[i])
		}
	}
	return lines
}

// isExcused reports whether a line accepts a kind of step or harm.
func (r *Review) isExcused(name string) bool {
	return slices.ContainsFunc(r.excusingLines(), func(e *format.Expect) bool {
		return slices.Contains(e.Do.(format.Excused).Properties, name)
	})
}

func (r *Review) faultRemovedData() bool {
	for _, pt := range r.Ledger().Parts {
		if pt.Fault(0, func(*record.Batch) bool { return true }) != "" {
			return true
		}
	}
	return false
}
