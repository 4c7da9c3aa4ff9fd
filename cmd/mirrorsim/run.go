package main

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
)

// runFlags are the flags of run.
type runFlags struct {
	what       runSource
	quiet      bool
	verbose    bool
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

const runHelp = `Run scenarios and give a verdict, which is the last line of the output.

SCENARIO is a file or a name from "mirrorsim scenarios list". The default is F1, a failover and failback, under aligned.

A file without an "origin" line is a runbook. It passes only if its steps ran as written, with no harm that it does not accept.
It runs on the default schedule, in which messages arrive in order and on time, in a slow run, in which mirrors and consumers lag
before a planned stop, and under 20 seeds, which are random but repeatable schedules. The report and the output files
describe the first run with the worst result. Of a runbook that passes, that is the run which loses the most records.
A built-in, generated or minimized scenario runs once, and fails only by a violated property or by its own lines.
So does an unchanged file of the regression corpus.
Several scenarios are reported as with --quiet, and the last line has the worst verdict.

With --seed and --faults but no SCENARIO, the scenario is generated from the seed, exactly as in a sweep. --inject adds
each seed's crashes, network partitions and other faults to a SCENARIO.

To see inside a run, --trace lists its messages and events, and --at shows every replica, mirror, fault and message in
flight at one moment. Together they show the trace up to that moment. Neither changes the run.
PREPARING and LOG_ALIGNMENT are one state: aligned prints the second name, and a scenario may use either.

--allow-known accepts the violations that published findings cause. It never accepts a runbook's harm or a false line.

--leader runs another partition leader in place of the built-in one. --set then declares an option that this leader follows.
A file that was stored from such a run needs the same --leader again; a file never starts a program.

` + exitStatusHelp

func runCommand(asJSON *bool) *cobra.Command {
	f := &runFlags{json: asJSON}
	c := &cobra.Command{
		Use:   "run [SCENARIO...]",
		Short: "Run scenarios, and check every property and all harm",
		Long:  runHelp,
		Example: `  mirrorsim run
  mirrorsim run mine.scn
  mirrorsim run mine.scn --seed 7 --verbose
  mirrorsim run abort-that-failed --protocol aligned --report run.html
  mirrorsim run F4 --protocol start-stop --set marker=none
  mirrorsim run --seed 7 --faults light --protocol hardened
  mirrorsim run --seed 3 --faults light --at violation --trace --from 20s --partition t-0
  mirrorsim run F4 --seed 7 --inject light
  mirrorsim run F4 --leader reference
  mirrorsim run F4 --seed 7 --record f4.rec
  mirrorsim run --replay f4.rec`,
		Args: arguments(0, -1),
		RunE: func(c *cobra.Command, args []string) error {
			if f.what.name = "F1"; len(args) > 0 {
				f.what.name = args[0]
			}
			f.what.generated = len(args) == 0 && c.Flags().Changed("faults")
			f.what.example = len(args) == 0 && !f.what.generated
			f.seedOnly = f.what.example && f.what.seed != ""
			switch err := f.fit(c, args); {
			case err != nil:
				return err
			case f.replayFrom != "":
				return interruptible(c, f.replay)
			case len(args) > 1:
				return interruptible(c, func(ctx context.Context, out, diag io.Writer) error { return f.runSeveral(ctx, args, out, diag) })
			}
			return interruptible(c, f.run)
		},
	}
	f.what.add(c)
	f.what.design.addLeader(c)
	f.what.policy.add(c)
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

// fit refuses what does nothing in a run that is only printed, or in one that repeats a recording.
func (f *runFlags) fit(c *cobra.Command, args []string) error {
	for _, name := range []string{"from", "to", "partition", "node"} {
		if c.Flags().Changed(name) && !f.view.Trace && (f.view.At == "" || name == "from" || name == "to") {
			return together(name, "there is no view to limit", "with --trace", "with --at, for --partition and --node")
		}
	}
	shapesRun := f.what.generated || f.what.inject != "" || f.what.design.revision != "" || f.what.design.leader != nil
	for _, name := range []string{"print", "record", "history", "report", "trace", "at"} {
		if c.Flags().Changed(name) && len(args) > 1 {
			return together(name, "describes one scenario", "with one SCENARIO")
		}
	}
	switch {
	case f.print && f.what.seed != "" && shapesRun:
		return only(c, "print", "only the scenario is printed", "seed", "faults", "inject", "simulation", "protocol", "set", "leader", "json")
	case f.what.policy.strict && f.what.generated:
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
	if f.print {
		return f.printScenario(ctx, out, diag, x)
	}
	return f.judge(ctx, x, out, diag)
}

// judge makes the runs of x, and describes the worst one.
func (f *runFlags) judge(ctx context.Context, x *source, out, diag io.Writer) (err error) {
	defer setGCPercent(scenarioGCPercent)()
	j := newJudgedSource(x, diag)
	wrongLines := isFile(x.name) && x.Seed == nil && len(x.written.Wrong) > 0
	if x.hasSeeds() || wrongLines { // otherwise describe makes the only run
		j.decision = j.plan.Judge()
		if err = runPlan(ctx, j.progress, x.plan, wrongLines, j.decision.Add); ctx.Err() != nil {
			j.tellFailureSoFar(diag)
			return f.stopped(x, &diagnose.Diagnosis{Result: &runner.Result{Stopped: true}}, out, diag)
		} else if err != nil {
			return err
		}
		j.Run = j.decision.Described()
	}
	return f.describe(ctx, j, out, diag, func(o runner.Options) (*runner.Replay, error) {
		r, err := f.make(x, o)
		return &runner.Replay{Result: r}, err
	})
}

func (f *runFlags) inspects() bool { return f.view.Trace || f.view.At != "" }

// printScenario implements --print. A seed's schedule depends on the protocol, so it is printed only if one is given.
func (f *runFlags) printScenario(ctx context.Context, out, diag io.Writer, x *source) error {
	s := new(*x.written)
	if x.isInjected() {
		s = new(*x.Steps)
	}
	if f.what.design.revision != "" || len(f.what.design.sets) > 0 || f.what.design.leader != nil {
		x.Options.Stop = func() bool { return ctx.Err() != nil }
		r, err := runner.Run(x.Steps, x.Options)
		if err != nil {
			return err
		}
		if r.Stopped {
			fmt.Fprintln(diag, "mirrorsim: interrupted before the schedule was known; nothing is printed")
			return status(exitUnknown)
		}
		s = runner.Baked(x.Steps, x.design, r)
	} else if x.Seed != nil && !*f.json {
		fmt.Fprintln(diag, "mirrorsim: this file lacks the seed's delays and losses; add --protocol for one that repeats the run")
	}
	s.Revision = x.design.Revision
	text := string(s.AppendText(nil))
	if *f.json {
		printJSON(out, listing{Schema: "mirrorsim.scenarios/1", Scenarios: []listed{{Name: s.Name, Story: s.Story, Text: text}}})
		return nil
	}
	_, err := io.WriteString(out, text)
	return err
}

// stopped tells of a run that was interrupted: it is not judged, and no file of it is whole.
func (f *runFlags) stopped(x *source, r *diagnose.Diagnosis, out, diag io.Writer) error {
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

// make makes the described run of x with the options o, and records it when that is asked for.
func (f *runFlags) make(x *source, o runner.Options) (*runner.Result, error) {
	if f.recordTo != "" {
		return f.record(x, o)
	}
	return runner.Run(x.Steps, o)
}
