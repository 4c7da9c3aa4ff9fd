package sweep

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"sync"

	"golang.org/x/sync/errgroup"

	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
)

// minimizedGroups bounds the groups that are minimized, in the order of their first seeds. A group within the bound in a merged
// sweep is therefore within it in the shard that owns its first seed.
const minimizedGroups = 32

// notMinimized discards any minimized scenario and records the reason.
func (f *SweepFailure) notMinimized(reason string) {
	f.Shrunk, f.ShrunkTo, f.ShrunkRuns, f.ShrunkPartly, f.Doom, f.NotShrunk = "", nil, 0, false, nil, reason
}

// minimizable returns the groups that are to be minimized, and marks the others.
func (r *SweepReport) minimizable() (list []*SweepFailure) {
	for i, f := range r.Failures {
		switch {
		case r.ShrinkRuns == 0:
			f.notMinimized("minimizing is turned off")
		case i >= minimizedGroups:
			f.notMinimized(fmt.Sprintf("the limit is %d groups", minimizedGroups))
		case f.Property == runner.Determinism:
			f.notMinimized("the run is not deterministic")
		default:
			list = append(list, f)
		}
	}
	return list
}

// minimize minimizes the first example of each group.
func (o *SweepOptions) minimize(ctx context.Context, list []*SweepFailure) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(o.Jobs)
	var mutex sync.Mutex
	begun := 0
	for _, f := range list {
		group.Go(func() error {
			mutex.Lock()
			if begun++; o.Shrinking != nil {
				o.Shrinking(begun, len(list))
			}
			mutex.Unlock()
			return o.minimizeOne(ctx, f)
		})
	}
	return group.Wait()
}

func (o *SweepOptions) minimizeOne(ctx context.Context, f *SweepFailure) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = &runner.PanicError{Reproduce: f.Reproduce, Reason: p, Stack: string(debug.Stack())}
		}
	}()
	seed := f.Examples[0]
	run := runner.Options{}.WithLevel(seed, o.Level)
	x, err := shrink.Shrink(ctx, generate.Generate(seed, o.Level), shrink.ShrinkOptions{Design: o.designOf(seed), Choices: run.Choices,
		Net: run.Net, Runs: o.Shrink, Found: f.Reproduce, Property: f.Property, Group: f.Group, Invariants: o.Invariants})
	var none *shrink.NoFailureError
	var unrepeatable *shrink.UnrepeatableError
	switch {
	case ctx.Err() != nil && x == nil:
		f.notMinimized("the sweep was interrupted")
		return nil
	case errors.As(err, &none), errors.As(err, &unrepeatable):
		f.notMinimized("the failure did not repeat")
		return nil
	case err != nil:
		return err
	}
	f.Shrunk, f.ShrunkTo, f.ShrunkRuns, f.ShrunkPartly = string(x.Scenario.AppendText(nil)), &x.After, x.Runs, x.StoppedEarly
	f.NotShrunk, f.Doom = "", nil
	if o.Doom && ctx.Err() == nil {
		f.Doom, err = x.Doom(ctx, o.designOf(seed), o.FaultsEnd, nil)
	}
	if errors.As(err, &none) || ctx.Err() != nil {
		return nil
	}
	return err
}
