package main

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

// scenarioRuns are the runs of one scenario, with what it takes to repeat them.
type scenarioRuns struct {
	name     string
	scenario *format.Scenario
	design   *runner.Design
	injected generate.Level
	checks   []runner.Check
}

// addScenario judges and counts the runs, and prints their outcome unless the summary covers it.
func (rep *verified) addScenario(ctx context.Context, out io.Writer, runs *scenarioRuns, verbose bool) error {
	name := runs.name
	skippedLines := out
	if rep.LeaderTally != nil && !verbose { // every wrong line is skipped, and the summary counts them
		skippedLines = io.Discard
	}
	before, caveats := *rep, verifyCaveats{Scenario: name}
	var leaders explain.LeaderTally // of this scenario
	var findingLines strings.Builder
	var accepted []acceptedRun
	for _, x := range runs.checks {
		if x.Skipped != "" {
			rep.skip(skippedLines, verifySkipped{name, x.Wrong, strings.Split(x.Skipped, ", ")})
			continue
		}
		failure, known, err := rep.diagnose(ctx, runs.scenario, runs.design, x, runs.injected)
		if err == nil || ctx.Err() != nil && failure != nil { // an interruption loses only the names of a failure's findings
			rep.add(&findingLines, &caveats, x, failure, known)
			if failure == nil && x.Wrong == "" {
				accepted = append(accepted, acceptedRun{x, known})
			}
			if isFile(name) && failure == nil && x.Wrong == "" && x.Seed == nil {
				caveats.Result = x.Result.Table()
			}
			if isFile(name) && failure == nil && x.Wrong == "" && len(caveats.acceptedWaits) == 0 {
				caveats.acceptedWaits = x.Result.Accepted
			}
			if rep.LeaderTally != nil && known != nil {
				leaders.Add(x.Result, known, "")
			}
		} else if ctx.Err() == nil {
			return err
		}
	}
	rep.Caveats = append(rep.Caveats, caveats)
	failures := rep.Problems[len(before.Problems):]
	if rep.summary != nil {
		if ctx.Err() == nil && !rep.needsAttention(&before, &caveats) && runs.flawsCause(ctx, caveats.Warnings, accepted) {
			rep.summary.omit(runs.scenario, &caveats, rep.Known > before.Known)
			return nil
		}
		rep.summary.listed++
	}
	fmt.Fprint(out, findingLines.String())
	runs.printOutcome(out, &caveats, failures, verbose)
	caveats.print(out, rep.Runs-before.Runs, rep.Known-before.Known, len(failures), &leaders)
	ownOptions := len(runs.scenario.Sets) > 0 && rep.Leader == ""
	if (isFile(name) || ownOptions) && len(failures) == 0 {
		for line := range strings.Lines(runs.design.ReliesOnFixes()) {
			fmt.Fprint(out, "  ", line)
		}
	}
	return nil
}

// resultEntries limits the lists of a passing run's result table.
const resultEntries = 3

// printOutcome prints the failures of the runs and their other warnings, or else the warnings and the result table.
func (r *scenarioRuns) printOutcome(out io.Writer, c *verifyCaveats, failures []verifyFailed, verbose bool) {
	r.printFailures(out, failures, verbose)
	untold := slices.DeleteFunc(slices.Clone(c.Warnings), func(w runner.Warning) bool {
		return slices.ContainsFunc(failures, func(x verifyFailed) bool { return x.tells(w) })
	})
	fmt.Fprint(out, explain.Warnings(r.name, r.design, untold, verbose))
	if c.Result != nil && len(failures) == 0 {
		for _, line := range c.Result.Lines(resultEntries) {
			fmt.Fprintln(out, "  "+line)
		}
	}
	for _, wait := range c.acceptedWaits {
		fmt.Fprintln(out, "  KNOWN LIMITATION", wait)
	}
}

// print prints the counts of one scenario's runs, and what they did not judge.
func (c *verifyCaveats) print(out io.Writer, runs, known, failed int, leaders *explain.LeaderTally) {
	counts := checkers.Several(runs, "run", "runs")
	if known > 0 {
		counts += fmt.Sprintf(", %d with a known flaw", known)
	}
	fmt.Fprintf(out, "%-18s %s, %d failed\n", c.Scenario, counts, failed)
	if leaders.Runs > 0 {
		fmt.Fprintln(out, "  Not counted against the leader:", strings.Join(slices.Sorted(maps.Keys(leaders.Properties)), ", "))
	}
	for _, line := range (&runner.Caveats{Excused: c.Excused, OutOfScope: c.OutOfScope, ReachedBound: c.ReachedBound}).PropertyLines() {
		fmt.Fprintln(out, " ", line)
	}
}

// add counts a run, and keeps what diagnose has returned for it. It prints each known finding once.
func (rep *verified) add(out io.Writer, caveats *verifyCaveats, run runner.Check, x *verifyFailed, known *explain.Verdict) {
	if rep.Runs++; run.Wrong == "" {
		caveats.Add(run.Result, run.Seed)
		if rep.LeaderTally != nil {
			rep.LeaderTally.Add(run.Result, known, run.Command)
		}
		if run.Result.Unknown() || known != nil && known.Result.Unknown() {
			rep.Undecided++
		}
	} else if rep.Leader != "" && run.Result.Unknown() {
		rep.Undecided++
	}
	if x != nil {
		rep.Problems = append(rep.Problems, *x)
	}
	if known == nil {
		return
	}
	if x == nil {
		rep.Known++
	}
	if known.Unconfirmed() {
		rep.Unconfirmed++
	}
	for _, f := range known.Findings {
		if !slices.Contains(rep.Findings, f) {
			rep.Findings = append(rep.Findings, f)
		}
		if !slices.Contains(rep.named, f) {
			rep.named = append(rep.named, f)
			label := "KNOWN"
			if f.SameFix {
				label = "UNCONFIRMED a violation"
			}
			fmt.Fprintln(out, label, f)
		}
	}
}
