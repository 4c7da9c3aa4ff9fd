package main

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
)

// compareFlags are the flags of compare.
type compareFlags struct {
	design      designFlags
	protocols   string
	decision    string
	stopOrders  bool
	start       string
	count, jobs int
	level       string
	markdown    bool
	verbose     bool
	json        *bool
}

// What compare compares unless it is said, and how many seeds it runs of each.
const (
	comparedRevisions = "add-remove,start-stop,aligned,hardened"
	comparedBase      = "hardened"
	comparedSeeds     = 200
	comparedOrders    = 10 // of each order: there are 120
)

func compareCommand(asJSON *bool) *cobra.Command {
	f := &compareFlags{json: asJSON}
	c := &cobra.Command{
		Use:   "compare",
		Short: "Compare revisions or options on the same generated scenarios",
		Long: `Run the same seeds under several protocol designs, and print a table of the properties that each one violates,
its failover and failback times, and the records that it copies twice. Choose what to compare:

  --protocols A,B    revisions (the default)
  --decision NAME    every option of one decision, applied to --protocol
  --stop-orders      all 120 orders of the stop sequence, applied to --protocol

--set applies to every design. Failures are not minimized. Ctrl-C prints the results so far.

Exit status: 0 every design passed, 1 some design violated a property, 2 bad input, 3 internal error,
4 inconclusive (interrupted, or outside the fault model).`,
		Example: "  mirrorsim compare --protocols add-remove,start-stop,aligned,hardened --count 300 --faults swarm\n" +
			"  mirrorsim compare --decision marker --faults light --markdown\n  mirrorsim compare --stop-orders --faults light --json",
		Args: arguments(0, 0),
		PreRun: func(c *cobra.Command, _ []string) {
			if !c.Flags().Changed("count") {
				if f.count = comparedSeeds; f.stopOrders {
					f.count = comparedOrders
				}
			}
		},
		RunE: func(c *cobra.Command, _ []string) error { return interruptible(c, f.run) },
	}
	f.design.add(c, comparedBase+",\nours with every fix, so that a violation points to the option being compared")
	c.Flags().StringVar(&f.protocols, "protocols", "", "`REVISIONS` to compare (default "+comparedRevisions+")")
	accumulate(c, "protocols")
	c.Flags().StringVar(&f.decision, "decision", "", "compare the options of this decision, by `NAME` or id, in --protocol")
	c.Flags().BoolVar(&f.stopOrders, "stop-orders", false, "compare the orders of the stop sequence in --protocol")
	c.Flags().StringVar(&f.start, "seed-start", "0", "the first `SEED`")
	c.Flags().IntVar(&f.count, "count", 0,
		fmt.Sprintf("seeds per design (default %d, or %d with --stop-orders)", comparedSeeds, comparedOrders))
	c.Flags().IntVar(&f.jobs, "jobs", 0, "parallel runs (default one per core)")
	addFaults(c, &f.level, "")
	c.Flags().BoolVar(&f.markdown, "markdown", false, "print the full comparison as Markdown")
	c.Flags().BoolVar(&f.verbose, "verbose", false, "print every property, and an example of each violation")
	return c
}

// parse reads the flags.
func (f *compareFlags) parse() (o sweep.CompareDesignsOptions, err error) {
	o.Start, o.Level, err = parseSeeds(f.start, f.level, f.count)
	if err = cmp.Or(f.excludes(), err, fromLeast("jobs", f.jobs, 0)); err != nil {
		return o, err
	}
	o.Count, o.Jobs = f.count, f.jobs
	if f.decision == "" && !f.stopOrders {
		o.Kind = sweep.CompareProtocols
		designs, err := designsOf("protocols", cmp.Or(f.protocols, comparedRevisions), f.design.sets)
		for _, d := range designs {
			o.Columns = append(o.Columns, sweep.CompareDesign{Name: d.Revision, Design: d})
		}
		return o, err
	}
	base, err := runner.Choose(nil, cmp.Or(f.design.revision, comparedBase), f.design.sets)
	if err != nil {
		return o, err
	}
	if f.stopOrders {
		o.Kind = sweep.CompareStopOrders
		o.Columns, err = sweep.CompareOrdersOf(base)
		return o, err
	}
	o.Kind = sweep.CompareDecision
	o.Columns, err = sweep.CompareOptionsOf(base, f.decision)
	return o, err
}

// excludes refuses flags that say different things.
func (f *compareFlags) excludes() error {
	one := f.decision != "" || f.stopOrders
	switch {
	case f.decision != "" && f.stopOrders:
		return together("stop-orders", "cannot be combined with --decision", "--decision NAME", "--stop-orders")
	case one && f.protocols != "":
		return together("protocols", "cannot be combined with --decision or --stop-orders",
			"--protocol REVISION, to choose the revision that they change")
	case !one && f.design.revision != "":
		return together("protocol", "needs --decision or --stop-orders", "--protocols A,B, to compare revisions")
	case f.markdown && *f.json:
		return together("markdown", "cannot be combined with --json", "--markdown", "--json")
	}
	return nil
}

func (f *compareFlags) run(ctx context.Context, out, diag io.Writer) error {
	o, err := f.parse()
	if err != nil {
		return err
	}
	bar := newBar(diag, o.Count*len(o.Columns), "compare")
	defer bar.End()
	failed := 0
	o.Each = func(violated bool) {
		if violated {
			failed++
			bar.Describe(fmt.Sprintf("compare, %d failed", failed))
		}
		bar.Add(1)
	}
	rep, err := sweep.CompareDesigns(ctx, o)
	bar.End()
	if err != nil {
		return err
	}
	switch {
	case *f.json:
		printJSON(out, rep)
	case f.markdown:
		fmt.Fprint(out, rep.Markdown())
	case f.verbose:
		fmt.Fprint(out, rep.Text())
	default:
		fmt.Fprint(out, rep.Summary())
	}
	return exitWith(rep.ExitStatus())
}
