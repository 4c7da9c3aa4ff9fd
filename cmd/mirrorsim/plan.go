package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"runtime"
	"strings"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"
	jsonv1 "github.com/go-json-experiment/json/v1"
	"github.com/spf13/cobra"

	"mirrorsim/faults"
	"mirrorsim/scenarios/plan"
)

// planFlags are the flags of plan.
type planFlags struct {
	design      designFlags
	start, seed string
	count, jobs int
	level       string
	ask         []string
	partition   string
	budget      uint64
	advisory    bool
	show        bool
	example     bool
	json        *bool
}

// planCount is how many schedules a plan is answered over, unless said.
const planCount = 200

func planCommand(asJSON *bool) *cobra.Command {
	f := &planFlags{json: asJSON}
	c := &cobra.Command{
		Use:   "plan FILE",
		Short: "Predict what a failover or failback will lose, discard, skip or leave unfinished",
		Long: "plan reads a YAML or JSON file that describes two clusters and the steps you intend, simulates it on many schedules,\n" +
			"and answers five questions:\n\n" +
			"  Q1  What is lost at the failover?\n  Q2  What does the failback discard?\n" +
			"  Q3  Does a consumer group skip records or read them again?\n  Q4  Does a producer still write to the old side?\n" +
			"  Q5  Does every step and partition finish?\n\n" +
			"The report opens with GO, NO-GO or UNKNOWN for the steps as written. What the file does not say is treated as a range.\n" +
			"A GO lists its assumptions. If the file's own readings contradict one, the verdict is UNKNOWN.\n" +
			"So it is if the clusters differ in a config that decides what is deleted, or if a failback may truncate a compacted topic.\n" +
			"Risks that need an injected fault follow, and change the exit status only if --faults is given.\n" +
			"Start from plan import or plan --example. docs/plans.md describes the file.\n\n" +
			"Exit status: 0 GO; 1 NO-GO; 2 bad input; 3 internal error; 4 UNKNOWN.",
		Example: "  mirrorsim plan --example > mine.yaml\n  mirrorsim plan mine.yaml\n  mirrorsim plan mine.yaml --ask Q1,Q3 --json\n" +
			"  mirrorsim plan mine.yaml --count 1000 --faults swarm\n  mirrorsim plan mine.yaml --show > mine.scn && mirrorsim run mine.scn",
		Args: func(c *cobra.Command, args []string) error {
			if f.example {
				return arguments(0, 0)(c, args)
			}
			return arguments(1, 1)(c, args)
		},
		RunE: func(c *cobra.Command, args []string) error {
			if f.example {
				if err := only(c, "example", "it prints a file"); err != nil {
					return err
				}
				fmt.Fprint(c.OutOrStdout(), plan.Example)
				return nil
			}
			if err := f.onlyShown(c); err != nil {
				return err
			}
			if !c.Flags().Changed("count") {
				f.budget = plan.DefaultBudget
			}
			f.advisory = !c.Flags().Changed("faults")
			return interruptible(c, func(ctx context.Context, out, diag io.Writer) error { return f.run(ctx, args[0], out, diag) })
		},
	}
	f.design.add(c, "the file's, else "+plan.Default+",\n"+
		"ours with every fix, so that the answers show what the steps cost; for real brokers use aligned.\n"+
		"If no revision is named, a GO must hold under aligned too")
	c.Flags().StringVar(&f.start, "seed-start", "0", "the first `SEED`")
	c.Flags().IntVar(&f.count, "count", planCount, "number of schedules; unless it is given, a large plan may get fewer")
	c.Flags().IntVar(&f.jobs, "jobs", 0, "runs at the same time (default one a core)")
	c.Flags().StringVar(&f.level, "faults", "light", "fault `LEVEL`: "+strings.Join(faults.Levels(), ", "))
	c.Flags().StringSliceVar(&f.ask, "ask", nil, "the `QUESTIONS`, with commas between them (default those of the file, else all)")
	c.Flags().BoolVar(&f.show, "show", false, "print the scenario of one partition instead of running the plan")
	c.Flags().StringVar(&f.partition, "partition", "", "with --show: the `TOPIC-N` to print (default the first)")
	c.Flags().StringVar(&f.seed, "seed", "", "with --show: include the faults of this `SEED` (default none)")
	c.Flags().BoolVar(&f.example, "example", false, "print an example plan")
	c.AddCommand(planImportCommand(asJSON))
	return c
}

// onlyShown refuses what a plan that is only shown does not do.
func (f *planFlags) onlyShown(c *cobra.Command) error {
	allowed := []string{"protocol", "set", "seed", "json", "partition"}
	switch {
	case !f.show:
		return nil
	case f.seed != "":
		allowed = append(allowed, "faults")
	}
	return only(c, "show", "the scenario is not run", allowed...)
}

