package explain

import (
	"cmp"
	"context"
	"slices"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/explain/internal/mechanism"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
)

// trial repeats one scenario and schedule under different protocols.
type trial struct {
	scenario   *format.Scenario
	options    runner.Options
	policy     diagnose.Policy
	results    map[protocol.Config]*diagnose.Diagnosis
	mechanisms map[failureUnder]mechanisms
	limits     map[failureUnder]*mechanism.Limit
	unabridged *trial              // the same with every violation kept; nil until a run has dropped some
	hung       *diagnose.Diagnosis // a run in which a leader under test gave no answer; it shows no failure, but proves no fix
	err        error               // the first error; every later run is then empty
}

// failureUnder identifies a failure of a trial.
type failureUnder struct {
	config   protocol.Config
	property string
	identity runner.Identity
}

// newTrial takes the schedule and the invariants from o, and none of its observers.
func newTrial(s *format.Scenario, o runner.Options) *trial {
	return &trial{scenario: s, results: map[protocol.Config]*diagnose.Diagnosis{}, mechanisms: map[failureUnder]mechanisms{},
		limits:  map[failureUnder]*mechanism.Limit{},
		options: runner.Options{Choices: o.Choices, Net: o.Net, Invariants: o.Invariants, CrossCheck: true}}
}

// candidateTrial returns the trial of a smaller scenario, which a minimizer with options o has already run with result r.
func candidateTrial(s *format.Scenario, r *runner.Result, o shrink.ShrinkOptions) *trial {
	t := newTrial(s, runner.Options{Invariants: o.Invariants})
	t.results[o.Design.Config] = &diagnose.Diagnosis{Result: r}
	return t
}

func (t *trial) optionsFor(ctx context.Context, c protocol.Config) runner.Options {
	o := t.options
	o.Protocol, o.Stop = c, func() bool { return ctx.Err() != nil }
	return o
}

func (t *trial) run(ctx context.Context, c protocol.Config) *diagnose.Diagnosis {
	if t.results[c] == nil && t.err == nil {
		t.results[c], t.err = t.policy.Run(t.scenario, t.optionsFor(ctx, c))
		t.err = cmp.Or(t.err, ctx.Err())
		if r := t.results[c]; t.err == nil && (r.Hung() || r.ReachedBound && !r.Violated()) {
			t.hung = r
		}
	}
	if t.err != nil {
		return &diagnose.Diagnosis{Result: &runner.Result{}}
	}
	return t.results[c]
}

// shows reports whether the run under c fails in the group of p.
func (t *trial) shows(ctx context.Context, c protocol.Config, p runner.Problem) bool {
	_, found := t.run(ctx, c).Find(p.Property, p.Group)
	return found
}

// cure returns a fix that works: that of one suspect, or else a minimal part of theirs together or of all options of hardened.
// It never changes a decision of keep, and returns nil if nothing works.
func cure(c protocol.Config, suspects []*flaw, keep fix, works func(fix) bool) fix {
	found, together := cureAmong(c, suspects, keep, works)
	if len(found) > 0 {
		return found
	}
	for _, f := range []fix{together.with(allFixes(c, keep)), allFixes(c, keep)} {
		if len(f) > 0 && works(f) {
			return reduce(f, works)
		}
	}
	return nil
}

// cureAmong is cure with only the suspects' fixes. If they do not work, it returns them together.
func cureAmong(c protocol.Config, suspects []*flaw, keep fix, works func(fix) bool) (found, together fix) {
	needless := func(s runner.Set) bool { return keep.decides(s) || c.Get(s.Name) == s.Token }
	for _, suspect := range suspects {
		f := suspect.fix.without(needless)
		if together = together.with(f); len(f) > 0 && works(f) {
			return f, nil
		}
	}
	if len(together) > 0 && works(together) {
		return reduce(together, works), nil
	}
	return nil, together
}

// reduce drops ever shorter stretches of f, last ones first, as long as it still works.
func reduce(f fix, works func(fix) bool) fix {
	for n := (len(f) + 1) / 2; n > 0; n /= 2 {
		for end := len(f); end > 0; end -= n {
			if rest := slices.Concat(f[:max(end-n, 0)], f[end:]); len(rest) > 0 && works(rest) {
				f = rest
			}
		}
	}
	return f
}

// blame returns the findings that account for a cure of c: for each of its options, the first suspect that it completes the fix of.
func blame(c protocol.Config, cure fix, suspects []*flaw) (list []*format.Scenario) {
	var covered fix
	for _, f := range suspects {
		if cured := cure.on(c); f.fix.on(cured) == cured && slices.ContainsFunc(cure.without(covered.decides), f.fix.decides) {
			covered = covered.with(f.fix)
			list = appendNew(list, f.finding)
		}
	}
	return list
}

func appendNew[T comparable](list []T, more ...T) []T {
	for _, x := range more {
		if !slices.Contains(list, x) {
			list = append(list, x)
		}
	}
	return list
}
