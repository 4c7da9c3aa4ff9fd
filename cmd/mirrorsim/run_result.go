package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/verdict"
	"mirrorsim/scenarios/wording"
)

// runJSON is the JSON of run. Its verdict covers all runs, and the rest of report.Run is about the described one.
type runJSON struct {
	*report.Run
	*knownRun

	Runbook    bool         `json:"runbook"`            // it was judged as one
	Runs       int          `json:"runs"`               // that were made, including those under wrong lines
	FailedRuns int          `json:"failed_runs"`        // those that failed
	Problems   []runFailure `json:"problems,omitempty"` // one for each way in which they failed
	offers

	Assumed    []assess.Assumption `json:"assumed,omitempty"` // by a runbook's pass
	Inspection *report.Inspection  `json:"inspection,omitempty"`
}

// runFailure is one way in which runs have failed.
type runFailure struct {
	Problem   string `json:"problem"` // of the first such run
	Wrong     string `json:"wrong,omitempty"`
	Runs      int    `json:"runs"`
	Reproduce string `json:"reproduce"`
}

// knownRun is what --allow-known adds to the JSON of a run. The keys mean the same as those of verify.
type knownRun struct {
	AllowKnown  bool              `json:"allow_known"`
	Known       int               `json:"known"`              // the runs that failed only by published findings
	Unconfirmed int               `json:"unconfirmed"`        // those that need the fix of one without showing its mechanism
	Findings    []explain.Finding `json:"findings,omitempty"` // of all runs
	New         string            `json:"new,omitempty"`      // why the failure of the described run is not known
}

// verdictWord returns the verdict on all runs, in text and in JSON.
func (j *judgedSource) verdictWord(tally *assess.Tally) string {
	if j.decision.Runs == 1 && !tally.AllowKnown && j.played.Status() == property.NotPromised {
		return j.played.Verdict()
	}
	return tally.Word()
}

// reproduce returns the command that repeats the described run with its exit status.
func (j *judgedSource) reproduce() string {
	command := j.Command
	if j.decision.Status == verdict.Inconclusive && j.plan.Strict {
		command += " --strict"
	}
	if j.decision.Status != verdict.Failed && j.plan.AllowKnown {
		command += " --allow-known"
	}
	return command
}

// printRun prints the result as JSON or text.
func (f *runFlags) printRun(out, diag io.Writer, j *judgedSource) error {
	r := j.played
	pictures, err := f.pictures(j.source, r.Result)
	if err != nil {
		return err
	}
	if j.printer.Pictures = pictures; *f.json {
		f.warn(diag, diag, j)
		printJSON(out, f.jsonOf(j))
		return nil
	}
	f.printText(out, diag, j)
	return nil
}

func (f *runFlags) jsonOf(j *judgedSource) runJSON {
	tally := j.decision.Tally()
	rep := runJSON{Run: j.report(j.played), Runbook: j.isRunbook(), Runs: tally.Runs, FailedRuns: tally.Failed,
		offers: j.offers, Assumed: j.decision.Assumptions(), Inspection: j.inspection}
	rep.Verdict, rep.Pictures, rep.Reproduce = j.verdictWord(tally), j.printer.Pictures, j.reproduce()
	for _, same := range j.decision.Failures {
		rep.Problems = append(rep.Problems, runFailure{same.First.Problem, wrongLineOf(same.First), same.Runs, same.First.Command})
	}
	if f.replayFrom != "" {
		rep.Replay = &report.Replay{Same: j.replay.Differs == nil, Removed: j.replay.Removed, Unused: j.replay.Unused}
		if j.replay.Differs != nil {
			rep.Replay.Differs = j.replay.Differs.String()
		}
	}
	if tally.AllowKnown {
		rep.knownRun = &knownRun{AllowKnown: true, Known: tally.Known, Unconfirmed: tally.Unconfirmed, Findings: tally.Findings}
		if j.Causes != nil && j.Causes.New != nil {
			rep.New = j.Causes.Why
		}
	}
	return rep
}

