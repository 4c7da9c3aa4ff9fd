package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"mirrorsim/cmd/mirrorsim/progress"
	"mirrorsim/scenarios/brokers"
	"mirrorsim/scenarios/format"
)

type brokersFlags struct {
	options   brokers.Options
	design    designFlags
	seeds     int
	seedStart string
	finding   string
	verbose   bool
}

func brokersCommand(asJSON *bool) *cobra.Command {
	var f brokersFlags
	c := &cobra.Command{
		Use:   "brokers [SCENARIO...] --kafka-home DIR",
		Short: "Run scenarios on real brokers and compare them with the model",
		Long: `Start throwaway KRaft clusters on loopback from your Kafka build, run each scenario one step at a time, and print the
outcome beside the model's. There are two verdicts: whether the brokers are faulty, and whether the model differs.
Either one fails the command. It needs Java 17 or later. See docs/brokers.md.

With --verify-fix, run a finding, its variants and controls that show that mirroring still works. The answer is fixed,
still present, broke something else or inconclusive. It stops as soon as a failure makes the answer certain.

Each result goes to stderr when it is known. Ctrl-C stops the brokers and prints the report on the runs that have ended.

` + exitStatusHelp,
		Example: "  mirrorsim brokers two-way-patterns --kafka-home kafka\n" +
			"  mirrorsim brokers --verify-fix two-way-patterns --kafka-home kafka\n" +
			"  mirrorsim brokers --seeds 20 --kafka-home kafka --keep evidence",
		Args: cobra.ArbitraryArgs,
		RunE: func(c *cobra.Command, args []string) error {
			if f.seeds == 0 && c.Flags().Changed("seed-start") {
				return together("seed-start", "nothing is generated", "with --seeds N")
			}
			if c.Flags().Changed("verify-fix") {
				if len(args)+f.seeds > 0 || c.Flags().Changed("protocol") {
					return errors.New("--verify-fix chooses the scenarios and the protocol: remove SCENARIO, --seeds and --protocol")
				}
				args = []string{f.finding}
			}
			scenarios, err := f.load(args)
			if err != nil {
				return err
			}
			return interruptible(c, func(ctx context.Context, out, diag io.Writer) error { return f.run(ctx, scenarios, out, diag, *asJSON) })
		},
	}
	f.design.add(c, "aligned,\nbecause it models the prototype")
	c.Flags().StringVar(&f.options.KafkaHome, "kafka-home", "", "a Kafka distribution or built checkout, `DIR`")
	c.Flags().StringVar(&f.options.Keep, "keep", "", "keep the evidence files and the brokers' logs and data in a new `DIR`")
	c.Flags().StringVar(&f.finding, "verify-fix", "", "check whether the build has fixed `FINDING`")
	c.Flags().IntVar(&f.options.Runs, "runs", 1, "run each scenario `N` times")
	c.Flags().IntVar(&f.options.Jobs, "jobs", 1, "run `N` sets of clusters at a time")
	c.Flags().IntVar(&f.seeds, "seeds", 0, "also run `N` generated operator sequences")
	c.Flags().StringVar(&f.seedStart, "seed-start", "0", "the first `SEED` of the generated sequences")
	c.Flags().BoolVarP(&f.verbose, "verbose", "v", false, "print the steps of every run (default: of a single run, and of those that differ)")
	return c
}

func (f *brokersFlags) load(names []string) (scenarios []*format.Scenario, err error) {
	within := func(flag string, n, least, most int) error {
		if n < least || n > most {
			return wrongValue(flag, fmt.Sprint(n), "out of range", fmt.Sprint("a whole number from ", least, " to ", most))
		}
		return nil
	}
	first, err := parseSeed("seed-start", f.seedStart)
	if err = cmp.Or(err, within("seeds", f.seeds, 0, 1000), within("runs", f.options.Runs, 1, 100),
		fromLeast("jobs", f.options.Jobs, 0), directory("kafka-home", f.options.KafkaHome)); err != nil {
		return nil, err
	}
	if f.options.KafkaHome == "" || len(names)+f.seeds == 0 {
		return nil, errors.New("brokers needs --kafka-home DIR, and a SCENARIO, --seeds N or --verify-fix FINDING")
	}
	f.options.Protocol, f.options.Sets = f.design.revision, f.design.sets
	for i := range uint64(f.seeds) {
		f.options.Seeds = append(f.options.Seeds, first+i)
	}
	for _, name := range names {
		s, err := load(name)
		if err != nil {
			return nil, err
		}
		scenarios = append(scenarios, s)
	}
	return scenarios, nil
}

func (f *brokersFlags) run(ctx context.Context, scenarios []*format.Scenario, out, diag io.Writer, asJSON bool) (err error) {
	bar := progress.New(unescaped(diag), 1, "running on brokers", "steps")
	defer bar.End()
	say := func(line string) {
		bar.Clear()
		fmt.Fprintln(diag, "mirrorsim:", line)
	}
	f.options.Progress, f.options.Ended, f.options.Status = bar.Advance, say, say
	var report *brokers.Report
	if f.finding != "" {
		report, err = brokers.VerifyFix(ctx, scenarios[0], f.options)
	} else {
		report, err = brokers.Run(ctx, scenarios, f.options)
	}
	bar.End()
	if report != nil {
		printReport(out, asJSON, report, report.Text(f.verbose || report.Fix == nil && len(report.Runs) == 1))
	}
	switch {
	case err != nil && ctx.Err() != nil:
		fmt.Fprintln(diag, "mirrorsim: interrupted; the brokers have been stopped")
		return status(exitUnknown)
	case err != nil:
		return err
	}
	return exitWith(report.Exit)
}
