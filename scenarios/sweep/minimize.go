package sweep

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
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

// under returns the design that shows f in a sweep of d.
func (f *SweepFailure) under(d *runner.Design) (*runner.Design, error) {
	var sets []format.Set
	for _, fix := range f.Fixes {
		name, token, _ := strings.Cut(fix, "=")
		sets = append(sets, format.Set{Key: name, Token: token})
	}
	return d.With(sets)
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
		group.Go(func() (err error) {
			mutex.Lock()
			if begun++; o.Shrinking != nil {
				err = callBack(fmt.Sprint("Shrinking for group ", begun), func() { o.Shrinking(begun, len(list)) })
			}
			mutex.Unlock()
			if err != nil {
				return err
			}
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
	design, err := f.under(o.designOf(seed))
	if err != nil {
		return err
	}
	run := runner.Options{}.WithLevel(seed, o.Level)
	options := shrink.ShrinkOptions{Design: design, Choices: run.Choices, Net: run.Net, Runs: o.Shrink, Found: f.Reproduce,
		Property: f.Property, Group: f.Group, Invariants: o.Invariants}
	minimize := explain.Minimize
	if f.New != "" {
		minimize, options.Keep = shrink.Shrink, explain.StillNew(ctx, design, o.Invariants)
	}
	x, err := minimize(ctx, generate.Generate(seed, o.Level), options)
	var none *shrink.NoFailureError
	switch {
	case ctx.Err() != nil && x == nil:
		f.notMinimized("the sweep was interrupted")
		return nil
	case errors.As(err, &none), errors.As(err, new(*shrink.UnrepeatableError)):
		f.notMinimized("the failure did not repeat")
		return nil
	case err != nil:
		return fmt.Errorf("minimizing seed %d: %w", seed, err)
	}
	f.Shrunk, f.ShrunkTo, f.ShrunkRuns, f.ShrunkPartly = string(x.Scenario.AppendText(nil)), &x.After, x.Runs, x.StoppedEarly
	f.NotShrunk, f.Doom = "", nil
	if o.Doom && ctx.Err() == nil {
		f.Doom, err = x.Doom(ctx, design, o.FaultsEnd, nil)
	}
	if errors.As(err, &none) || ctx.Err() != nil {
		return nil
	}
	return err
}
