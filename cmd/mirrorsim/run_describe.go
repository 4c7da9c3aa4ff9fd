package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"mirrorsim/checkers/property"
	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/report/webpage"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/verdict"
)

// judgedSource is a source with its runs, and what the command has to say about them.
type judgedSource struct {
	*source
	progress *statusLine
	decision *assess.Decision // nil until runs are made

	played     *diagnose.Diagnosis // the described run, with the observers that the flags ask for
	replay     *runner.Replay      // how it compares with its recording; zero without one
	head       string              // what is left to print of its heading
	printer    report.Printer
	advice     *explain.Verdict                  // nil unless its report begins with its problems
	findings   map[*assess.Run][]explain.Finding // behind the violations that the advice does not cover
	inspection *report.Inspection                // nil without --trace and --at
	recorder   *webpage.Recorder                 // nil without --report
	offers     offers
}

func newJudgedSource(x *source, diag io.Writer) *judgedSource {
	return &judgedSource{source: x, progress: newStatusLine(diag, x.name), printer: report.Printer{File: x.name, Design: x.design}}
}

// policy returns how the described run is diagnosed.
func (j *judgedSource) policy() diagnose.Policy {
	p := j.Policy
	if j.decision != nil {
		p.Withdrawn = j.decision.Withdrawn(j.Run)
	}
	return p
}

// playFunc makes the described run with the given options.
type playFunc func(runner.Options) (*runner.Replay, error)

// describe makes the described run unless it has all that the flags need, writes its files, and prints the result.
func (f *runFlags) describe(ctx context.Context, j *judgedSource, out, diag io.Writer, play playFunc) error {
	if err := f.play(ctx, j, out, diag, play); err != nil {
		return err
	}
	r := j.played
	if j.decision == nil {
		if err := j.plan.Finish(ctx, j.Run, r); errors.Is(err, context.Canceled) {
			return f.stoppedJudging(j.source, r, out, diag)
		} else if err != nil {
			return err
		}
		j.IsOther = f.what.foreign() || j.replay.Differs != nil
		j.decision = j.plan.Judge(j.Run)
	}
	if j.decision.Rule == verdict.OtherRun && f.what.foreign() {
		fmt.Fprintln(diag, "mirrorsim: inconclusive: this pass says nothing about the run that was reported")
	}
	if j.decision.Status != verdict.Passed {
		hasProse := !*f.json || f.reportTo != ""
		if j.hasProblems() && hasProse {
			j.advice = cmp.Or(j.diagnose(ctx, diag), &explain.Verdict{})
		}
		if hasProse {
			j.nameFindings(ctx)
		}
		j.offers = tryEdits(ctx, j.progress, j.decision)
		if r.Events <= maxHintEvents {
			j.decision.AddHints(ctx)
		}
	}
	if err := f.writeReport(ctx, j, diag); err != nil {
		return err
	}
	if err := f.printRun(out, diag, j); err != nil {
		return err
	}
	return exitWith(j.decision.Status.ExitStatus())
}

// play sets j.played.
func (f *runFlags) play(ctx context.Context, j *judgedSource, out, diag io.Writer, play playFunc) error {
	o, policy := j.Options, j.policy()
	j.printer.Quiet, j.printer.Brief, j.printer.Verbose = f.quiet, f.view.Trace, f.verbose
	j.head, j.replay = f.head(out, j, &o), &runner.Replay{}
	if j.decision != nil && !f.needsListeners(j) {
		j.played, j.printer.Brief = j.Diagnosis.Without(policy.Withdrawn), true
		if f.reportTo == "" {
			return nil
		}
	}
	if f.reportTo != "" {
		j.recorder = webpage.Attach(&o)
	}
	putHistory, dropHistory, err := f.takeDown(j.Command, &o)
	if err != nil {
		return err
	}
	defer dropHistory()
	if f.view.Idle = f.verbose; f.inspects() {
		if j.inspection, err = f.view.Attach(&o); err != nil {
			return err
		}
	} else if f.verbose || !j.testsItsSteps() { // otherwise its problems may take the place of its heading
		fmt.Fprint(out, j.head) // before the events that --verbose prints as they happen
		j.head = ""
	}
	if f.verbose && isTerminal(out) { // the events show the progress
		j.progress.columns = 0
	}
	o.Stop, o.Progress = func() bool { return ctx.Err() != nil }, j.progress.update
	observer := policy.Observer()
	j.replay, err = play(o.With(observer))
	j.progress.erase()
	if err != nil {
		return err
	}
	switch j.played = observer.Diagnose(j.replay.Result); {
	case j.played.Stopped:
		j.progress.tellInterruption()
		return f.stopped(j.source, j.played, out, diag)
	case j.inspection != nil:
		if err := j.inspection.Finish(j.played.Result); err != nil {
			return err
		}
	}
	return putHistory()
}

// needsListeners reports whether the output needs more of the described run than its result. Key events explain a violation or a refusal,
// and show the faults that were injected.
func (f *runFlags) needsListeners(j *judgedSource) bool {
	needsEvents := !j.testsItsSteps() || j.isInjected() || runner.AnyIs(j.Result.Verdicts, property.Violated) || len(j.Result.Refused) > 0
	return needsEvents && !*f.json || f.verbose || f.inspects() || f.historyTo != "" || f.recordTo != ""
}

// tellFailureSoFar names the first failure among the runs that had finished at an interruption.
func (j *judgedSource) tellFailureSoFar(diag io.Writer) {
	if failures := j.decision.Failures; len(failures) > 0 {
		fmt.Fprintf(diag, "mirrorsim: a run had already failed: %s\nReproduce: %s\n", failures[0].First.Problem, failures[0].First.Command)
	}
}

// stoppedJudging tells of a failed run whose findings were still being looked for at the interruption. It may yet have passed.
func (f *runFlags) stoppedJudging(x *source, r *diagnose.Diagnosis, out, diag io.Writer) error {
	if *f.json {
		stopped := *r
		stopped.Result = new(*r.Result)
		stopped.Stopped = true
		printJSON(out, x.report(&stopped))
	}
	fmt.Fprintln(diag, "mirrorsim: interrupted while looking for the known findings of a failed run; there is no verdict")
	return status(exitUnknown)
}