// printText prints the described run, what the other runs add, the commands to try next, and the verdict.
func (f *runFlags) printText(out, diag io.Writer, j *judgedSource) {
	r := j.played
	terse := j.testsItsSteps() && !j.isInjected() && !f.verbose && !f.inspects()
	leadsWithProblems := terse && j.advice != nil
	leadsWithWarnings := terse && !r.Violated() && !r.Harmed() && len(j.decision.Warnings) > 0
	if leadsWithWarnings || terse && (len(r.Failures) > 0 || j.isRunbook() && !r.Violated()) { // events explain a violation, not a mistake
		j.printer.Brief = true
	}
	var preface string
	if !leadsWithProblems && !leadsWithWarnings {
		fmt.Fprint(out, j.head)
		if !f.quiet {
			preface = "\n"
		}
	}
	if f.replayFrom != "" {
		preface = replayText(j.replay) + preface
	}
	if j.inspection != nil {
		fmt.Fprint(out, j.inspection.Text())
	}
	otherRuns, remedy := j.printer.OtherRuns, j.offers.Remedy
	if remedy != nil && remedy.Passes {
		otherRuns = j.printer.RemediedRuns
	}
	next := otherRuns(j.decision, j.Run, j.findings) + j.offers.text() + f.nextSteps(j, leadsWithProblems && j.printer.Brief)
	j.printer.MaxLines -= strings.Count(preface+next, "\n")
	if j.printer.Sequel = next; remedy != nil && !remedy.Passes { // each of several mistakes keeps its reason
		j.printer.Sequel = remedy.String()
	}
	body, harm, counts := j.printer.Parts(r, j.advice)
	fmt.Fprint(out, preface)
	f.warn(out, diag, j)
	fmt.Fprint(out, body, next)
	if f.seedOnly && j.IsSeeded() {
		fmt.Fprintf(diag, "mirrorsim: note: this is %s, the default scenario, on the schedule of seed %d. "+
			"To repeat a sweep's seed, add that sweep's --faults LEVEL.\n", j.name, *j.Seed)
	}
	fmt.Fprintln(out, f.ending(j, harm, counts))
}

// warn prints the warnings, unless the described run has failed. Those of a runbook decide its verdict, so they are part of its report.
func (f *runFlags) warn(out, diag io.Writer, j *judgedSource) {
	r := j.played
	failed := j.plan.Fails(j.Run) || r.Violated() && !j.isRunbook()
	if failed || !j.isRunbook() {
		out = diag
	}
	isOneOfItsSeeds := j.Seed != nil && f.what.seed == ""
	if !isOneOfItsSeeds && (j.replay.Differs == nil || f.verbose) { // after a difference, most of the schedule is unused
		j.warnUnusedChoices(out, r.Result)
	}
	if !failed {
		isTold := func(w warnings.Warning) bool { return w.Kind == warnings.ChoiceUnused }
		fmt.Fprint(out, j.printer.Warnings(slices.DeleteFunc(slices.Clone(j.decision.Caveats.Warnings), isTold)))
	}
}

// nextSteps returns what qualifies a pass, and the commands to try next. isMistake says that the report is about the scenario's steps.
func (f *runFlags) nextSteps(j *judgedSource, isMistake bool) (text string) {
	r := j.played
	switch {
	case j.decision.Status == verdict.Failed || r.Violated() || j.decision.Status == verdict.Inconclusive && j.isRunbook():
		text = "Reproduce: " + j.reproduce() + "\n"
	case j.decision.Status == verdict.Passed && j.isRunbook() && f.quiet:
		text = report.Assumptions(j.decision)
	case !f.quiet && j.decision.Status == verdict.Passed:
		text = report.Assumptions(j.decision)
		if f.replayFrom == "" {
			text += j.findingHint()
		}
		if j.made && f.what.reported == "" {
			text += "This is simulation version " + runner.SimulationVersion() + ". In another one, the seed is a different run.\n"
		}
	}
	switch {
	case f.quiet || f.verbose || f.reportTo != "" || f.inspects():
		return text
	case isMistake:
		return text + "Add --verbose for all problems, or --report run.html for a timeline.\n"
	case r.Violated():
		return text + "Add --at violation for the state of every node, --trace for the messages, or --report run.html for both.\n"
	}
	return text + "Add --report run.html for an interactive timeline, or --verbose for every event and property.\n"
}

// ending returns the counts of the described run, and the verdict on the last line. A runbook has its counts only with --verbose.
func (f *runFlags) ending(j *judgedSource, harm, counts string) string {
	tally := j.decision.Tally()
	findings, word := knownLines(tally.Findings), j.verdictWord(tally)
	text := word + ": " + counts
	omitsCounts := j.isRunbook() && !f.verbose && word == tally.Word() // the verdict on all runs never says "not promised"
	if omitsCounts {
		counts = harm
	}
	if tally.AllowKnown && j.plan.Fails(j.Run) {
		findings += report.WhyNew(j.Run, j.testsItsSteps())
	}
	if j.decision.Runs > 1 || tally.AllowKnown || omitsCounts {
		text = seedNotice(&j.plan, j.decision.First) + findings + report.Verdict(j.decision)
		if counts != "" {
			text = wording.Capitalized(j.schedule()) + ": " + counts + "\n" + text
		}
	}
	if clause := exemption(&j.plan); clause != "" && f.replayFrom == "" {
		text += "; " + clause
	}
	return text
}

// wrongLineOf returns the wrong line under which x ran, or "".
func wrongLineOf(x *assess.Run) string {
	if x.Wrong == nil {
		return ""
	}
	return x.Wrong.Wrong
}

// knownLines names the findings for which violations are accepted.
func knownLines(findings []explain.Finding) (text string) {
	for _, f := range findings {
		text += report.Known(f) + "\n"
	}
	return text
}
