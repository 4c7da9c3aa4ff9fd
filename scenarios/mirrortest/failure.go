package mirrortest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/fuzzrun"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
)

// Time limits for minimizing, including its last check. go test kills a fuzzing worker that spends 10 seconds on one input.
const (
	shrinkTime     = time.Minute
	fuzzShrinkTime = 3 * time.Second
)

// failure is the report of a failed trial. All work happens in String: rapid fails a property hundreds of times while it
// shrinks, but formats only the logs of the last failure.
type failure struct {
	*trial
	result   *diagnose.Diagnosis
	problem  runner.Problem
	others   []runner.Problem    // of the same run
	harmed   *diagnose.Diagnosis // the run of the scenario as it is written, if that has failed only by harm
	test     string              // its name
	rerun    string
	deadline time.Time // of the test; zero if it has none
	isNew    bool      // AllowKnown has found it to be no known finding
	view     report.View

	underRapid bool
}

// String minimizes the scenario, saves it and returns the report. If rapid has logged the original scenario, the minimized one is
// left out only if it is saved, is no shorter, and has no view that refers to it.
func (f *failure) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s%sFound in %s.\n", f.problems(), f.acceptance(), f.where())
	fmt.Fprintf(&b, "\nReproduce:\n  %s\n", f.rerun)
	needsGo := f.needsGo()
	if f.command != "" && !needsGo {
		fmt.Fprintf(&b, "  %s\n", f.command)
	}
	m := f.minimizeOnce()
	wantsView := isShown(f.view)
	switch {
	case m.saveErr != nil:
		fmt.Fprintf(&b, "The scenario could not be saved: %v\n", m.saveErr)
	case needsGo:
		fmt.Fprintf(&b, "The scenario is saved as %s. Pass it to RunFile with this test's leader, rules and invariants.\n", m.path)
	default:
		fmt.Fprintf(&b, "  mirrorsim run %s\n", runner.Quoted(m.path))
	}
	logged := f.underRapid && f.scenario.Name == drawnName
	switch {
	case !logged || m.saveErr != nil || wantsView:
		f.print(&b, m.scenario, m.heading, needsGo || wantsView)
	case shorter(m.scenario, f.scenario):
		f.print(&b, m.scenario, m.heading, false)
	default:
		fmt.Fprintf(&b, "%s: %s, in that file.", m.heading, spell.Several(len(m.scenario.Steps), "step", "steps"))
	}
	return b.String()
}

// problems returns the report of the run's problems, with the advice that there is time for. A generated scenario has no line at fault,
// and the other violations beside a new one are known, so such a failure is told by the problem that is minimized.
func (f *failure) problems() string {
	printer := report.Printer{File: f.file, Design: f.design}
	if f.harmed != nil {
		return printer.Problems(f.harmed, nil)
	}
	if f.scenario.Origin.Has(format.Generated) || f.isNew && f.problem.Property != runner.Expectation {
		return report.Headlines(f.problem, f.others)
	}
	var judged *explain.Verdict
	if len(f.result.Failures) > 0 {
		ctx, cancel := halfOfTimeLeft(f.deadline)
		defer cancel()
		judged, _ = explain.Advise(ctx, f.scenario, f.design, f.options, f.result) // the report stands without advice
	}
	if judged != nil && f.isNew {
		judged.New = &f.problem
	}
	return printer.Problems(f.result, judged)
}

// acceptance returns the remedy for a runbook and the lines that accept its harm, or "".
func (f *failure) acceptance() string {
	if f.plan == nil || f.plan.Scenario.Origin.IsExempt() {
		return ""
	}
	return acceptingLines(f.plan, nil, f.deadline)
}

// acceptingLines returns the edits that correct or accept the runs of d, and their verdict. If d is nil, it first makes all runs of the
// plan. It returns "" if a run panics or there is no time: a report stands without them.
func acceptingLines(p *assess.Plan, d *assess.Decision, deadline time.Time) (lines string) {
	ctx, cancel := halfOfTimeLeft(deadline)
	defer cancel()
	_ = recovered(func() error {
		if d == nil {
			d = p.Judge()
			if err := p.Run(ctx, d.Add); err != nil {
				return err
			}
		}
		lines = p.Remedy(ctx, d).String() + p.Accept(ctx, d).String() + report.Verdict(d) + "\n"
		return nil
	})
	return lines
}

