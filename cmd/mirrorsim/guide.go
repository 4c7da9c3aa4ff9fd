package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"mirrorsim/checkers/ledger"
	"mirrorsim/scenarios/guide"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
)

// guideFlags are the flags of guide.
type guideFlags struct {
	design  designFlags
	start   string
	count   int
	level   string
	dir     string
	compare int
	json    *bool
}

func guideCommand(asJSON *bool) *cobra.Command {
	f := &guideFlags{json: asJSON}
	c := &cobra.Command{
		Use:    "guide",
		Hidden: true,
		Short:  "Experimental: extend generated runs from rarely seen states",
		Long: `guide is experimental: it has not found failures faster than sweep. Prefer sweep.

It runs generated scenarios and keeps snapshots of runs that reach a rare state. About half of its runs continue
a snapshot with a new schedule, and sometimes an extra fault. The others start from new seeds. --compare measures
guided against unguided search at equal cost and prints a Markdown table.

` + exitStatusHelp + `
With --compare: 0 compared, 4 interrupted.`,
		Example: "  mirrorsim guide --protocol start-stop --count 200 --out .\n  mirrorsim guide --protocol aligned,first --count 300 --compare 5",
		Args:    arguments(0, 0),
		RunE: func(c *cobra.Command, _ []string) error {
			return interruptible(c, f.run)
		},
	}
	f.design.add(c, ofSeeds)
	accumulate(c, "protocol")
	c.Flags().StringVar(&f.start, "seed-start", "0", "the first `SEED`")
	c.Flags().IntVar(&f.count, "count", 500, "number of runs (with --compare, of each unguided search)")
	c.Flags().StringVar(&f.dir, "out", "", "write one PROPERTY-GROUP.scn per failure group to the existing `DIR`")
	c.Flags().IntVar(&f.compare, "compare", 0, "run `N` pairs of guided and unguided searches for each revision")
	addFaults(c, &f.level, "")
	c.Flags().Lookup("faults").DefValue, f.level = "swarm", "swarm"
	return c
}

// parse reads the flags as those of a sweep, which has them too.
func (f *guideFlags) parse() (o sweep.SweepOptions, err error) {
	o, err = (&sweepFlags{design: f.design, start: f.start, count: f.count, level: f.level}).parse()
	if err = cmp.Or(err, retainedCount("compare", f.compare)); err != nil {
		return o, err
	}
	switch {
	case f.compare == 0 && len(o.Designs) > 1:
		return o, wrongValue("protocol", f.design.revision, "guide searches one revision at a time", "one revision", "several with --compare N")
	case f.compare > 0 && f.dir != "":
		return o, together("out", "a comparison writes no files", "--out DIR", "--compare N")
	case f.dir == "":
		return o, nil
	}
	return o, cmp.Or(directory("out", f.dir), checkDirectory("out", f.dir, guideEntryKind))
}

var guideEntry = regexp.MustCompile(`^(.+)-[0-9a-f]{4}\.scn$`)

// guideEntryKind is the [entryKinds] of --out.
func guideEntryKind(name string) (outputKind, bool) {
	return scenarioKind, namesFailure(guideEntry, name)
}

func (f *guideFlags) run(ctx context.Context, out, diag io.Writer) error {
	o, err := f.parse()
	if err != nil {
		return err
	}
	if f.compare > 0 {
		return f.compared(ctx, o, out, diag)
	}
	bar := newBar(diag, o.Count, "guide")
	defer bar.End()
	r, err := guide.Guide(ctx, guide.GuideOptions{Start: o.Start, Count: o.Count, Level: o.Level, Design: o.Designs[0],
		Each: func(*guide.GuidedRun) { bar.Add(1) }})
	bar.End()
	if err != nil {
		return err
	}
	for _, x := range r.Failures {
		if f.dir != "" {
			x.File = filepath.Join(f.dir, x.Property+"-"+x.Group+".scn")
			x.Scenario = withChecksum(x.Scenario)
			if err := scenarioKind.replaceEntry(x.File, x.Scenario); err != nil {
				return err
			}
		}
	}
	if *f.json {
		printJSON(out, r)
	} else {
		printGuide(out, r, o.Designs[0])
	}
	return exitWith(r.ExitStatus())
}

