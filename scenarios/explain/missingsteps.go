package explain

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"mirrorsim/scenarios/explain/internal/missingwait"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/result"
	"mirrorsim/scenarios/runner"
)

// blockersOf returns the facts that r recorded at one of its failures.
func blockersOf(r *runner.Result, f runner.Failure) result.Blockers {
	table := r.Table()
	if table == nil {
		return result.Blockers{}
	}
	return result.BlockersOf(table, f.Line, f.Text)
}

// missingRecover returns the advice on a wait for a mirror that is not retried any more, or "". It says where to add a recover step
// only if a run with that step gets past the first failure.
func (c *inquiry) missingRecover(ctx context.Context, r *runner.Result) string {
	const advice = "%sthe mirror has stopped retrying, so add %s before %s"
	i := firstUnfinished(r)
	if i < 0 {
		return ""
	}
	wait := r.Failures[i]
	failed := blockersOf(r, wait).Failed
	if failed == nil {
		return ""
	}
	cost := result.RecoverCost(failed.Stopping...)
	if failed.Refused {
		if guess, waited := c.bestGuess(ctx, r, failed.Recovers...); guess != nil {
			return fmt.Sprintf(advice+". With that, %s", runner.AtLine(guess.Request.Line), strings.Join(guess.Added, " and then "),
				"`"+guess.Request.String()+"`"+cost, nextFailure(waited))
		}
	}
	if i > 0 { // a step before the wait cannot help an earlier failure
		return ""
	}
	if len(failed.Recovers) > 0 {
		if s, ok := missingwait.RecoverBefore(c.scenario, wait.Line, failed.Recovers); ok && c.tryEdit(ctx, s, r) != nil {
			return fmt.Sprintf(advice, runner.AtLine(wait.Line), failed.RecoverSteps(), "this step, once the cause is gone"+cost)
		}
	}
	return runner.AtLine(wait.Line) + failed.Fact()
}

// missingWait names the until steps without which a request came too early, or returns "".
func (c *inquiry) missingWait(ctx context.Context, r *runner.Result) string {
	guess, waited := c.bestGuess(ctx, r)
	if guess == nil {
		return ""
	}
	return fmt.Sprintf("%s`%v` came too early, so add %s before it. With that, %s", runner.AtLine(guess.Request.Line),
		guess.Request.String(), strings.Join(guess.Added, " and "), nextFailure(waited))
}

// bestGuess returns the first guess that works, and its run, or nil. Before a stop, it also waits for the mirror to catch up.
func (c *inquiry) bestGuess(ctx context.Context, r *runner.Result, recovers ...*format.Operate) (*missingwait.Guess, *runner.Result) {
	for _, guess := range missingwait.Guesses(c.scenario, r, recovers...) {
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
func (c *inquiry) tryGuess(ctx context.Context, guess *missingwait.Guess, original *runner.Result) *runner.Result {
	waited := c.tryEdit(ctx, guess.Scenario, original)
	if waited == nil || missingwait.Failed(guess.Scenario, waited, guess.Request) {
		return nil
	}
	return waited
}

// tryEdit runs a scenario that has added steps. It returns nil unless that run gets past the first failure of the original.
func (c *inquiry) tryEdit(ctx context.Context, edited *format.Scenario, original *runner.Result) *runner.Result {
	t := newTrial(edited, c.options)
	r := t.run(ctx, c.design.Config)
	c.err = cmp.Or(c.err, t.err)
	if t.err != nil || t.hung != nil || !getsPast(r, original) {
		return nil
	}
	return r
}
