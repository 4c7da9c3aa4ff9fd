package sweep

import (
	"context"
	"fmt"
	"runtime/debug"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"mirrorsim/checkers/property"
	"mirrorsim/faults"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

// runBlock runs the sweep's seeds from position first on, and starts no more once limit has passed (0: no limit). It always starts
// one. The report covers consecutive seeds, so a later block can continue from its number of runs.
func (o *SweepOptions) runBlock(ctx context.Context, first int, limit time.Duration) (*SweepReport, error) {
	report, began := newSweepReport(o), time.Now()
	var mutex sync.Mutex
	pending := map[int]*swept{} // done, but not merged yet: at most a few a worker
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(o.Jobs)
	mayStart := func(i int) bool { return ctx.Err() == nil && (i == 0 || limit == 0 || time.Since(began) < limit) }
	for i := 0; first+i < o.seeds() && mayStart(i); i++ {
		group.Go(func() error {
			if !mayStart(i) { // it has waited for a worker
				return nil
			}
			x, err := o.runSeed(ctx, o.Shard.seed(o.Start, first+i))
			if err != nil || x == nil { // nil if it was stopped in the midst of a run
				return err
			}
			// Runs end in any order. They are merged in the order of the seeds, up to the first one that is still running.
			mutex.Lock()
			defer mutex.Unlock()
			pending[i] = x
			for x := pending[report.Runs]; x != nil; x = pending[report.Runs] {
				delete(pending, report.Runs)
				report.add(x)
				if o.Each == nil {
					continue
				}
				if err := callBack(fmt.Sprint("Each for seed ", x.seed), func() { o.Each(x.seed, x.result) }); err != nil {
					return err
				}
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	report.finish(false)
	report.WallSeconds = time.Since(began).Seconds()
	return report, nil
}

// callBack calls a function of the options on a worker, where the caller could not recover its panic.
func callBack(call string, f func()) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%s panicked: %w", call, &runner.PanicError{Reason: p, Stack: string(debug.Stack())})
		}
	}()
	f()
	return nil
}

// swept is what the runs of one seed came to.
type swept struct {
	seed     uint64
	design   *runner.Design
	arm      faults.Arm
	acts     []string // the keywords of its scenario's steps
	result   *runner.Result
	problems []runner.Problem

	known *explain.Verdict // of a failed run, with AllowKnown
}

// designOf is the design that a seed is dealt.
func (o *SweepOptions) designOf(seed uint64) *runner.Design {
	return o.Designs[seed%uint64(len(o.Designs))]
}

// runSeed does the runs of one seed; nil when the context was done before they were.
func (o *SweepOptions) runSeed(ctx context.Context, seed uint64) (x *swept, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = &runner.PanicError{Reproduce: ReproduceSeed(o.designOf(seed), seed, o.Level), Reason: p, Stack: string(debug.Stack())}
		}
	}()
	s, design := generate.Generate(seed, o.Level), o.designOf(seed)
	run := runner.Options{Protocol: design.Config, CrossCheck: true}.WithLevel(seed, o.Level)
	run.Invariants = o.Invariants
	r, differs, err := o.runAndExplain(ctx, seed, s, run)
	if err != nil {
		return nil, fmt.Errorf("seed %d: %w", seed, err)
	}
	if r.Stopped {
		return nil, nil
	}
	x = &swept{seed: seed, design: design, arm: generate.ArmOf(seed), acts: operations(s), result: r, problems: r.Problems()}
	if differs != nil {
		p := runner.Problem{Property: runner.Determinism, Sentence: differs.String(), Harm: property.Hazard,
			Group: runner.GroupOf(runner.Determinism, "", nil)}
		x.problems = []runner.Problem{p} // no other failure of such a run means anything
	} else if o.AllowKnown && len(x.problems) > 0 {
		if err = x.classify(ctx, s, run); ctx.Err() != nil {
			return nil, nil
		}
	}
	if err != nil {
		return nil, fmt.Errorf("seed %d: %w", seed, err)
	}
	return x, nil
}

// runAndExplain is like run. Only the sentence of a failed statement needs a diagnosis, so it repeats such a run with one.
func (o *SweepOptions) runAndExplain(
	ctx context.Context,
	seed uint64,
	s *format.Scenario,
	run runner.Options,
) (*runner.Result, *runner.Difference, error) {
	if len(run.Invariants) == 0 && run.Protocol.Leader == nil { // the caller's code would notice a repetition
		if r, differs, err := o.run(ctx, seed, s, run); err != nil || differs != nil || len(r.Failures) == 0 {
			return r, differs, err
		}
	}
	observer := diagnose.Policy{}.Observer()
	r, differs, err := o.run(ctx, seed, s, run.With(observer))
	if err != nil {
		return nil, nil, err
	}
	return observer.Diagnose(r).Result, differs, nil
}

// run runs a seed, and repeats it if it is in the sample. The minimizer repeats the failures that it works on.
func (o *SweepOptions) run(
	ctx context.Context,
	seed uint64,
	s *format.Scenario,
	run runner.Options,
) (*runner.Result, *runner.Difference, error) {
	t := &runner.Twice{Ctx: ctx, Always: true}
	if o.choices != nil {
		t.Choices = func(second bool, c choice.Chooser) choice.Chooser { return o.choices(seed, second, c) }
	}
	if !comparedAnyway(seed) {
		run.Stop = func() bool { return ctx.Err() != nil }
		r, err := runner.Run(s, run)
		return r, nil, err
	}
	return t.Run(s, run)
}

// comparedAnyway tells whether a seed is one of the 5 % that are run twice. It depends on the
// seed alone, so it is the same ones in every sweep.
func comparedAnyway(seed uint64) bool {
	const percent = 5
	h := (seed + 1) * 0x9e3779b97f4a7c15
	h = (h ^ h>>32) * 0x9e3779b97f4a7c15
	return (h>>32)*100>>32 < percent
}
