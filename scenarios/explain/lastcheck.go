package explain

import (
	"context"
	"time"
)

// This file gives an interrupted search the time to check its best result.

// grace is the time that the last check may take.
const grace = time.Second

// lastCheck is the time for the checks of one search. It ends a second after the search's context is cancelled, or at that context's
// deadline, whichever comes first.
type lastCheck struct {
	checks   context.Context
	cancel   context.CancelFunc
	unlink   func() bool // from the search's context
	reserved *time.Timer // nil unless time is reserved before a deadline
}

// newLastCheck returns the budget of a search under ctx. The caller must release it.
func newLastCheck(ctx context.Context) *lastCheck {
	checks, cancel := withDeadlineOnly(ctx)
	unlink := context.AfterFunc(ctx, func() {
		timer := time.NewTimer(grace)
		defer timer.Stop()
		select {
		case <-timer.C:
			cancel()
		case <-checks.Done():
		}
	})
	return &lastCheck{checks: checks, cancel: cancel, unlink: unlink}
}

// withDeadlineOnly returns a context that has the deadline of ctx, but is not cancelled with it.
func withDeadlineOnly(ctx context.Context) (context.Context, context.CancelFunc) {
	detached := context.WithoutCancel(ctx)
	if deadline, ok := ctx.Deadline(); ok {
		return context.WithDeadline(detached, deadline)
	}
	return context.WithCancel(detached)
}

// Context returns the context for the checks.
func (b *lastCheck) Context() context.Context { return b.checks }

// reserve arranges that stopSearching is called a second before the deadline, if there is one. The search keeps at least half of the time
// that is left. Reserve may be called once.
func (b *lastCheck) reserve(stopSearching func()) {
	if deadline, ok := b.checks.Deadline(); ok {
		left := time.Until(deadline)
		b.reserved = time.AfterFunc(left-min(grace, left/2), stopSearching)
	}
}

// Release ends the budget and stops its timers.
func (b *lastCheck) Release() {
	b.unlink()
	b.cancel()
	if b.reserved != nil {
		b.reserved.Stop()
	}
}