// shorter reports whether a has fewer steps than b, or as many steps and fewer schedule perturbations.
func shorter(a, b *format.Scenario) bool {
	return cmp.Or(cmp.Compare(len(a.Steps), len(b.Steps)), cmp.Compare(len(a.Schedule), len(b.Schedule))) < 0
}

// print writes the minimized scenario, and optionally the view of its run.
func (f *failure) print(b *strings.Builder, s *format.Scenario, heading string, withView bool) {
	shown := *s
	if f.underRapid {
		shown.Story = "" // it repeats the violation
	}
	fmt.Fprintf(b, "\n%s:\n\n%s", heading, &shown)
	if !withView {
		return
	}
	if err := recovered(func() error { return f.inspect(b, s) }); err != nil {
		fmt.Fprintln(b, "\nThe view could not be shown:", err)
	}
}

// errNoTime says why a stage of the report was left out.
var errNoTime = errors.New("there was not enough time")

// inspect runs the minimized scenario again, and writes the view and the summary of that run.
func (f *failure) inspect(b *strings.Builder, s *format.Scenario) error {
	ctx, cancel := halfOfTimeLeft(f.deadline)
	defer cancel()
	var printer report.Printer
	o := runner.Options{Protocol: f.design.Config, Invariants: f.options.Invariants, CrossCheck: true}
	o.Stop = func() bool { return ctx.Err() != nil }
	printer.Attach(&o)
	inspection, err := f.view.Attach(&o)
	if err != nil {
		return err
	}
	r, err := diagnose.Run(s, o)
	if err != nil {
		return err
	}
	if r.Stopped {
		return errNoTime
	}
	if err := inspection.Finish(r.Result); err != nil {
		return err
	}
	b.WriteString("\nThe rest of this report is about that scenario.\n" + inspection.Text() + "\n" + printer.Text(r))
	return nil
}

// needsGo reports whether the failure depends on Go code that the mirrorsim command cannot load.
func (f *failure) needsGo() bool {
	if parsed, _ := runner.Reread(f.scenario); parsed == nil {
		return true // it has a custom condition or expectation
	}
	return f.design.Config.Rules != nil || f.design.Config.Leader != nil ||
		slices.ContainsFunc(f.options.Invariants, func(x runner.Invariant) bool { return x.Name == f.problem.Property })
}

// minimize returns a self-contained scenario that fails in the same way, and a heading for it.
func (f *failure) minimize() (s *format.Scenario, heading string) {
	limit := shrinkTime
	if fuzzrun.InWorker() {
		limit = fuzzShrinkTime
	}
	ctx, cancel := halfOfTimeLeft(f.deadline)
	defer cancel()
	ctx, cancel = context.WithTimeout(ctx, limit)
	defer cancel()
	options := shrink.ShrinkOptions{
		Design: f.design, Choices: f.options.Choices, Net: f.options.Net, Invariants: f.options.Invariants,
		Property: f.problem.Property, Group: f.problem.Group,
		ScheduleOnly: f.problem.Property == runner.Expectation, // an expectation means nothing without its steps
	}
	minimize := explain.Minimize
	if f.isNew {
		minimize, options.Keep = shrink.Shrink, explain.StillNew(ctx, f.design, f.options.Invariants)
	}
	var small *shrink.Shrunk
	err := recovered(func() (err error) {
		if small, err = minimize(ctx, f.scenario, options); errors.Is(err, context.DeadlineExceeded) {
			return errNoTime
		}
		return err
	})
	switch {
	case err != nil:
		return runner.Baked(f.scenario, f.design, f.result.Result), "Minimizing failed: " + strings.TrimSpace(err.Error()) +
			"\n\nOriginal scenario"
	case small.StoppedEarly:
		return small.Scenario, "Partly minimized scenario"
	}
	return small.Scenario, "Minimized scenario"
}

// save writes s to a temporary file that outlives the test.
func save(s *format.Scenario) (path string, err error) {
	if parsed, _ := runner.Reread(s); parsed == nil {
		return "", errors.New("a file cannot hold a condition or expectation of a Go type")
	}
	file, err := os.CreateTemp("", "mirrortest-*.scn")
	if err != nil {
		return "", err
	}
	_, err = file.WriteString(s.String())
	if err = errors.Join(err, file.Close()); err != nil {
		return "", errors.Join(err, os.Remove(file.Name()))
	}
	return file.Name(), nil
}
