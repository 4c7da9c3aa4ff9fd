package runner

import (
	"context"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// Progress is how far a run has come.
type Progress struct {
	Virtual id.Duration  // the simulated time
	Step    *format.Step // the step that is under way, or not due yet
	Seed    *uint64      // of the run of a [Verify]; nil for the default schedule
	Slow    string       // what keeps the run from becoming idle, once the step has taken much work; otherwise ""
}

type progressKey struct{}

// WithProgress returns a context under which [Verify] calls report during the run of each schedule, as [Options.Progress] is called.
func WithProgress(ctx context.Context, report func(Progress)) context.Context {
	return context.WithValue(ctx, progressKey{}, report)
}

// progressOf returns the Options.Progress that ctx asks for in the run of a seed, or nil.
func progressOf(ctx context.Context, seed *uint64) func(Progress) {
	report, ok := ctx.Value(progressKey{}).(func(Progress))
	if !ok {
		return nil
	}
	return func(p Progress) {
		p.Seed = seed
		report(p)
	}
}

func (r *Execution) reportProgress() {
	if r.Options.Progress == nil || r.At.Next == 0 {
		return
	}
	p := Progress{Virtual: r.World.Now(), Step: r.At.Steps[r.At.Next].Step}
	if r.meter.Slow(p.Virtual) {
		p.Slow = handle{r}.whyAwake()
	}
	r.Options.Progress(p)
}
