package assess

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/verdict"
	"mirrorsim/scenarios/wording"
)

// Decision is the verdict on the runs of one scenario, with what a report says of them. It keeps only the first run, the described one, and
// the first of each failure, so it does not grow with the number of seeds.
type Decision struct {
	*verdict.Decision
	Plan  *Plan
	First *Run // nil until a run is added
	Runs  int  // including the wrong lines that were skipped

	// Failures has one entry for each way to fail, in the order of the runs.
	Failures []*Failure
	// Caveats covers all runs but those under wrong lines.
	Caveats diagnose.Caveats

	described  *Run
	slow       *Run   // without its result; nil unless there was a slow run
	tried      []*Run // all runs of an edited runbook; nil for any other
	isRemedied bool   // a remedy makes every failed run pass
	tally      Tally
	outcomes   []*outcome
}

// Failure is the runs that fail in one way.
type Failure struct {
	First *Run
	Runs  int

	symptoms []symptom
}

// Judge returns the verdict on some runs of the plan. [Decision.Add] takes more.
func (p *Plan) Judge(runs ...*Run) *Decision {
	d := &Decision{Decision: p.Plan.Judge(nil), Plan: p}
	for _, x := range runs {
		d.Add(x)
	}
	return d
}

// Add includes one more run. The first one must not be under a wrong line.
func (d *Decision) Add(x *Run) {
	d.Decision.Add(x.Run)
	d.First = cmp.Or(d.First, x)
	d.Runs++
	if d.Lead == x.Run || d.Status == verdict.Passed && x.Steps != nil && x.Result.Origin.IsRunbook() && x.lost() > d.described.lost() {
		d.described = x
	}
	if x.IsSlow() {
		d.slow = new(x.withoutResult())
	}
	if !x.IsSkipped() {
		d.tally.add(d.Plan, x)
	}
	if d.Plan.Fails(x) {
		d.addFailure(x)
	}
	if x.Wrong == nil {
		d.Caveats.Add(x.Diagnosis, x.Seed)
	}
	if x.Steps != nil {
		d.addOutcome(x)
	}
}

// Fails reports whether x fails the scenario.
func (p *Plan) Fails(x *Run) bool { return p.RuleOf(x.Run).Status() == verdict.Failed }

// Described returns the run that a report describes: the first one with the worst status. Of a runbook that passes, it is the first one
// that loses the most records. A wrong line runs under another protocol, so its run is never that one.
func (d *Decision) Described() *Run {
	if d.described.Steps == nil {
		return d.First
	}
	return d.described
}

// FailsOnlyByLines reports whether the violations of x are accepted as known, so that it fails by its own lines.
func (x *Run) FailsOnlyByLines() bool {
	return x.Causes != nil && x.Causes.New != nil && x.Causes.New.Property == runner.Expectation && len(x.Result.Failures) > 0
}

// Headline returns one sentence on why x fails, and the command that shows it. Violations that are accepted as known are not the reason.
func (x *Run) Headline() (problem, command string) {
	switch {
	case x.Causes == nil || x.Causes.New == nil:
	case !x.FailsOnlyByLines():
		return x.Causes.New.String(), strings.Join(append([]string{x.Command}, x.Causes.Fixes...), " --set ")
	case runner.AnyIs(x.Result.Verdicts, property.Violated):
		f := x.Result.Failures[0]
		return runner.AtLine(f.Line) + f.Text + ": " + f.Message(), x.Command
	}
	return x.Problem, x.Command
}

func (d *Decision) addFailure(x *Run) {
	symptoms := x.symptoms()
	i := slices.IndexFunc(d.Failures, func(f *Failure) bool { return slices.Equal(f.symptoms, symptoms) })
	if i < 0 {
		i, d.Failures = len(d.Failures), append(d.Failures, &Failure{First: x, symptoms: symptoms})
	}
	d.Failures[i].Runs++
}

