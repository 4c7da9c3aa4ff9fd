package explain

import (
	"context"
	"fmt"
	"slices"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

// extraSchedules is how many variations of a minimized run are tried.
const extraSchedules = 8

// confirmation tells a fix from an option that only hides a failure, by shifting its timing or by keeping the scenario from its work.
type confirmation struct {
	config    protocol.Config // that fails
	problem   runner.Problem
	schedules []*trial // those that fail without a fix; the first is the scenario's own
	excused   []string // work that is also left undone without a fix, or with all of them
}

func newConfirmation(
	ctx context.Context,
	s *format.Scenario,
	c protocol.Config,
	p runner.Problem,
	invariants []runner.Invariant,
) *confirmation {
	own := newTrial(s, runner.Options{Invariants: invariants})
	own.policy.Strict = true
	k := &confirmation{config: c, problem: p, schedules: []*trial{own}}
	k.excused = append(undone(own.run(ctx, c), p), undone(own.run(ctx, difference(hardened(), c).on(c)), p)...)
	net := runner.Noise()
	net.Phase = 0 // the timers keep the phases with which the scenario fails
	for seed := range uint64(extraSchedules) {
		choices := overlay{choice.Replay(s.Schedule, nil), choice.Seeded(seed)}
		if t := newTrial(s, runner.Options{Invariants: invariants, Choices: choices, Net: net}); t.shows(ctx, c, p) {
			k.schedules = append(k.schedules, t)
		}
	}
	return k
}

// settle returns the smallest confirmed cure, and the suspects that account for it. guess cured the run before it was minimized.
func (k *confirmation) settle(ctx context.Context, guess fix, suspects []*flaw, keep fix) (fix, []*format.Scenario) {
	works := func(f fix) bool { return k.removedBy(ctx, f.on(k.config)) }
	f, causes := guess, blame(k.config, guess, suspects)
	if len(causes) == 0 || !works(f) {
		// A finding's fix may refuse a request on purpose. It stands unless another finding's fix does the scenario's work.
		other := cure(k.config, suspects, keep, works)
		if others := blame(k.config, other, suspects); len(others) > 0 || len(causes) == 0 || k.shows(ctx, f.on(k.config)) {
			f, causes = other, others
		}
	}
	if len(causes) > 0 {
		return reduce(f, func(f fix) bool { return works(f) && !k.schedules[0].run(ctx, f.on(k.config)).Violated() }), causes
	}
	for _, s := range allFixes(k.config, keep) {
		if len(f) > 1 && works(fix{s}) {
			f = fix{s}
		}
	}
	return f, nil
}

// upstream looks for a finding of which the failure is a later symptom: minimizing has left a violation of the finding before it,
// and the finding's fix removes both. It returns that fix and the finding, or else fallback and nil.
func (c *inquiry) upstream(ctx context.Context, k *confirmation, fallback, keep fix) (fix, []*format.Scenario) {
	own := k.schedules[0]
	r := own.run(ctx, k.config)
	for _, p := range r.Problems() {
		if p.Property == k.problem.Property {
			break
		}
		suspects := c.suspects(k.config, p.Property, r.Result, own.scenario)
		f := cure(k.config, suspects, keep, func(f fix) bool { return !own.shows(ctx, f.on(k.config), p) && k.removedBy(ctx, f.on(k.config)) })
		if causes := blame(k.config, f, suspects); len(causes) > 0 {
			return f, causes
		}
	}
	return fallback, nil
}

// removedBy reports whether the failure is gone under c, and the scenario still does its work.
func (k *confirmation) removedBy(ctx context.Context, c protocol.Config) bool {
	return !k.shows(ctx, c) && len(k.undone(ctx, c)) == 0
}

// shows reports whether the failure remains under c on the scenario's own schedule, or on half of them. Another schedule may
// fail in the same group for another reason.
func (k *confirmation) shows(ctx context.Context, c protocol.Config) bool {
	return k.schedules[0].shows(ctx, c, k.problem) || 2*k.cured(ctx, c) <= len(k.schedules)
}

// cured counts the schedules on which the failure is gone under c.
func (k *confirmation) cured(ctx context.Context, c protocol.Config) (n int) {
	for _, t := range k.schedules {
		if !t.shows(ctx, c, k.problem) {
			n++
		}
	}
	return n
}

func (k *confirmation) undone(ctx context.Context, c protocol.Config) []string {
	return slices.DeleteFunc(undone(k.schedules[0].run(ctx, c), k.problem), func(s string) bool { return slices.Contains(k.excused, s) })
}

// undone lists what a run left undone: refused requests, unfinished steps, faults that never fired, and the check that p failed.
func undone(r *diagnose.Diagnosis, p runner.Problem) (list []string) {
	for _, w := range r.Warnings {
		if w.Kind != warnings.ChoiceUnused && w.Kind != warnings.FaultUnfinished { // these follow from any change in timing
			list = append(list, fmt.Sprintf("%q (%s)", w.Text, w.Kind))
		}
	}
	for _, f := range r.Failures {
		list = append(list, fmt.Sprintf("%q (not met)", f.Text))
	}
	for _, v := range r.Verdicts {
		if v.Property == p.Property && v.Occasions == 0 {
			list = append(list, v.Property+" (not exercised)")
		}
	}
	return list
}

// overlay keeps the perturbations of a schedule, and adds random ones.
type overlay struct{ kept, added choice.Chooser }

func (o overlay) Choose(k choice.Key, n uint32, odds uint16) uint32 {
	if answer := o.kept.Choose(k, n, odds); answer != 0 {
		return answer
	}
	return o.added.Choose(k, n, odds)
}
