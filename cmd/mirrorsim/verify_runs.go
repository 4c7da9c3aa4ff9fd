package main

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/verdict"
)

// scenarioRuns is the verdict on the runs of one scenario, with what the output shows of each.
type scenarioRuns struct {
	assess.Plan
	decision *assess.Decision
	advice   map[*assess.Run]*explain.Verdict // what further runs have shown about the first run of a failure
	progress *statusLine

	summarized bool // the scenario is listed only if it needs attention

	failed  []*verifyFailed               // one for each failed run
	leading map[*assess.Run]*verifyFailed // those of the first run of each failure
	skipped []*assess.Run                 // wrong lines
	warned  []*assess.Run                 // the runs that have warnings, if the scenario is summarized
	passed  verifyCaveats
	leaders explain.LeaderTally
}

func newScenarioRuns(plan assess.Plan, progress *statusLine, summarized bool) *scenarioRuns {
	r := &scenarioRuns{Plan: plan, progress: progress, summarized: summarized, leading: map[*assess.Run]*verifyFailed{}}
	r.decision = r.Judge()
	return r
}

// add takes the next run.
func (r *scenarioRuns) add(x *assess.Run) {
	r.decision.Add(x)
	switch {
	case x.IsSkipped():
		r.skipped = append(r.skipped, x)
	case r.Fails(x):
		r.addFailure(x)
	case isFile(r.Name) && x.Wrong == nil:
		r.passed.keepResultOf(x)
	}
	if r.summarized && len(x.Warnings) > 0 {
		r.warned = append(r.warned, x)
	}
	if r.Design.Config.Leader != nil && x.Causes != nil {
		r.leaders.Add(x.Result, x.Causes, "")
	}
}

// addScenario counts the runs, and prints their outcome unless the summary covers it.
func (rep *verified) addScenario(ctx context.Context, out io.Writer, runs *scenarioRuns, f *verifyFlags) error {
	name := runs.Name
	printer := report.Printer{File: name, Design: runs.Design, Verbose: f.verbose}
	before := *rep
	caveats := runs.passed
	caveats.Scenario, caveats.Runbook = name, runs.Scenario.Origin.IsRunbook()
	caveats.Caveats, caveats.Assumed = runs.decision.Caveats, runs.decision.Assumptions()
	runs.decision.AddHints(ctx)
	if err := runs.diagnose(ctx); err != nil && ctx.Err() == nil { // an interruption loses only the names of a failure's findings
		return err
	}
	findingLines := rep.count(runs.decision)
	for _, x := range runs.skipped {
		rep.Skipped = append(rep.Skipped, verifySkipped{Scenario: name, Wrong: x.Wrong.Wrong, Needs: x.Wrong.Skipped})
		if rep.LeaderTally == nil || f.verbose { // otherwise every wrong line is skipped, and the summary counts them
			fmt.Fprintln(out, printer.WrongLine(x))
		}
	}
	for _, failure := range runs.failed {
		rep.Problems = append(rep.Problems, *failure)
	}
	if runs.decision.Status != verdict.Passed {
		caveats.offers = tryEdits(ctx, runs.progress, runs.decision)
	}
	rep.Caveats = append(rep.Caveats, caveats)
	if rep.summary != nil {
		if ctx.Err() == nil && !rep.needsAttention(&before, &caveats) && runs.flawsCause(ctx, caveats.Warnings) {
			rep.summary.omit(runs.Scenario, &caveats, rep.Known > before.Known)
			return nil
		}
		rep.summary.listed++
	}
	table := caveats.Result
	if len(runs.failed) > 0 {
		table = nil
	}
	fmt.Fprint(out, findingLines, printer.Decision(runs.decision, runs.advice))
	fmt.Fprint(out, report.Passed(table, caveats.acceptedWaits), caveats.text())
	caveats.print(out, rep.Runs-before.Runs, rep.Known-before.Known, len(runs.failed), &runs.leaders)
	if notice := seedNotice(&runs.Plan, runs.decision.First); notice != "" {
		fmt.Fprint(out, "  ", notice)
	}
	if clause := exemption(&runs.Plan); clause != "" {
		fmt.Fprintln(out, "  It is "+clause+".")
	}
	ownOptions := len(runs.Scenario.Sets) > 0 && rep.Leader == ""
	if (isFile(name) || ownOptions) && len(runs.failed) == 0 {
		for line := range strings.Lines(report.Assumptions(runs.decision)) {
			fmt.Fprint(out, "  ", line)
		}
	}
	return nil
}

// keepResultOf takes what the output shows of a run that has not failed.
func (c *verifyCaveats) keepResultOf(x *assess.Run) {
	if x.Seed == nil {
		c.Result = x.Diagnosis.Table()
	}
	if len(c.acceptedWaits) == 0 {
		c.acceptedWaits = x.Result.Accepted
	}
}

// print prints the counts of one scenario's runs, and what they did not judge.
func (c *verifyCaveats) print(out io.Writer, runs, known, failed int, leaders *explain.LeaderTally) {
	counts := spell.Several(runs, "run", "runs")
	if known > 0 {
		counts += fmt.Sprintf(", %d with a known flaw", known)
	}
	fmt.Fprintf(out, "%-18s %s, %d failed\n", c.Scenario, counts, failed)
	if leaders.Runs > 0 {
		fmt.Fprintln(out, "  Not counted against the leader:", strings.Join(slices.Sorted(maps.Keys(leaders.Properties)), ", "))
	}
	for _, line := range (&diagnose.Caveats{Excused: c.Excused, OutOfScope: c.OutOfScope, ReachedBound: c.ReachedBound}).PropertyLines() {
		fmt.Fprintln(out, " ", line)
	}
}

// count adds the runs of a scenario. It returns a line for each known finding that has not been named yet.
func (rep *verified) count(d *assess.Decision) (findingLines string) {
	t := &rep.tally
	t.Add(d)
	rep.Runs, rep.Known, rep.Unconfirmed, rep.Undecided, rep.Findings = t.Runs, t.Known, t.Unconfirmed, t.Undecided, t.Findings
	unnamed := slices.DeleteFunc(d.Tally().Findings, func(f explain.Finding) bool { return slices.Contains(rep.named, f) })
	rep.named = append(rep.named, unnamed...)
	return knownLines(unnamed)
}
