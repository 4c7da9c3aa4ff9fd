package explain

import (
	"context"
	"errors"
	"slices"
	"time"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
)

// Minimize is [shrink.Shrink] for a scenario that is to become a regression test. If a finding's mechanism and fix account for the
// selected failure, the result shows the same mechanism, and passes with the fixes with which s passes. That also holds if it stops early.
// Any other failure is minimized exactly as Shrink does it.
//
// The runs that find the cause and check a scenario do not count towards o.Runs. If ctx has a deadline, finding the cause may take half
// of the time that is left. If that is not enough, the result is that of Shrink, and its story says so.
//
// The smallest scenario so far is checked for the cause before it is returned. If ctx is cancelled, that check may take one more second.
// It never passes the deadline of ctx: minimizing stops up to a second before it. If the check fails or does not finish, the result is
// the last scenario that passed one, or else the original.
func Minimize(ctx context.Context, s *format.Scenario, o shrink.ShrinkOptions) (*shrink.Shrunk, error) {
	c, err := newInquiry(s, o.Design, runner.Options{Choices: o.Choices, Net: o.Net, Invariants: o.Invariants})
	if err != nil {
		return nil, err
	}
	minimizing, stopMinimizing := context.WithCancel(ctx)
	defer stopMinimizing()
	last := newLastCheck(ctx)
	defer last.Release()
	outOfTime := false
	o.FindRule = func(original *runner.Result, p runner.Problem) shrink.Rule {
		search, cancel := firstHalf(minimizing)
		defer cancel()
		c.results[c.design.Config] = &diagnose.Diagnosis{Result: original}
		cause := c.causeOf(search, p)
		outOfTime = errors.Is(c.err, context.DeadlineExceeded)
		if cause != nil {
			cause.needed.announce(o, p)
			last.reserve(stopMinimizing)
		}
		return cause.rule(last.Context())
	}
	small, err := shrink.Shrink(minimizing, s, o)
	if err == nil && outOfTime {
		small.Scenario.Story += "\nThere was not enough time to find the cause of the original failure, so this run may have another one."
	}
	return small, err
}

// firstHalf returns a context that ends when half of the time until the deadline of ctx has passed, if it has one.
func firstHalf(ctx context.Context) (context.Context, context.CancelFunc) {
	if deadline, ok := ctx.Deadline(); ok {
		return context.WithTimeout(ctx, time.Until(deadline)/2)
	}
	return context.WithCancel(ctx)
}

func isBuiltIn(property string) bool { return slices.Contains(format.Properties(), property) }

// knownCause is what a minimized scenario has to keep of a failure that a finding accounts for.
type knownCause struct {
	config     protocol.Config // under which the failure occurs
	problem    runner.Problem
	invariants []runner.Invariant

	needed    mechanisms // those that the failure's fix addresses
	permitted mechanisms // all that precede the failure in the original run; another one would be another cause

	// fixed has the run with the failure's own fix, and then the run with the fixes of all failures, if that is another one.
	fixed []fixedRun
}

// fixedRun is what remains of a run's failures under a protocol with fixes. A smaller scenario may have fewer of them, but no other.
type fixedRun struct {
	config    protocol.Config
	remaining []string // properties, and runner.Expectation
}

// causeOf returns the cause of failure p. It returns nil unless the run shows a finding's mechanism, and that finding's fix removes the
// failure. It minimizes nothing, so it may choose another working fix than [Explain] does.
func (c *inquiry) causeOf(ctx context.Context, p runner.Problem) *knownCause {
	config := c.design.Config
	if config.Leader != nil || config.Rules != nil || !isBuiltIn(p.Property) || len(c.occurred(ctx, config, p)) == 0 {
		return nil
	}
	if isWrongStep(p) || !c.shows(ctx, c.baseline, p) { // the failure is new
		return nil
	}
	own := c.wholeCure(ctx, c.design, p)
	return c.newKnownCause(ctx, config, p, own, c.withFixesOfTheRest(ctx, fixed(c.design, own)).Config)
}

// wholeCure returns the fix that removes failure p of the run under d, with the other options of its findings' fixes, or nil.
func (c *inquiry) wholeCure(ctx context.Context, d *runner.Design, p runner.Problem) fix {
	f := c.likelyCure(ctx, d, p)
	c.preferSeenInRun(ctx, d, p, f)
	whole := completed(d.Config, f.cure, c.findingsOf(ctx, d.Config, p, f), c.own)
	if c.shows(ctx, whole.on(d.Config), p) {
		return f.cure
	}
	return whole
}

// withFixesOfTheRest returns d with the fixes of the violations that remain under it, up to the first that has none.
func (c *inquiry) withFixesOfTheRest(ctx context.Context, d *runner.Design) *runner.Design {
	for range maxFailures {
		p, found := c.nextFailure(ctx, d, nil)
		if !found || !isBuiltIn(p.Property) {
			break
		}
		cure := c.wholeCure(ctx, d, p)
		if len(cure) == 0 {
			break
		}
		d = fixed(d, cure)
	}
	return d
}

// newKnownCause returns the cause of failure p of the run under config, or nil if its cure addresses no mechanism that the run shows.
// allFixed has that cure, and the fixes of the run's other failures.
func (c *inquiry) newKnownCause(
	ctx context.Context, config protocol.Config, p runner.Problem, cure fix, allFixed protocol.Config,
) *knownCause {
	k := &knownCause{config: config, problem: p, invariants: c.options.Invariants, permitted: c.occurred(ctx, config, p)}
	for _, name := range k.permitted {
		if cure.addresses(findingNamed(name)) {
			k.needed = append(k.needed, name)
		}
	}
	for _, fixed := range slices.Compact([]protocol.Config{cure.on(config), allFixed}) {
		k.fixed = append(k.fixed, fixedRun{fixed, failedProperties(c.run(ctx, fixed).Result)})
	}
	if len(k.needed) == 0 || c.err != nil {
		return nil
	}
	return k
}

// rule returns the rule that keeps this cause, or nil if k is nil.
func (k *knownCause) rule(ctx context.Context) shrink.Rule {
	if k == nil {
		return nil
	}
	return func(smaller *format.Scenario, p runner.Problem) bool { return k.accept(ctx, smaller, p) }
}

// accept reports whether failure p of a smaller scenario has this cause. An accepted scenario sets the standard for the next one: a
// failure that minimizing has removed from a fixed run may not come back.
func (k *knownCause) accept(ctx context.Context, smaller *format.Scenario, p runner.Problem) bool {
	t := newTrial(smaller, runner.Options{Invariants: k.invariants})
	var next []fixedRun
	for _, before := range k.fixed {
		remaining := failedProperties(t.run(ctx, before.config).Result)
		if t.err != nil || t.hung != nil || t.shows(ctx, before.config, k.problem) || !isSubset(remaining, before.remaining) {
			return false
		}
		next = append(next, fixedRun{before.config, remaining})
	}
	occurred := t.occurred(ctx, k.config, p)
	if t.err != nil || !isSubset(k.needed, occurred) || !isSubset(occurred, k.permitted) {
		return false
	}
	k.fixed = next
	return true
}

func failedProperties(r *runner.Result) (list []string) {
	for _, p := range r.Problems() {
		list = appendNew(list, p.Property)
	}
	return list
}

func isSubset(part, whole []string) bool {
	return !slices.ContainsFunc(part, func(x string) bool { return !slices.Contains(whole, x) })
}
