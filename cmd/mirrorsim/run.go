package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
)

// runFlags are the flags of run.
type runFlags struct {
	what       runSource
	quiet      bool
	verbose    bool
	strict     bool
	allowKnown bool
	print      bool
	recordTo   string
	replayFrom string
	pictureDir string
	historyTo  string
	reportTo   string
	view       report.View
	seedOnly   bool // the command line has a seed, but neither a scenario nor a fault level
	json       *bool
}

const runHelp = `Run one scenario and summarize it. A failure shows the violated property, the logs at that moment, the events
that led to it and the command that reproduces it.

SCENARIO is a file or a name from "mirrorsim scenarios list". The default is F1, a failover and failback.
Messages arrive in order and on time unless --seed picks a random, repeatable schedule. With --seed and --faults
but no SCENARIO, the scenario is generated from the seed, exactly as in a sweep. --inject adds the seed's crashes,
network partitions and other faults to a SCENARIO.

To see inside a run, --trace lists its messages and events, and --at shows every replica, mirror, fault and message in
flight at one moment. Together they show the trace up to that moment. Neither changes the run.
PREPARING and LOG_ALIGNMENT are one state: aligned prints the second name, and a scenario may use either.

With --allow-known, the run is judged as by "scenarios verify": it passes if published findings cause all its violations.

--leader runs another partition leader in place of the built-in one. --set then declares an option that this leader follows.
A file that was stored from such a run needs the same --leader again; a file never starts a program.

` + exitStatusHelp

func runCommand(asJSON *bool) *cobra.Command {
	f := &runFlags{json: asJSON}
	c := &cobra.Command{
		Use:   "run [SCENARIO]",
		Short: "Run one scenario and check every property",
		Long:  runHelp,
		Example: `  mirrorsim run
  mirrorsim run abort-that-failed --protocol aligned --report run.html
  mirrorsim run F4 --protocol start-stop --set marker=none
  mirrorsim run mine.scn --strict --seed 7 --verbose
  mirrorsim run --seed 7 --faults light
  mirrorsim run --seed 3 --faults light --protocol aligned --at violation --trace --from 20s --partition t-0
  mirrorsim run F4 --seed 7 --inject light
  mirrorsim run F4 --leader reference
  mirrorsim run F4 --seed 7 --record f4.rec
  mirrorsim run --replay f4.rec`,
		Args: arguments(0, 1),
		RunE: func(c *cobra.Command, args []string) error {
			f.what.name = "F1"
			if len(args) == 1 {
				f.what.name = args[0]
			}
			f.what.generated = len(args) == 0 && c.Flags().Changed("faults")
			f.seedOnly = len(args) == 0 && !f.what.generated && f.what.seed != ""
			if err := cmp.Or(f.fit(c, args), creatable("report", f.reportTo)); err != nil {
				return err
			}
			if f.replayFrom != "" {
				return interruptible(c, f.replay)
			}
			return interruptible(c, f.run)
		},
	}
	f.what.add(c, faultsGenerated)
	f.what.design.addLeader(c)
	addStrict(c, &f.strict)
	addAllowKnown(c, &f.allowKnown)
	c.Flags().BoolVar(&f.quiet, "quiet", false, "print only failures, losses and the verdict")
	c.Flags().BoolVarP(&f.verbose, "verbose", "v", false,
		"print every event and lost record, and name every property, exercised or not (with --quiet, no events);\n"+
			"with --trace or --at, include idle fetches, heartbeats and internal topics")
	c.Flags().BoolVar(&f.view.Trace, "trace", false, "print the messages between the events")
	c.Flags().StringVar(&f.view.At, "at", "", "print the state at a `MOMENT`: a time such as 43.05s, an event number, or violation")
	c.Flags().StringVar(&f.view.From, "from", "", "begin --trace at `TIME`")
	c.Flags().StringVar(&f.view.To, "to", "", "end --trace at `TIME`")
	c.Flags().StringSliceVar(&f.view.Partitions, "partition", nil,
		"limit --trace and --at to a `LIST` of partitions or topics, such as t-0 or B/t-0")
	c.Flags().StringSliceVar(&f.view.Nodes, "node", nil, "limit --trace and --at to a `LIST` of nodes or clusters")
	c.Flags().BoolVar(&f.print, "print", false, "print the scenario; with --seed and --protocol, a file that repeats that run")
	c.Flags().StringVar(&f.historyTo, "history", "", "write every event to `FILE` as JSON lines, for mirrorsim check")
	c.Flags().StringVar(&f.reportTo, "report", "", "write an interactive HTML page of the run to `FILE`")
	c.Flags().StringVar(&f.recordTo, "record", "", "write the scenario and its exact schedule to `FILE`, for --replay")
	c.Flags().StringVar(&f.replayFrom, "replay", "", "run the recording in `FILE` and compare the events with it")
	c.Flags().StringVar(&f.pictureDir, "pictures", "", "write diagrams of linearizability violations to `DIR`\n"+
		"(default: a temporary directory, or none with --json)")
	return c
}