// parse reads the flags but for the design.
func (f *planFlags) parse() (o plan.Options, err error) {
	o.Start, o.Level, err = parseSeeds(f.start, f.level, f.count)
	if err = cmp.Or(err, fromLeast("jobs", f.jobs, 0)); err != nil {
		return o, err
	}
	if f.seed != "" && !f.show {
		return o, together("seed", "of a scenario that is shown", "--show --seed N", "--seed-start N --count 1, to run one schedule")
	}
	if f.partition != "" && !f.show {
		return o, together("partition", "of a scenario that is shown", "--show --partition TOPIC-N")
	}
	o.Count, o.Jobs, o.Budget, o.AdvisoryRisks = f.count, f.jobs, f.budget, f.advisory
	return o, nil
}

// load reads the file, and puts the command line over it.
func (f *planFlags) load(file string) (*plan.Plan, error) {
	p, err := read(file, "a plan; mirrorsim plan --example prints one", plan.ReadFile)
	if err != nil {
		return nil, err
	}
	runtime.GC() // or the collector would let the heap grow to twice the size of the YAML tree, which is garbage now
	if err := p.Override(f.design.revision, f.design.sets); err != nil {
		return nil, err
	}
	if len(f.ask) > 0 {
		p.Ask, err = plan.ParseQuestions(f.ask)
	}
	return p, err
}

func (f *planFlags) run(ctx context.Context, file string, out, diag io.Writer) error {
	o, err := f.parse()
	if err != nil {
		return err
	}
	p, err := promptly(ctx, diag, func() (*plan.Plan, error) { return f.load(file) })
	if err != nil {
		return err
	}
	if f.show {
		return f.print(p, o, out)
	}
	planBar := newBar(diag, o.Count, "plan")
	faultsBar := newBar(diag, o.Count, "faults")
	endBars := func() {
		planBar.End()
		faultsBar.End()
	}
	defer context.AfterFunc(ctx, endBars)() // promptly may abandon the work after an interrupt
	bar := planBar
	if !*f.json {
		o.Verdict = func(r *plan.PlanReport) {
			bar.End()
			fmt.Fprintf(out, "%s", r.AppendVerdict(nil))
			for i := range r.Answers {
				r.Answers[i].Items = nil // the rest of the text needs none, and a large plan has 100 MB of them
			}
			runtime.GC()
			bar = faultsBar
		}
	}
	o.Progress = func(fraction float64) { bar.Set(int(fraction * float64(o.Count))) }
	r, err := promptly(ctx, diag, func() (*plan.PlanReport, error) {
		defer endBars()
		return p.Run(ctx, o)
	})
	if err != nil {
		return err
	}
	if !*f.json {
		fmt.Fprintf(out, "%s", r.AppendRisks(nil))
	} else if err := streamJSON(out, r); err != nil {
		return err
	}
	return exitWith(r.Exit)
}

// gracePeriod is how long an interrupted plan may take to report on the runs that are complete.
const gracePeriod = 2 * time.Second

// promptly returns the result of work, unless that takes longer than gracePeriod after ctx has ended. Reading and forecasting
// a large plan cannot be interrupted, so the work is then left to end with the program.
func promptly[T any](ctx context.Context, diag io.Writer, work func() (*T, error)) (*T, error) {
	var result *T
	var err error
	done, abandoned := make(chan any, 1), make(chan struct{})
	go func() {
		defer func() { done <- recover() }()
		result, err = work()
	}()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(gracePeriod, func() { close(abandoned) }) })()
	select {
	case p := <-done:
		if p != nil {
			panic(p)
		}
		return result, err
	case <-abandoned:
		fmt.Fprintln(diag, "mirrorsim: UNKNOWN: the plan was interrupted before its report was complete")
		return nil, exitWith(exitUnknown)
	}
}

// streamJSON prints what printJSON prints without holding it in memory: a large plan's report takes 100 MB.
func streamJSON[T any](out io.Writer, r *T) error {
	return json.MarshalEncode(jsontext.NewEncoder(out, jsonv1.DefaultOptionsV1(), jsontext.EscapeForHTML(false)), r)
}

// print prints the scenario of the calm schedule, or of a seed.
func (f *planFlags) print(p *plan.Plan, o plan.Options, out io.Writer) error {
	v := plan.Schedule{Level: o.Level}
	if f.seed != "" {
		n, err := parseSeed("seed", f.seed)
		if err != nil {
			return err
		}
		v.Seed = &n
	}
	text, err := p.PartitionScenario(f.partition, v)
	if err != nil {
		return err
	}
	if *f.json {
		printJSON(out, listing{Schema: "mirrorsim.scenarios/1", Scenarios: []listed{{Name: p.Name, Text: text}}})
	} else {
		fmt.Fprint(out, text)
	}
	return nil
}
