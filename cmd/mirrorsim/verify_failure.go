package main

import (
	"cmp"
	"context"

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
	failure := &verifyFailed{Scenario: x.Scenario, Wrong: x.Wrong, violates: x.Violates(),
		Harm: runner.Worst(cmp.Or(x.Mended, x.Result.Result).Verdicts...).Harm}
	if failure.Problem, failure.Reproduce = x.Headline(); x.Wrong != "" {
		return failure
	}
	failure.Unmet, failure.Result = report.OfRun(x.Result, x.Scenario, p.Design, x.Seed).Failures, x.Result.Table()
	if x.Known == nil || x.Known.New == nil {
		return failure
	}
	if failure.New = x.Known.Why; !x.FailsOnlyByLines() {
		failure.Harm = x.Known.New.Harm
	} else if p.Design.Config.Leader == nil { // the fixes are options of the built-in leader
		failure.PassesWith = x.Known.PassesWith
	}
	return failure
}

// diagnose returns the failure of each run that has one. Without --allow-known, it looks for the cause of the first run of each kind.
func (r *scenarioRuns) diagnose(ctx context.Context) (failures map[*verdict.Run]*verifyFailed, err error) {
	failures, r.advice = map[*verdict.Run]*verifyFailed{}, map[*verdict.Run]*explain.Verdict{}
	for _, same := range r.decision.Failures {
		for _, x := range same {
			failures[x] = failureOf(&r.Plan, x)
			failures[x].unclassified = x.Seed != nil && x.Violates()
		}
		if first := same[0]; err == nil && r.Classify == nil && first.Steps != nil && first.Result.Violated() {
			err = r.findCause(ctx, failures[first], first)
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
	}
	found := failure.Findings
	if len(found) == 0 { // the run has a seed, or a new violation beside any known ones
		found = findingsBehind(ctx, r.Design, x)
	}
	r.advice[x] = &explain.Verdict{Findings: found}
	if len(failure.Unmet) == 0 || r.Design.Config.Leader != nil {
		return nil
	}
	v, err := explain.Advise(ctx, x.Steps, r.Design, x.Options, x.Result)
	if err != nil {
		return err
	}
	v.Findings = found
	failure.PassesWith, r.advice[x] = v.PassesWith, v
	return nil
}