func addStrict(c *cobra.Command, strict *bool) {
	c.Flags().BoolVar(strict, "strict", false, "exit 4 on a warning, such as a fault that never fired or a refused request")
}

// addAllowKnown adds --allow-known to a command that has --strict.
func addAllowKnown(c *cobra.Command, allow *bool) {
	c.Flags().BoolVar(allow, "allow-known", false, allowKnownUsage)
	c.Flags().Lookup("strict").Usage += ";\nwith --allow-known, also if a run is unconfirmed: " +
		"it needs a finding's fix without showing its mechanism"
}

// fit refuses what does nothing in a run that is only printed, or in one that repeats a recording.
func (f *runFlags) fit(c *cobra.Command, args []string) error {
	for _, name := range []string{"from", "to", "partition", "node"} {
		if c.Flags().Changed(name) && !f.view.Trace && (f.view.At == "" || name == "from" || name == "to") {
			return together(name, "there is no view to limit", "with --trace", "with --at, for --partition and --node")
		}
	}
	shapesRun := f.what.generated || f.what.inject != "" || f.what.design.revision != "" || f.what.design.leader != nil
	switch {
	case f.print && f.what.seed != "" && shapesRun:
		return only(c, "print", "only the scenario is printed", "seed", "faults", "inject", "simulation", "protocol", "set", "leader", "json")
	case f.strict && f.what.generated:
		return together("strict", "generated faults and requests often have no effect", "with a SCENARIO")
	case f.print:
		return only(c, "print", "the scenario is not run", "json")
	case f.replayFrom != "" && len(args) > 0:
		return &format.InputError{
			Word:    args[0],
			Message: args[0] + ": --replay takes the scenario from the recording",
			Want:    []string{"no SCENARIO"},
		}
	case f.replayFrom != "":
		err := only(c, "replay", "the recording fixes the scenario and the schedule",
			"protocol", "set", "leader", "history", "report", "pictures", "quiet", "verbose", "strict", "json",
			"trace", "at", "from", "to", "partition", "node")
		return cmp.Or(err, directory("pictures", f.pictureDir))
	}
	return directory("pictures", f.pictureDir)
}

func (f *runFlags) run(ctx context.Context, out, diag io.Writer) error {
	x, err := f.what.load()
	if err != nil {
		return err
	}
	if f.seedOnly { // the note follows the verdict, which it qualifies
		defer fmt.Fprintf(diag, "mirrorsim: note: this is %s, the default scenario, on the schedule of seed %d. "+
			"To repeat a sweep's seed, add that sweep's --faults LEVEL.\n", x.name, *x.seed)
	}
	x.options.Stop = func() bool { return ctx.Err() != nil }
	if f.print {
		return f.printScenario(out, diag, x)
	}
	if err := creatable("record", f.recordTo); err != nil {
		return err
	}
	x.options.Strict = f.strict && !f.allowKnown // judgeKnown applies --strict as verify does
	r, err := f.execute(ctx, x, out, diag, func() (*runner.Replay, error) {
		r, err := f.make(x)
		return &runner.Replay{Result: r}, err
	})
	if err != nil {
		return err
	}
	x.warnUnusedChoices(diag, r.Result)
	x.hintPhase(ctx, diag, r.Result)
	code := r.Result.ExitStatus()
	if x.known != nil {
		code = x.known.code
	}
	if code != 0 {
		return status(code)
	}
	if f.what.foreign() {
		fmt.Fprintln(diag, "mirrorsim: inconclusive: this pass says nothing about the run that was reported")
		return status(exitUnknown)
	}
	return nil
}

