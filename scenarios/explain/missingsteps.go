package explain

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// missingRecover returns the advice on a wait for a mirror that is not retried any more. It says where to add a recover step only if a
// run with that step gets past the first failure.
func (c *inquiry) missingRecover(ctx context.Context, r *diagnose.Diagnosis) (_ Advice, found bool) {
	const advice = "the mirror has stopped retrying, so add %s before %s"
	i := firstUnfinished(r)
	if i < 0 {
		return Advice{}, false
	}
	wait := r.Failures[i]
	failed := r.Blockers(wait).Failed
	if failed == nil {
		return Advice{}, false
	}
	cost := result.RecoverCost(failed.Stopping...)
	if failed.Refused {
		if guess, waited := c.bestGuess(ctx, r, failed.Recovers...); guess != nil {
			return Advice{Line: guess.Request.Line, Edit: fmt.Sprintf(advice+". With that, %s", strings.Join(guess.Added, " and then "),
				"`"+guess.Request.String()+"`"+cost, nextFailure(waited))}, true
		}
	}
	if i > 0 { // a step before the wait cannot help an earlier failure
		return Advice{}, false
	}
	if len(failed.Recovers) > 0 {
		if s, ok := recoverBefore(c.scenario, wait.Line, failed.Recovers); ok && c.tryEdit(ctx, s, r) != nil {
			return Advice{Line: wait.Line, Edit: fmt.Sprintf(advice, failed.RecoverSteps(), "this step, once the cause is gone"+cost)}, true
		}
	}
	return Advice{restated: runner.AtLine(wait.Line) + failed.Fact()}, true
}

// missingWait names the until steps without which a request came too early.
func (c *inquiry) missingWait(ctx context.Context, r *diagnose.Diagnosis) (_ Advice, found bool) {
	guess, waited := c.bestGuess(ctx, r)
	if guess == nil {
		return Advice{}, false
	}
	return Advice{Line: guess.Request.Line, Edit: fmt.Sprintf("`%v` came too early, so add %s before it. With that, %s",
		guess.Request.String(), strings.Join(guess.Added, " and "), nextFailure(waited))}, true
}

// bestGuess returns the first guess that works, and its run, or nil. Before a stop, it also waits for the mirror to catch up.
func (c *inquiry) bestGuess(ctx context.Context, r *diagnose.Diagnosis, recovers ...*format.Operate) (*waitGuess, *diagnose.Diagnosis) {
	for _, guess := range guessWaits(c.scenario, r.Result, recovers...) {
		waited := c.tryGuess(ctx, &guess, r)
		if waited == nil {
			continue
		}
		if lost := lossOf(waited).records(); guess.CaughtUp != nil {
			if caughtUp := c.tryGuess(ctx, guess.CaughtUp, r); caughtUp != nil && lossOf(caughtUp).records() <= lost {
				return guess.CaughtUp, caughtUp
			}
		}
		return &guess, waited
	}
	return nil, nil
}

// tryGuess is like tryEdit, and also requires that the guess's request succeeds.
func (c *inquiry) tryGuess(ctx context.Context, guess *waitGuess, original *diagnose.Diagnosis) *diagnose.Diagnosis {
	waited := c.tryEdit(ctx, guess.Scenario, original)
	if waited == nil || failedStep(guess.Scenario, waited.Result, guess.Request) {
		return nil
	}
	return waited
}

// tryEdit runs a scenario that has added steps. It returns nil unless that run gets past the first failure of the original.
func (c *inquiry) tryEdit(ctx context.Context, edited *format.Scenario, original *diagnose.Diagnosis) *diagnose.Diagnosis {
	t := newTrial(edited, c.options)
	r := t.run(ctx, c.design.Config)
	c.err = cmp.Or(c.err, t.err)
	if t.err != nil || t.hung != nil || !getsPast(r, original) {
		return nil
	}
	return r
}
