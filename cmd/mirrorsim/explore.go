package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"mirrorsim/checkers/spell"
	"mirrorsim/cmd/mirrorsim/progress"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/explore"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// exploreFlags are the flags of explore.
type exploreFlags struct {
	design  designFlags
	o       explore.ExploreOptions
	quantum string
	out     string
	verbose bool
	json    *bool
}

func exploreCommand(asJSON *bool) *cobra.Command {
	f := &exploreFlags{json: asJSON}
	c := &cobra.Command{
		Use:   "explore SCENARIO",
		Short: "Try every schedule of a scenario, up to a few reorderings and crashes",
		Long: `Search every run of SCENARIO (a built-in name or a file) with at most --departures reorderings and --crashes
broker crashes. A reordering handles another message or timer ahead of the one that is due. A broker may crash
before any input and at any failpoint, and may restart at any later moment or never.

Only steps --from to --to are varied. Steps count from 1, and a repeat block is one step. Messages take no time
and are never lost or duplicated. A wait that times out is not a violation, since a broker may stay down: add
or-go-on to it, or end the scenario with live. If no run finishes the steps, the result is unknown.
docs/search.md lists what the search covers and gives up.

Each violated property is reported with its shortest run. Ctrl-C reports the results so far.

Exit status: 0 complete and passed, 1 failed, 2 bad input, 3 internal error, 4 incomplete or no run finishes.`,
		Example: "  mirrorsim explore scenarios/explore/stop-and-failback.scn --from 5 --departures 0 --crashes 1\n" +
			"  mirrorsim explore F1 --departures 1 --protocol start-stop --set marker=none -o found.scn",
		Args: arguments(1, 1),
		RunE: func(c *cobra.Command, args []string) error {
			return interruptible(c, func(ctx context.Context, out, diag io.Writer) error { return f.run(ctx, args[0], out, diag) })
		},
	}
	f.design.add(c, ofScenario)
	flags := c.Flags()
	flags.BoolVar(&f.o.AllOrders, "all-orders", false, "turn off partial-order reduction")
	flags.BoolVarP(&f.verbose, "verbose", "v", false, "print a scenario for every violation, and the cost of the search")
	flags.IntVar(&f.o.Departures, "departures", 1, "maximum reorderings in one run")
	flags.IntVar(&f.o.Crashes, "crashes", 0, "maximum crashes in one run")
	flags.BoolVar(&f.o.Controllers, "controllers", false, "crash controllers as well as brokers")
	flags.IntVar(&f.o.MaxStates, "max-states", 40_000_000,
		"stop after about this many states, 0 for no limit;\na visited state takes up to 64 bytes, a queued one about 50 KB")
	flags.IntVar(&f.o.From, "from", 1, "first step to vary")
	flags.IntVar(&f.o.To, "to", 0, "last step to vary (default: the scenario's last)")
	flags.StringVar(&f.quantum, "quantum", "",
		"round timers to `TIME`, unless the file sets timer-quantum (default "+explore.DefaultQuantum.String()+")")
	flags.IntVar(&f.o.Jobs, "jobs", 0, "parallel workers (default: one per core)")
	flags.StringVarP(&f.out, "out", "o", "", "write the shortest violation, or else unmet expectation, to `FILE`")
	return c
}

func (f *exploreFlags) run(ctx context.Context, name string, out, diag io.Writer) error {
	if err := f.parse(); err != nil {
		return err
	}
	s, err := explorable(name)
	if err != nil {
		return err
	}
	if isFile(name) {
		f.o.File = name
	}
	if f.o.Design, err = runner.Choose(s, f.design.revision, f.design.sets); err != nil {
		return err
	}
	f.o.Command = f.command(name)
	bar := newBar(diag, progress.Unknown, "explore")
	defer bar.End()
	f.o.Progress = func(p explore.ExploreProgress) {
		bar.Describe(fmt.Sprintf("explore, depth %d, %d states queued", p.Depth, p.Frontier))
		bar.Set(p.States)
	}
	rep, err := explore.Explore(ctx, s, f.o)
	bar.End()
	if err != nil {
		return err
	}
	return f.tell(out, diag, rep)
}

// explorable is load of what can be explored: no recording of a run that was not calm, as none departs from its choices.
func explorable(name string) (*format.Scenario, error) {
	if !isFile(name) {
		return load(name)
	}
	want := []string{"a scenario file without choose lines", "a name from mirrorsim scenarios list"}
	f, err := read(name, strings.Join(want, ", or "), runner.ReadFile)
	if err != nil {
		return nil, err
	}
	if f.Recording != nil && len(f.Scenario.Schedule) > 0 {
		err = &format.InputError{Word: name, Message: name + " has a recorded schedule, but explore starts from the default one", Want: want}
	}
	return f.Scenario, err
}

// parse reads the flags that can be judged without the scenario.
func (f *exploreFlags) parse() error {
	if err := cmp.Or(fromLeast("max-states", f.o.MaxStates, 0), fromLeast("jobs", f.o.Jobs, 0), fromLeast("from", f.o.From, 1)); err != nil {
		return err
	}
	if f.quantum != "" {
		q, err := id.ParseDuration(f.quantum)
		if err != nil || q <= 0 {
			return wrongValue("quantum", f.quantum, "not a positive duration", "a whole number followed by us, ms, s, m, h or d, such as 500ms")
		}
		f.o.Quantum = q
	}
	return nil
}