// execute calls run with the narrators that the flags ask for, then writes the files and prints the result.
func (f *runFlags) execute(
	ctx context.Context,
	x *source,
	out, diag io.Writer,
	run func() (*runner.Replay, error),
) (*runner.Replay, error) {
	putHistory, dropHistory, err := f.takeDown(x)
	if err != nil {
		return nil, err
	}
	defer dropHistory()
	x.options.Stop = func() bool { return ctx.Err() != nil }
	var inspection *report.Inspection
	head := f.head(out, x)
	if f.view.Idle = f.verbose; f.inspects() {
		if inspection, err = f.view.Attach(&x.options); err != nil {
			return nil, err
		}
	} else if f.verbose || !x.isRunbook() { // a runbook's problems take the place of its heading
		fmt.Fprint(out, head) // before the events that --verbose prints as they happen
		head = ""
	}
	progress := newStatusLine(diag, x.name)
	if f.verbose && isTerminal(out) { // the events show the progress
		progress.columns = 0
	}
	x.options.Progress = progress.update
	played, err := run()
	x.options.Progress = nil
	progress.erase()
	switch {
	case err != nil:
		return nil, err
	case played.Result.Stopped:
		progress.tellInterruption()
		return nil, f.stopped(x, played.Result, out, diag)
	case inspection != nil:
		err = inspection.Finish(played.Result)
	}
	if err == nil {
		err = putHistory()
	}
	if err == nil {
		err = f.writeReport(ctx, x, played.Result, diag)
	}
	if err == nil && f.allowKnown {
		if x.known, err = f.judgeKnown(ctx, x, played.Result); errors.Is(err, context.Canceled) {
			return nil, f.stoppedJudging(x, played.Result, out, diag)
		}
	}
	if err != nil {
		return played, err
	}
	if r := played.Result; x.hasProblems(r) && !*f.json {
		x.summary.Problems = explain.Problems(x.name, x.design, r, x.diagnose(ctx, diag, r), f.verbose)
	}
	if f.leadsWithWarnings(x, played.Result) {
		x.warn(diag, played.Result, f.verbose)
		x.summary.Brief = true
		return played, f.printRun(out, x, played, inspection)
	}
	if !f.isCompact(x) {
		fmt.Fprint(out, head)
	}
	if err = f.printRun(out, x, played, inspection); err == nil {
		x.warn(diag, played.Result, f.verbose)
	}
	return played, err
}

// isCompact reports whether a finished run is reported as a failing runbook: its problems first, and little else.
// Injected faults are not in the file, so such a run keeps the events that show them.
func (f *runFlags) isCompact(x *source) bool {
	return x.isRunbook() && !x.injected && x.summary.Problems != "" && !f.verbose && !f.inspects()
}

// leadsWithWarnings reports whether warnings alone keep a runbook from passing. They then take the place of its heading and key events.
func (f *runFlags) leadsWithWarnings(x *source, r *runner.Result) bool {
	failsByWarnings := r.Strict && len(r.Warnings) > 0 && !r.Violated()
	return failsByWarnings && x.isRunbook() && !x.injected && !f.verbose && !f.inspects()
}

func (f *runFlags) inspects() bool { return f.view.Trace || f.view.At != "" }

// printScenario implements --print. A seed's schedule depends on the protocol, so it is printed only if one is given.
func (f *runFlags) printScenario(out, diag io.Writer, x *source) error {
	s := x.scenario
	if f.what.design.revision != "" || len(f.what.design.sets) > 0 || f.what.design.leader != nil {
		r, err := runner.Run(s, x.options)
		if err != nil {
			return err
		}
		if r.Stopped {
			fmt.Fprintln(diag, "mirrorsim: interrupted before the schedule was known; nothing is printed")
			return status(exitUnknown)
		}
		s = runner.Baked(s, x.design, r)
	} else if x.seed != nil && !*f.json {
		fmt.Fprintln(diag, "mirrorsim: this file lacks the seed's delays and losses; add --protocol for one that repeats the run")
	}
	text := string(s.AppendText(nil))
	if *f.json {
		printJSON(out, listing{Schema: "mirrorsim.scenarios/1", Scenarios: []listed{{Name: s.Name, Story: s.Story, Text: text}}})
		return nil
	}
	_, err := io.WriteString(out, text)
	return err
}

// stopped tells of a run that was interrupted: it is not judged, and no file of it is whole.
func (f *runFlags) stopped(x *source, r *runner.Result, out, diag io.Writer) error {
	if *f.json {
		printJSON(out, x.report(r))
	}
	fmt.Fprintln(diag, "mirrorsim: there is no verdict")
	for _, file := range []string{f.recordTo, f.historyTo, f.reportTo} {
		if file != "" {
			fmt.Fprintf(diag, "mirrorsim: %s is not written\n", file)
		}
	}
	return status(exitUnknown)
}

// make runs x, and records it when that is asked for.
func (f *runFlags) make(x *source) (*runner.Result, error) {
	if f.recordTo != "" {
		return f.record(x)
	}
	return runner.Run(x.scenario, x.options)
}
