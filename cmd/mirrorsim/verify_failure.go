package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/cmd/internal/pins"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

// diagnose returns the failure of a run, or nil. With --allow-known that is only a new failure, and known has the findings.
func (rep *verified) diagnose(ctx context.Context, s *format.Scenario, d *runner.Design, x runner.Check, injected generate.Level) (
	failure *verifyFailed, known *explain.Verdict, err error) {
	if x.Problem == "" {
		return nil, nil, nil
	}
	failure = &verifyFailed{Scenario: x.Scenario, Wrong: x.Wrong, Problem: x.Problem, Reproduce: x.Command,
		Harm: runner.Worst(cmp.Or(x.Mended, x.Result).Verdicts...).Harm}
	failure.violates = x.Wrong == "" && runner.AnyIs(x.Result.Verdicts, checkers.Violated)
	failure.unclassified = x.Seed != nil && runner.AnyIs(x.Result.Verdicts, checkers.Violated)
	if x.Wrong != "" {
		return failure, nil, nil
	}
	failure.Result = x.Result.Table()
	failure.Unmet = x.Result.Report(x.Scenario, d, x.Seed).Failures
	run, err := verifiedRun(s, x.Scenario, d, x.Seed, injected)
	if err != nil {
		return nil, nil, err
	}
	if !rep.AllowKnown {
		failure.run, failure.hint = x.Result, x.Hint
		return failure, nil, rep.findCause(ctx, failure, run, d, x.Result)
	}
	if known, err = pins.Judge(ctx, run.scenario, d, run.options, x); err != nil || known.New == nil {
		return nil, known, err
	}
	failure.New = known.Why
	if known.New.Property == runner.Expectation && len(failure.Unmet) > 0 {
		if d.Config.Leader == nil { // the fixes are options of the built-in leader
			failure.PassesWith = known.PassesWith
		}
		if isFile(x.Scenario) { // a built-in case can be new for failing in another way than its pin says
			failure.run, failure.hint, failure.judged = x.Result, x.Hint, known
		}
		if runner.AnyIs(x.Result.Verdicts, checkers.Violated) { // the violations are known, so they are not the problem
			failure.Problem, failure.violates = unmetText(failure.Unmet[0]), false
		}
		return failure, known, nil
	}
	failure.Problem, failure.Harm = known.New.String(), known.New.Harm
	failure.Reproduce = strings.Join(append([]string{x.Command}, known.Fixes...), " --set ")
	return failure, known, nil
}

// findCause adds the findings of the default schedule to a failure, and its fix if it is the scenario's first to fail at that line.
func (rep *verified) findCause(ctx context.Context, x *verifyFailed, run *source, d *runner.Design, r *runner.Result) (err error) {
	if run.seed == nil {
		if x.Findings, err = explain.Exposed(ctx, run.scenario, d); err != nil {
			return err
		}
		x.judged = &explain.Verdict{Findings: x.Findings}
	}
	sameLine := func(p verifyFailed) bool {
		return p.Scenario == x.Scenario && len(p.Unmet) > 0 && p.Unmet[0].Line == x.Unmet[0].Line
	}
	if len(x.Unmet) == 0 || d.Config.Leader != nil || slices.ContainsFunc(rep.Problems, sameLine) {
		return nil
	}
	v, err := explain.Diagnose(ctx, run.scenario, d, run.options, r)
	if err != nil {
		return err
	}
	v.Findings = x.Findings
	x.PassesWith, x.judged = v.PassesWith, v
	return nil
}

func unmetText(f runner.ReportFailure) string { return runner.AtLine(f.Line) + f.Expect + ": " + f.Got }

// printFailures prints the failures of one scenario. Those with the same problems are printed once, with the first one's command.
func (r *scenarioRuns) printFailures(out io.Writer, failures []verifyFailed, verbose bool) {
	var reported []*runner.Result
	for left := slices.Clone(failures); len(left) > 0; {
		first, before := left[0], len(left)
		left = slices.DeleteFunc(left, first.repeatedBy)
		if first.run != nil {
			fmt.Fprint(out, explain.Problems(r.name, r.design, first.run, first.judged, verbose, reported...))
			reported = append(reported, first.run)
		} else {
			fmt.Fprintf(out, "%s: %s\n", strings.TrimSpace(first.Scenario+" "+first.Wrong), first.Problem)
		}
		if first.hint != "" {
			fmt.Fprintf(out, "  %s\n", first.hint)
		}
		if first.run == nil && first.New != "" {
			fmt.Fprintf(out, "  new: %s\n", first.New)
		}
		if runs := before - len(left); runs > 1 {
			fmt.Fprintf(out, "  the same in %d runs\n", runs)
		}
		fmt.Fprintf(out, "  reproduce: %s\n", first.Reproduce)
	}
}

// repeatedBy reports whether y has the problems of x.
func (x *verifyFailed) repeatedBy(y verifyFailed) bool {
	return x.Wrong == y.Wrong && x.Problem == y.Problem && x.New == y.New && slices.Equal(x.Unmet, y.Unmet) &&
		x.lossCauses() == y.lossCauses()
}

func (x *verifyFailed) lossCauses() string {
	if x.Result == nil {
		return ""
	}
	return x.Result.Causes()
}

// tells reports whether the report of x has a warning.
func (x *verifyFailed) tells(w runner.Warning) bool { return x.run != nil && warnsOf(x.run, w) }
