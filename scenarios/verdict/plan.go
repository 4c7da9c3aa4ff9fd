package verdict

import (
	"cmp"
	"context"
	"slices"

	"golang.org/x/sync/errgroup"

	"mirrorsim/faults"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/inject"
	"mirrorsim/scenarios/runner"
)

// A runbook gets as many seeds as fit into the bound on work, within these limits.
const (
	mostSeeds   = 20
	fewestSeeds = 3
	seedWork    = 5_000_000 // messages and timers, which take a few seconds
)

// Plan says how one scenario is run and judged.
type Plan struct {
	Name       string // as a command names the scenario
	Scenario   *format.Scenario
	Design     *runner.Design
	Invariants []runner.Invariant

	Seeds     *int // how many to run besides the default schedule; nil for the scenario's default
	FirstSeed uint64
	Inject    faults.Level // of the faults that each seed adds

	// Strict makes every warning and every unconfirmed cause inconclusive. Without it, only the warnings of a runbook are, in the runs
	// without injected faults.
	Strict bool
	// Classify, if not nil, finds the known flaws behind a run that has a violation or a failed line. Such violations are accepted.
	Classify func(context.Context, *Run) (*explain.Verdict, error)

	Jobs     int                   // how many runs go on at once; 0 means 1
	Progress func(runner.Progress) // if not nil, each run calls it, from its own goroutine
}

// Run is one run of a plan.
type Run struct {
	Scenario string  // as a command names it
	Seed     *uint64 // nil for the default schedule
	Command  string  // that repeats the run
	Result   *diagnose.Diagnosis
	Problem  string // "" if it came out as the file says
	Hint     string // how the failure depends on the schedule, or ""; Problem ends with it

	// These are as in [runner.Check].
	Wrong   string
	Skipped []string
	Mended  *runner.Result

	Steps   *format.Scenario // the plan's scenario, with any injected faults; nil under a wrong line
	Options runner.Options
	Policy  diagnose.Policy
	Known   *explain.Verdict // the result of Plan.Classify, or nil
}

// Prepare returns the run of a seed, or of the default schedule for nil, without its result.
func (p *Plan) Prepare(seed *uint64) (*Run, error) {
	x := &Run{Steps: p.Scenario, Scenario: p.Name, Seed: seed, Command: runner.Reproduce(p.Name, p.Design, seed)}
	x.Options = runner.Options{Protocol: p.Design.Config, Invariants: p.Invariants, CrossCheck: true}
	x.Policy.Strict = p.Strict && p.Classify == nil
	switch {
	case seed == nil && p.Scenario.Class != format.Exempt:
		x.Command += " --seeds 0"
	case seed == nil:
	case p.Inject == faults.None:
		x.Options = x.Options.WithSeed(*seed)
	default:
		faulty, err := inject.Faults(p.Scenario, *seed, p.Inject)
		if err != nil {
			return nil, &format.InputError{Word: p.Name, Message: p.Name + ": " + err.Error()}
		}
		if faulty.Class == format.Runbook {
			faulty.Name, faulty.Class = faulty.Name+format.InjectedSuffix, format.Injected
		}
		x.Steps, x.Options = faulty, x.Options.WithLevel(*seed, p.Inject)
		x.Command += " --inject " + p.Inject.String()
	}
	return x, nil
}

// Finish gives x its result, and looks for the known flaws behind it if the plan accepts those.
func (p *Plan) Finish(ctx context.Context, x *Run, r *diagnose.Diagnosis) (err error) {
	x.Result, x.Problem = r, r.Problem()
	if p.Classify != nil && r.Violated() {
		x.Known, err = p.Classify(ctx, x)
	}
	return err
}

// SeedCount returns how many seeds the plan has, given the run on the default schedule.
func (p *Plan) SeedCount(first *runner.Result) int {
	switch {
	case p.Seeds != nil:
		return *p.Seeds
	case p.Scenario.Class != format.Runbook: // injected faults belong to one schedule
		return 0
	}
	return min(max(int(seedWork/max(first.Deliveries, 1)), fewestSeeds), mostSeeds)
}

// Run makes the run on the default schedule, and then those of the seeds. It returns them in that order. If the context ends first, it
// returns the runs that have finished, and the context's error.
func (p *Plan) Run(ctx context.Context) ([]*Run, error) {
	first, err := p.run(ctx, nil)
	if err != nil {
		return nil, err
	}
	runs := make([]*Run, 1+p.SeedCount(first.Result.Result))
	runs[0] = first
	workers, failed := errgroup.WithContext(ctx)
	workers.SetLimit(max(p.Jobs, 1))
	for i := 1; i < len(runs) && failed.Err() == nil; i++ {
		run := func() (err error) {
			runs[i], err = p.run(failed, new(p.FirstSeed+uint64(i-1)))
			return err
		}
		if p.Jobs > 1 {
			workers.Go(run)
		} else if err = run(); err != nil { // the caller's rules and invariants stay on its goroutine
			break
		}
	}
	err = cmp.Or(workers.Wait(), err, ctx.Err())
	return slices.DeleteFunc(runs, func(x *Run) bool { return x == nil }), err
}

func (p *Plan) run(ctx context.Context, seed *uint64) (*Run, error) {
	x, err := p.Prepare(seed)
	if err != nil {
		return nil, err
	}
	o := x.Options
	o.Stop = func() bool { return ctx.Err() != nil }
	if p.Progress != nil {
		o.Progress = func(at runner.Progress) {
			at.Seed = seed
			p.Progress(at)
		}
	}
	r, err := x.Policy.Run(x.Steps, o)
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	if err := p.Finish(ctx, x, r); err != nil {
		return nil, err
	}
	return x, nil
}

// RunWrongLines returns a run for each wrong line of the scenario.
func (p *Plan) RunWrongLines(ctx context.Context) (runs []*Run, err error) {
	checks, err := runner.VerifyWrongLines(ctx, p.Name, p.Scenario, p.Design)
	for _, c := range checks {
		if c.Wrong != "" && p.Scenario.Class != format.Exempt { // every run of a runbook checks these lines
			c.Command = runner.Reproduce(p.Name, p.Design, nil) + " --seeds 0"
		}
		x := &Run{Scenario: c.Scenario, Command: c.Command, Problem: c.Problem, Wrong: c.Wrong, Skipped: c.Skipped, Mended: c.Mended}
		if c.Result != nil {
			x.Result = &diagnose.Diagnosis{Result: c.Result}
		}
		runs = append(runs, x)
	}
	return runs, cmp.Or(err, ctx.Err())
}