// printGuide prints what failed and how the runs came there, then what the search has done.
func printGuide(out io.Writer, r *guide.GuideReport, d *runner.Design) {
	fmt.Fprintf(out, "guide: %s, faults %s, from seed %d\n\n", d.Flags(), r.Faults, r.SeedStart)
	for _, x := range r.Failures {
		fmt.Fprintf(out, "VIOLATED %s (%v) in %s, group %s, first in run %d:\n  %s\n", x.Property, x.Harm,
			ledger.Several(x.Runs, "run", "runs"), x.Group, x.Run, x.Sentence)
		fmt.Fprintf(out, "  started from seed %d\n", x.Seed)
		for _, b := range x.Branches {
			fmt.Fprintf(out, "  branched at turn %d with schedule seed %d, in state %s\n", b.Turn, b.Seed, b.State)
			for _, fault := range b.Faults {
				fmt.Fprintf(out, "    extra fault: %s\n", fault)
			}
		}
		switch {
		case x.File != "":
			fmt.Fprintf(out, "Reproduce: mirrorsim run %s\n\n", runnable(x.File))
		case len(x.Branches) == 0:
			fmt.Fprintf(out, "Reproduce: mirrorsim run --seed %d --faults %s %s\n\n", x.Seed, r.Faults, d.Flags())
		default:
			fmt.Fprint(out, "Add --out DIR to save a scenario that reproduces it.\n\n")
		}
	}
	if r.StoppedEarly {
		fmt.Fprintf(out, "UNKNOWN: stopped early, after %d of %d runs\n", r.Runs, r.Count)
	}
	fmt.Fprintf(out, "%s: %s, %d from new seeds and %s (%d with an extra fault); %d failed\nCoverage: %s in %s\n", r.Verdict,
		ledger.Several(r.Runs, "run", "runs"), r.Seeds, ledger.Several(r.Extended, "extension", "extensions"), r.Planted, r.Violated,
		ledger.Several(r.States, "abstract state", "abstract states"), ledger.Several(r.Deliveries, "delivery", "deliveries"))
}

// compared compares guided searches with blind ones.
func (f *guideFlags) compared(ctx context.Context, o sweep.SweepOptions, out, diag io.Writer) error {
	bar := newBar(diag, f.compare*len(o.Designs), "compare")
	defer bar.End()
	c, err := guide.MeasureGuidance(ctx, guide.GuidanceOptions{Designs: o.Designs, Level: o.Level, Start: o.Start, Bases: f.compare,
		Runs: o.Count, Each: func() { bar.Add(1) }})
	bar.End()
	if err != nil {
		return err
	}
	if *f.json {
		printJSON(out, c)
	} else {
		f.printCompared(out, c, o.Designs)
	}
	if c.StoppedEarly {
		fmt.Fprintf(diag, "mirrorsim: stopped early, after %d of %s\n", c.Pairs, ledger.Several(f.compare*len(o.Designs), "pair", "pairs"))
		return status(exitUnknown)
	}
	return nil
}

// printCompared prints the table of what was compared, and what it comes to.
func (f *guideFlags) printCompared(out io.Writer, c *guide.Guidance, designs []*runner.Design) {
	var flags []string
	for _, d := range designs {
		flags = append(flags, d.Flags())
	}
	fmt.Fprintf(out, "%s, faults %s: %s each, from seed %d; an unguided search makes %s\n\n", strings.Join(flags, ", "), c.Faults,
		ledger.Several(c.Bases, "pair of searches", "pairs of searches"), c.Start, ledger.Several(c.Runs, "run", "runs"))
	c.WriteMarkdown(out)
	sooner, later, same := c.Tally()
	fmt.Fprintf(out, "\nOf the violations that take more than a few runs, guidance found %d sooner and %d later, with %d tied\n"+
		"(by median deliveries). Guided: %s; unguided: %d. Millions of deliveries: %.1f and %.1f.\n", sooner, later,
		same, ledger.Several(c.Guided.Runs, "run", "runs"), c.Blind.Runs, float64(c.Guided.Deliveries)/1e6, float64(c.Blind.Deliveries)/1e6)
}
