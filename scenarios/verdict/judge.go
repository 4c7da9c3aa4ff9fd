package verdict

import (
	"context"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/faults"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Status is what the runs of a scenario come to. A higher one is worse.
type Status uint8

// The statuses.
const (
	Passed Status = iota
	Inconclusive
	Failed
)

// ExitCode returns 0, 4 or 1.
func (s Status) ExitCode() int { return [...]int{Passed: 0, Inconclusive: 4, Failed: 1}[s] }

// Decision is the verdict on the runs of one scenario.
type Decision struct {
	Status Status
	Lead   *Run // the first run with that status
	Runs   int  // how many were judged or skipped

	// Failures has the failed runs, with one list for each way to fail. Both are in the order of the runs.
	Failures [][]*Run
	// Caveats covers all runs but those under wrong lines.
	Caveats diagnose.Caveats
	// Warnings has those of the caveats that keep the scenario from passing.
	Warnings []warnings.Warning

	defaultPasses bool // the default schedule is among the runs, and has not failed
}

// Judge returns the verdict on some runs of the plan. There must be at least one, and it must not be under a wrong line.
func (p *Plan) Judge(runs []*Run) *Decision {
	d := &Decision{Lead: runs[0], Runs: len(runs), defaultPasses: runs[0].Seed == nil && p.StatusOf(runs[0]) != Failed}
	for _, x := range runs {
		if x.Skipped != nil {
			continue
		}
		status := p.StatusOf(x)
		if status > d.Status {
			d.Status, d.Lead = status, x
		}
		if status == Failed {
			d.addFailure(x)
		}
		if x.Wrong == "" {
			d.Caveats.Add(x.Result, x.Seed)
		}
	}
	for _, w := range d.Caveats.Warnings {
		if injected := w.Seed != nil && p.Inject != faults.None; w.Fails || p.Strict || p.Scenario.Class == format.Runbook && !injected {
			d.Warnings = append(d.Warnings, w)
			d.Status = max(d.Status, Inconclusive)
		}
	}
	return d
}

// StatusOf returns the status of one run. It leaves out the lines that tested nothing, because they may do so in another run.
func (p *Plan) StatusOf(x *Run) Status {
	r := x.Result
	switch {
	case x.Wrong != "" && x.Problem != "":
		return Failed
	case x.Wrong == "" && (r.Harmed() || r.Violated() && !x.onlyKnownFlaws()):
		return Failed
	case p.IsUndecided(x):
		return Inconclusive
	case x.Wrong != "":
		return Passed
	case p.Strict && x.Known != nil && x.Known.Unconfirmed():
		return Inconclusive
	case p.Classify != nil && r.Nonconformance != "": // the flaws that are accepted can hide the harm of the broken rule
		return Inconclusive
	case (p.Strict || r.Class == format.Runbook) && slices.ContainsFunc(r.Warnings, stands):
		return Inconclusive
	}
	return Passed
}

func stands(w warnings.Warning) bool { return !w.IsIneffective() }

// IsUndecided reports whether a check of x has not finished, or x is the run of a runbook outside the fault model.
func (p *Plan) IsUndecided(x *Run) bool {
	isOpen := func(r *runner.Result) bool { return r.Stopped || runner.AnyIs(r.Verdicts, property.Unknown) }
	if x.Wrong != "" { // a run under a wrong line is meant to break, unless a leader under test does that
		return p.Design.Config.Leader != nil && isOpen(x.Result.Result)
	}
	return isOpen(x.Result.Result) || x.Known != nil && isOpen(x.Known.Result.Result) || x.Result.Unpromised && x.Result.Class != format.Exempt
}

func (x *Run) onlyKnownFlaws() bool { return x.Known != nil && x.Known.New == nil }

// Violates reports whether x fails by a violated property.
func (x *Run) Violates() bool {
	if x.Known != nil {
		return x.Known.New != nil && x.Known.New.Property != runner.Expectation
	}
	return x.Wrong == "" && runner.AnyIs(x.Result.Verdicts, property.Violated)
}

// FailsOnlyByLines reports whether the violations of x are accepted as known, so that it fails by its own lines.
func (x *Run) FailsOnlyByLines() bool {
	return x.Known != nil && x.Known.New != nil && x.Known.New.Property == runner.Expectation && len(x.Result.Failures) > 0
}

// Headline returns one sentence on why x fails, and the command that shows it. Violations that are accepted as known are not the reason.
func (x *Run) Headline() (problem, command string) {
	switch {
	case x.Known == nil || x.Known.New == nil:
	case !x.FailsOnlyByLines():
		return x.Known.New.String(), strings.Join(append([]string{x.Command}, x.Known.Fixes...), " --set ")
	case runner.AnyIs(x.Result.Verdicts, property.Violated):
		f := x.Result.Failures[0]
		return runner.AtLine(f.Line) + f.Text + ": " + f.Message(), x.Command
	}
	return x.Problem, x.Command
}

func (d *Decision) addFailure(x *Run) {
	symptoms := x.symptoms()
	i := slices.IndexFunc(d.Failures, func(same []*Run) bool { return slices.Equal(same[0].symptoms(), symptoms) })
	if i < 0 {
		i, d.Failures = len(d.Failures), append(d.Failures, nil)
	}
	d.Failures[i] = append(d.Failures[i], x)
}

// symptom is one thing that a run fails by, without the numbers that vary with the schedule.
type symptom struct {
	line int    // 0 if it has none
	name string // of a property, a kind of harm or a category of loss, or a statement
}

// symptoms returns what identifies the failure of x. A violation does so alone: what else goes wrong after it varies with the schedule.
func (x *Run) symptoms() (all []symptom) {
	switch {
	case x.Wrong != "":
		return []symptom{{name: x.Wrong}}
	case x.Violates() && x.Known != nil:
		return []symptom{{name: x.Known.New.Property}}
	case x.Violates():
		return []symptom{{name: x.Result.Ranked()[0].Property}}
	}
	for _, f := range x.Result.Failures {
		all = append(all, symptom{f.Line, f.Text})
	}
	for _, w := range x.Result.Warnings {
		if harm := (symptom{w.Line, string(w.Kind)}); w.Fails && !slices.Contains(all, harm) {
			all = append(all, harm)
		}
	}
	if x.Result.Class != format.Exempt { // one line or one warning stands for all losses
		for _, category := range x.Result.Table().UnacceptedCategories() {
			all = append(all, symptom{name: category})
		}
	}
	return all
}

// Withdrawn returns the warnings of x about statements that were effective in another run.
func (d *Decision) Withdrawn(x *Run) []warnings.Warning {
	return slices.DeleteFunc(slices.Clone(x.Result.Warnings), func(w warnings.Warning) bool { return !d.withdraws(w) })
}

func (d *Decision) withdraws(w warnings.Warning) bool {
	remains := func(x warnings.Warning) bool { return x.IsIneffective() && x.Line == w.Line && x.Text == w.Text }
	return w.IsIneffective() && !slices.ContainsFunc(d.Caveats.Warnings, remains)
}

// Exposed returns the scenario of x in a form that fails by a violation or by one of its own lines, as a minimized file has to.
// If x fails only by harm, that is an exempt copy with a line that rules out the first harm.
func (x *Run) Exposed() *format.Scenario {
	harms := slices.DeleteFunc(slices.Clone(x.Result.Warnings), func(w warnings.Warning) bool { return !w.Fails })
	if len(harms) == 0 || len(x.Result.Failures) > 0 || x.Violates() {
		return x.Steps
	}
	// The harm of a step comes before that which only the end of the run shows, unless records are lost.
	first := max(slices.IndexFunc(harms, func(w warnings.Warning) bool { return w.Line > 0 }), 0)
	if i := slices.IndexFunc(harms, func(w warnings.Warning) bool { return w.Kind == warnings.RecordsLost }); i >= 0 {
		first = i
	}
	exposed := withFinalLines(x.Steps, format.Expect{Do: harms[first].RuledOutBy})
	exposed.Class = format.Exempt
	return exposed
}

// withFinalLines returns a copy of s with more expectations, on the lines after its last statement.
func withFinalLines(s *format.Scenario, lines ...format.Expect) *format.Scenario {
	c := *s
	c.Expect = slices.Clone(s.Expect)
	for i, e := range lines {
		e.Line, e.After = lastLine(s)+1+i, len(s.Steps)
		c.Expect = append(c.Expect, e)
	}
	return &c
}

func lastLine(s *format.Scenario) (line int) {
	for _, due := range s.Unroll()[1:] {
		line = max(line, due.Step.Line)
	}
	for _, e := range s.Expect {
		line = max(line, e.Line)
	}
	return line
}

// AddHints says, for the first run of each failure, how that depends on the schedule. It repeats those runs a few times.
func (d *Decision) AddHints(ctx context.Context) {
	for _, same := range d.Failures {
		if x := same[0]; x.Steps != nil {
			x.addHint(ctx, d.defaultPasses && x.Seed != nil)
		}
	}
}

func (x *Run) addHint(ctx context.Context, defaultPasses bool) {
	exposed := x.Exposed()
	if exposed == x.Steps {
		if x.Hint = x.Result.Hint(ctx, x.Steps, x.Options, defaultPasses); x.Hint != "" {
			x.Problem += "; " + x.Hint
		}
		return
	}
	if x.Seed == nil {
		return
	}
	o := x.Options
	o.Stop = func() bool { return ctx.Err() != nil }
	if r, err := diagnose.Run(exposed, o); err == nil { // the verdict stands without a hint
		x.Hint = diagnose.PhaseNote(ctx, exposed, x.Options, r.Result)
	}
}