// command is the command line that repeats the exploration.
func (f *exploreFlags) command(name string) string {
	o := &f.o
	if isFile(name) {
		name = runnable(name)
	}
	text := fmt.Sprintf("mirrorsim explore %s --departures %d --crashes %d --max-states %d --from %d",
		name, o.Departures, o.Crashes, o.MaxStates, o.From)
	if o.To != 0 {
		text += fmt.Sprintf(" --to %d", o.To)
	}
	if o.Controllers {
		text += " --controllers"
	}
	if o.AllOrders {
		text += " --all-orders"
	}
	if f.quantum != "" {
		text += " --quantum " + f.quantum
	}
	return text + " " + o.Design.Flags()
}

func (f *exploreFlags) tell(out, diag io.Writer, r *explore.ExploreReport) error {
	// The file gets the shortest violation of a property, as an expectation may be one of the calm schedule, by which doom does
	// not judge; without one the shortest of all.
	kept := max(0, slices.IndexFunc(r.Violations, func(v explore.ExploreViolation) bool { return v.Property != runner.Expectation }))
	if f.out != "" && len(r.Violations) > 0 {
		r.Violations[kept].Scenario = withChecksum(r.Violations[kept].Scenario)
		if err := replace(f.out, r.Violations[kept].Scenario); err != nil {
			return err
		}
	}
	if *f.json {
		printJSON(out, r)
	} else {
		f.print(out, r, kept)
	}
	if f.out != "" && len(r.Violations) == 0 {
		text := "no violation was found, so nothing was written to " + f.out
		if _, err := os.Stat(f.out); err == nil { // it is left, as it may be that of another run
			text += "; the existing file is unchanged"
		}
		fmt.Fprintf(diag, "mirrorsim: %s\n", text)
	}
	return exitWith(r.ExitStatus())
}

// print prints the violations and the size of the search. Only the one at index kept is shown in full, unless --verbose is set.
func (f *exploreFlags) print(out io.Writer, r *explore.ExploreReport, kept int) {
	fmt.Fprintf(out, "explore %s: %s, steps %d to %d, up to %s\n\n",
		r.Scenario, f.o.Design.Flags(), r.From, r.To, bounds(r.Departures, r.Crashes))
	for i, v := range r.Violations {
		label := fmt.Sprintf("VIOLATED %s (%v)", v.Property, v.Harm)
		if v.Property == runner.Expectation {
			label = "UNMET EXPECTATION"
		}
		fmt.Fprintf(out, "%s with %s (group %s):\n  %s\n", label, bounds(v.Departures, v.Crashes), v.Group, v.Sentence)
		if i != kept && !f.verbose {
			continue
		}
		fmt.Fprintf(out, "Last events:\n%s\n", strings.Join(v.Acts, "\n"))
		if i == kept && f.out != "" {
			fmt.Fprintf(out, "Reproduce: mirrorsim run %s\n\n", runnable(f.out))
		} else {
			fmt.Fprintf(out, "This scenario reproduces it:\n\n%s\n", v.Scenario)
		}
	}
	fmt.Fprintf(out, "Searched %d states and %d transitions to depth %d. End states: %d (%d with an unmet wait or expectation).\n",
		r.States, r.Transitions, r.Depth, r.Ends, r.Unfinished)
	if p := r.Prices; f.verbose {
		fmt.Fprintf(out, "Skipped %d commuting transitions. Largest frontier: %d. Speed: %d states/s with %s.\n",
			r.LeftOut, r.Widest, r.PerSecond, spell.Several(r.Jobs, "job", "jobs"))
		fmt.Fprintf(out, "Median microseconds: fork %.1f, step %.1f, fingerprint %.1f; cloning and hashing the checkers alone %.1f.\n",
			p.Fork, p.Step, p.Fingerprint, p.Monitor)
	}
	if r.NeverFinished != nil {
		fmt.Fprintf(out, "No explored run gets past this step, so nothing after it was checked:\n  %v\n", r.NeverFinished)
	}
	if r.Cut == "work-bound" {
		fmt.Fprintln(out, "A run reached the bound on its work. An exploration skips no idle time, so shorten the longest waits.")
	}
	complete := "complete"
	if !r.Complete {
		complete = "not complete (" + r.Cut + ")"
	}
	if r.TimerLead != "" {
		complete += " within a timer lead of " + r.TimerLead
	}
	if r.NeverFinished != nil {
		complete += ", but no run finishes the steps"
	}
	fmt.Fprintf(out, "%s: %s, %.1f s\n", r.Verdict, complete, r.Seconds)
	if len(r.Violations) > 0 {
		fmt.Fprintf(out, "Repeat the search: %s\n", r.Reproduce)
	}
}

func bounds(reorderings, crashes int) string {
	return spell.Several(reorderings, "reordering", "reorderings") + " and " + spell.Several(crashes, "crash", "crashes")
}
