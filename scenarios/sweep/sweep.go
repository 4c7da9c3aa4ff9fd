package sweep

import (
	"context"
	"time"

	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

// SweepOptions say which generated scenarios are run, and how.
type SweepOptions struct {
	Start uint64 // the first seed; all are at most 2^53-1
	Count int    // of seeds, one after the other
	Jobs  int    // runs at the same time; 0: one a core. What comes out does not depend on it
	Level faults.Level
	// Designs are dealt over the seeds, one after the other. None means the default revision.
	Designs []*runner.Design
	// Shrink limits the smaller scenarios that are tried for one failure of each group. It does not count the runs that find and check
	// the failure's cause, which can take far longer; see [explain.Minimize]. 0 skips both, as --no-shrink does.
	Shrink int
	Doom   bool // say of each failure that was shrunk where it was lost
	// FaultsEnd is DoomOptions.FaultsEnd of that.
	FaultsEnd bool
	// Invariants are checked in every run, in addition to the built-in properties.
	Invariants []runner.Invariant
	// AllowKnown counts the published findings by name, and fails only for other causes. See [explain.Classify].
	AllowKnown bool
	// Strict, with AllowKnown, makes the sweep inconclusive if a run is unconfirmed. See [explain.Verdict.Unconfirmed].
	Strict bool

	// RandomStart replaces Start with a random seed, or with the first seed of the resume file.
	RandomStart bool
	// Shard restricts the sweep to a share of its seeds; see [Merge].
	Shard Shard
	// Duration, if positive, is the time after which no more seeds are started. Count may then be 0, for no other limit.
	Duration time.Duration
	// Started is called before the first run with the sweep's first seed, the number of runs taken from a resume file, and
	// the number of runs in all (0 if only Duration limits it). It may be nil.
	Started func(start uint64, resumed, runs int)

	// Each is called once a seed, in the order of the seeds, with what the run came to; Shrinking when the seeds are
	// done and failures are shrunk. Both may be nil, and are called by one goroutine at a time.
	Each      func(seed uint64, r *runner.Result)
	Shrinking func(group, groups int)

	// choices is what a test puts in place of a seed's choices: second tells the run that is done for comparison.
	choices func(seed uint64, second bool, c choice.Chooser) choice.Chooser
}

// Sweep runs the generated scenario of every seed. Some seeds, chosen by their own hash, are run
// twice and compared before anything else is made of them. When the context is done it stops within a moment and reports
// what was done. The error says that something cannot be run, or is a *PanicError.
func Sweep(ctx context.Context, o SweepOptions) (*SweepReport, error) {
	if err := o.resolve(); err != nil {
		return nil, err
	}
	r := newSweepReport(&o)
	if err := o.complete(ctx, r, func() error { return nil }); err != nil {
		return nil, err
	}
	return r, nil
}

// Progress is saved soon after the start and then less often, since many shards may share a file system.
const (
	firstSaveInterval = time.Second
	maxSaveInterval   = 30 * time.Second
)

// complete runs the seeds that r does not cover yet, then the canary and the minimizer. It calls save whenever r has advanced.
func (o *SweepOptions) complete(ctx context.Context, r *SweepReport, save func() error) (err error) {
	defer HoldBallast()()
	r.Simulation = runner.SimulationVersion()
	if r.Reach == nil {
		r.finish(true)
	}
	if o.Started != nil {
		o.Started(o.Start, r.Runs, o.Shard.share(o.Count))
	}
	for interval := firstSaveInterval; ; interval = min(2*interval, maxSaveInterval) {
		r.conclude(true)
		if err := save(); err != nil {
			return err
		}
		if ctx.Err() != nil || !o.unfinished(r) {
			break
		}
		if o.Duration > 0 {
			interval = min(interval, o.timeLeft(r))
		}
		block, err := o.runBlock(ctx, r.Runs, interval)
		if err != nil {
			return err
		}
		r.absorb(block)
	}
	began, stopped := time.Now(), o.unfinished(r)
	if o.needsCanary() {
		if r.Canary, err = o.canary(ctx); err != nil {
			return err
		}
		stopped = stopped || r.Canary == nil
	}
	if err := o.minimize(ctx, r.minimizable()); err != nil {
		return err
	}
	r.conclude(stopped)
	err = save()
	r.WallSeconds += time.Since(began).Seconds() // after saving, because a resumed sweep counts the saved time against Duration
	return err
}

// unfinished reports whether there are seeds left, and time to run them.
func (o *SweepOptions) unfinished(r *SweepReport) bool {
	return r.Runs < o.seeds() && (o.Duration == 0 || o.timeLeft(r) > 0)
}

func (o *SweepOptions) timeLeft(r *SweepReport) time.Duration {
	return o.Duration - time.Duration(r.WallSeconds*float64(time.Second))
}
