package brokers

import (
	"context"
	"fmt"
	"slices"
	"time"

	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/brokers/internal/drive"
)

// statusInterval is the time between two lines of progress.
const statusInterval = 20 * time.Second

// wait is what a run is waiting for.
type wait struct {
	run   *drive.Run
	what  string
	since time.Time
}

// announce says how long the batches should take. Each starts as soon as one of the jobs is free.
func (x *execution) announce(batches []*drive.Batch, runs int) {
	if x.options.Status == nil {
		return
	}
	busy := make([]time.Duration, min(max(x.options.Jobs, 1), len(batches)))
	for _, b := range batches {
		busy[slices.Index(busy, slices.Min(busy))] += b.Estimate()
	}
	minutes := max(int(slices.Max(busy).Round(time.Minute).Minutes()), 1)
	x.options.Status(fmt.Sprintf("%s on %s of clusters: a pass takes about %s, and can take twice as long on a busy machine",
		spell.Several(runs, "run", "runs"), spell.Several(len(batches), "set", "sets"), spell.Several(minutes, "minute", "minutes")))
}

// starting reports that the brokers of a batch are being started.
func (x *execution) starting(b *drive.Batch) {
	const what = "its brokers to start"
	for _, r := range b.Runs {
		x.waiting(r, what)
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.status(wait{b.Runs[0], what, time.Now()}, len(b.Runs)-1)
}

// waiting notes what a run waits for from now on.
func (x *execution) waiting(r *drive.Run, what string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.endWait(r)
	x.waits = append(x.waits, wait{r, what, time.Now()})
}

// endWait needs x.mu.
func (x *execution) endWait(r *drive.Run) {
	x.waits = slices.DeleteFunc(x.waits, func(w wait) bool { return w.run == r })
}

// reportWaits reports the oldest wait at every tick, until ctx is done.
func (x *execution) reportWaits(ctx context.Context, ticks <-chan time.Time) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticks:
		}
		x.mu.Lock()
		if len(x.waits) > 0 {
			x.status(x.waits[0], len(x.waits)-1)
		}
		x.mu.Unlock()
	}
}

// status needs x.mu.
func (x *execution) status(w wait, others int) {
	if x.options.Status == nil {
		return
	}
	line := fmt.Sprintf("%d of %d steps done; %s is waiting for %s", x.steps, x.total, w.run.Scenario.Name, w.what)
	if waited := time.Since(w.since).Truncate(time.Second); waited > 0 {
		line += fmt.Sprintf(" (%v so far)", waited)
	}
	if others > 0 {
		line += "; " + spell.Several(others, "other run", "other runs") + " in progress"
	}
	x.options.Status(line)
}
