package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/verdict"
)

// failureOf returns the failure of a run, or nil. With --allow-known that is only a new failure.
func failureOf(p *verdict.Plan, x *verdict.Run) *verifyFailed {
	if p.StatusOf(x) != verdict.Failed {
		return nil
	}
	failure := &verifyFailed{Scenario: x.Scenario, Wrong: x.Wrong, Problem: x.Problem, Reproduce: x.Command, violates: x.Violates(),
		Harm: runner.Worst(cmp.Or(x.Mended, x.Result.Result).Verdicts...).Harm}
	if x.Wrong != "" {
		return failure
	}
	failure.Unmet = report.OfRun(x.Result, x.Scenario, p.Design, x.Seed).Failures
	failure.Result, failure.run, failure.judged = x.Result.Table(), x.Result, x.Known
	known := x.Known
	if known == nil || known.New == nil {
		return failure
	}
	failure.New = known.Why
	if known.New.Property == runner.Expectation && len(failure.Unmet) > 0 {
		if p.Design.Config.Leader == nil { // the fixes are options of the built-in leader
			failure.PassesWith = known.PassesWith
		}
		if !isFile(x.Scenario) { // a built-in case can be new for failing in another way than its pin says
			failure.run = nil
		}
		if runner.AnyIs(x.Result.Verdicts, property.Violated) { // the violations are known, so they are not the problem
			failure.Problem = unmetText(failure.Unmet[0])
		}
		return failure
	}
	failure.Problem, failure.Harm, failure.run = known.New.String(), known.New.Harm, nil
	failure.Reproduce = strings.Join(append([]string{x.Command}, known.Fixes...), " --set ")
	return failure
}

// diagnose returns the failure of each run that has one. Without --allow-known, it looks for the cause of the first run of each kind.
func (r *scenarioRuns) diagnose(ctx context.Context) (failures map[*verdict.Run]*verifyFailed, err error) {
	failures = map[*verdict.Run]*verifyFailed{}
	for _, same := range r.decision.Failures {
		for _, x := range same {
			failures[x] = failureOf(&r.Plan, x)
		}
		if first := same[0]; err == nil && r.Classify == nil && first.Steps != nil && first.Result.Violated() {
			err = r.findCause(ctx, failures[first], first)
		}
		for _, x := range same {
			failures[x].unclassified = x.Seed != nil && x.Violates()
		}
	}
	return failures, err
}

// findCause adds the findings of the default schedule to a failure, and the fix of a failed line.
func (r *scenarioRuns) findCause(ctx context.Context, failure *verifyFailed, x *verdict.Run) (err error) {
	if x.Seed == nil {
		if failure.Findings, err = explain.Exposed(ctx, x.Steps, r.Design); err != nil {
			return err
		}
		failure.judged = &explain.Verdict{Findings: failure.Findings}
	}
	if len(failure.Unmet) == 0 || r.Design.Config.Leader != nil {
		return nil
	}
	v, err := explain.Advise(ctx, x.Steps, r.Design, x.Options, x.Result)
	if err != nil {
		return err
	}
	v.Findings = failure.Findings
	failure.PassesWith, failure.judged = v.PassesWith, v
	return nil
}

func unmetText(f report.Failure) string { return runner.AtLine(f.Line) + f.Expect + ": " + f.Got }

// printFailures prints each way in which the runs have failed, with the command of its first run. It returns the runs whose whole
// report it has printed.
func (r *scenarioRuns) printFailures(out io.Writer, failures map[*verdict.Run]*verifyFailed, verbose bool) (reported []*diagnose.Diagnosis) {
	for _, same := range r.decision.Failures {
		first := failures[same[0]]
		if first.run != nil {
			fmt.Fprint(out, explain.Problems(r.Name, r.Design, first.run, first.judged, verbose, reported...))
			reported = append(reported, first.run)
		} else {
			fmt.Fprintf(out, "%s: %s\n", strings.TrimSpace(first.Scenario+" "+first.Wrong), first.Problem)
		}
		if first.run != nil && same[0].Hint != "" {
			fmt.Fprintf(out, "  %s\n", same[0].Hint)
		}
		if first.run == nil && first.New != "" {
			fmt.Fprintf(out, "  new: %s\n", first.New)
		}
		if len(same) > 1 {
			fmt.Fprintf(out, "  the same in %d runs\n", len(same))
		}
		fmt.Fprintf(out, "  reproduce: %s\n", first.Reproduce)
	}
	return reported
}