// symptom is one thing that a run fails by, without the numbers that vary with the schedule.
type symptom struct {
	line int    // 0 if it has none
	name string // of a property, a kind of harm or a category of loss, or a statement
}

// symptoms returns what identifies the failure of x. A violation does so alone: what else goes wrong after it varies with the schedule.
func (x *Run) symptoms() (all []symptom) {
	switch {
	case x.Wrong != nil:
		return []symptom{{name: x.Wrong.Wrong}}
	case x.Violates() && x.Causes != nil:
		return []symptom{{name: x.Causes.New.Property}}
	case x.Violates():
		return []symptom{{name: x.Result.Ranked()[0].Property}}
	}
	for _, f := range x.Result.Failures {
		all = append(all, symptom{f.Line, f.Text})
	}
	for _, w := range x.Warnings {
		if harm := (symptom{w.Line, string(w.Kind)}); w.Fails && !slices.Contains(all, harm) {
			all = append(all, harm)
		}
	}
	if !x.Result.Origin.IsExempt() { // one line or one warning stands for all losses
		for _, category := range x.Diagnosis.Table().UnacceptedCategories() {
			all = append(all, symptom{name: category})
		}
	}
	return all
}

// Withdrawn returns the warnings of x about statements that were effective in another run.
func (d *Decision) Withdrawn(x *Run) []warnings.Warning {
	return lists.Filter(x.Warnings, func(w warnings.Warning) bool { return w.IsIneffective() && !w.IsAmong(d.Caveats.Warnings) })
}

// Exposed returns the scenario of x in a form that fails by a violation or by one of its own lines, as a minimized file has to.
// If x fails only by harm, that is an exempt copy with a line that rules out the first harm.
func (x *Run) Exposed() *format.Scenario {
	harm := x.SoleHarm()
	if harm == nil {
		return x.Steps
	}
	exposed := withFinalLine(x.Steps.WithDefaults(), harm.RuledOutBy)
	exposed.Origin |= format.TestCase
	return exposed
}

// SoleHarm returns the first harm of a run that fails by nothing else, and otherwise nil.
func (x *Run) SoleHarm() *warnings.Warning {
	harms := lists.Filter(x.Warnings, func(w warnings.Warning) bool { return w.Fails })
	if len(harms) == 0 || len(x.Result.Failures) > 0 || x.Violates() {
		return nil
	}
	// The harm of a step comes before that which only the end of the run shows, unless records are lost.
	first := max(slices.IndexFunc(harms, func(w warnings.Warning) bool { return w.Line > 0 }), 0)
	if i := slices.IndexFunc(harms, func(w warnings.Warning) bool { return w.Kind == warnings.RecordsLost }); i >= 0 {
		first = i
	}
	return &harms[first]
}

// withFinalLine returns a copy of s with an expectation on the line after its last statement.
func withFinalLine(s *format.Scenario, do format.Expectation) *format.Scenario {
	c, e := *s, format.Expect{Do: do}
	e.Line, e.After = lastLine(s)+1, len(s.Steps)
	c.Expect = append(slices.Clip(s.Expect), e)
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
//
// If [Plan.Remedy] has removed every failure, only the described run is repeated.
func (d *Decision) AddHints(ctx context.Context) {
	defaultPasses := d.First.Seed == nil && !d.Plan.Fails(d.First)
	for _, f := range d.Failures {
		if x := f.First; x.Steps != nil {
			if relied := x.Diagnosis.Reliance(); relied != nil {
				x.Problem = runner.AtLine(relied.Line) + relied.Sentence + " " + wording.Capitalized(x.Problem)
			}
			if !x.IsSlow() && (x == d.described || !d.isRemedied) {
				x.addHint(ctx, defaultPasses && x.Seed != nil)
			}
		}
	}
}

func (x *Run) addHint(ctx context.Context, defaultPasses bool) {
	exposed := x.Exposed()
	if exposed == x.Steps {
		if x.Hint = x.Diagnosis.Hint(ctx, x.Steps, x.Options, defaultPasses); x.Hint != "" {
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
