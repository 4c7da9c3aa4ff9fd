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
	for _, f := range x.Result.Failures {
		failure.Unmet = append(failure.Unmet, runner.ReportFailure{Line: f.Line, Expect: f.Text, Got: f.Got})
	}
	run, err := verifiedRun(s, x.Scenario, d, x.Seed, injected)
	if err != nil {
		return nil, nil, err
	}
	if !rep.AllowKnown {
		return failure, nil, rep.findCause(ctx, failure, run, d, x.Result)
	}
	if known, err = pins.Judge(ctx, run.scenario, d, run.options, x); err != nil || known.New == nil {
		return nil, known, err
	}
	failure.New = known.Why
	if known.New.Property == runner.Expectation && len(failure.Unmet) > 0 {
		if d.Config.Leader == nil { // the fixes are options of the built-in leader
			failure.setAdvice(d, known)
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
	x.setAdvice(d, v)
	return nil
}

func (x *verifyFailed) setAdvice(d *runner.Design, v *explain.Verdict) {
	x.PassesWith, x.remedy = v.PassesWith, v.Advice
	x.workarounds = explain.Workarounds(d, v)
}

func unmetText(f runner.ReportFailure) string { return runner.AtLine(f.Line) + f.Expect + ": " + f.Got }

// resultEntries limits the lists of a result table.
const resultEntries = 3

// printFailures prints the failures of one scenario. Identical ones are printed once, with the first one's command.
// The first has its result table, and so has each one whose losses have another cause. A table does not repeat an earlier one's notes.
func printFailures(out io.Writer, failures []verifyFailed) {
	explained := map[string]bool{}
	var noted []string
	for left := slices.Clone(failures); len(left) > 0; {
		first, before := left[0], len(left)
		left = slices.DeleteFunc(left, first.repeatedBy)
		first.print(out, before-len(left))
		if t := first.Result; t != nil && !explained[t.Causes()] {
			explained[t.Causes()] = true
			printResult(out, withoutNotes(*t, noted))
			noted = append(noted, t.Notes...)
		}
	}
}

func withoutNotes(t runner.ResultTable, notes []string) *runner.ResultTable {
	t.Notes = slices.DeleteFunc(slices.Clone(t.Notes), func(note string) bool { return slices.Contains(notes, note) })
	return &t
}

// printResult prints a result table, if there is one.
func printResult(out io.Writer, t *runner.ResultTable) {
	if t == nil {
		return
	}
	for _, line := range t.Lines(resultEntries) {
		fmt.Fprintln(out, "  "+line)
	}
}

// repeatedBy reports whether y says nothing that x does not. Only the first run of a failure may have a remedy.
func (x *verifyFailed) repeatedBy(y verifyFailed) bool {
	return x.Wrong == y.Wrong && x.Problem == y.Problem && x.New == y.New && slices.Equal(x.Unmet, y.Unmet) &&
		(y.remedy == "" || y.remedy == x.remedy)
}

func (x *verifyFailed) print(out io.Writer, runs int) {
	fmt.Fprintf(out, "%s: %s\n", strings.TrimSpace(x.Scenario+" "+x.Wrong), x.Problem)
	for _, f := range x.Unmet {
		if text := unmetText(f); !strings.HasPrefix(x.Problem, text) {
			fmt.Fprintf(out, "  also: %s\n", text)
		}
	}
	if runs > 1 {
		fmt.Fprintf(out, "  the same in %d runs\n", runs)
	}
	fmt.Fprintf(out, "  reproduce: %s\n", x.Reproduce)
	for _, f := range x.Findings {
		fmt.Fprintf(out, "  finding: %v\n", f)
	}
	if x.remedy != "" {
		fmt.Fprintf(out, "  %s\n", x.remedy)
	} else if x.New != "" {
		fmt.Fprintf(out, "  new: %s\n", x.New)
	}
}
