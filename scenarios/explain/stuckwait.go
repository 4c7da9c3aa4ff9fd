package explain

import (
	"cmp"
	"context"

	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
)

// suspectsBehindWait returns the flaws that a liveness phase shows in place of the unfinished until step of r. Without that phase, a
// partition that is merely stuck violates no property, and so shows no mechanism.
func (c *inquiry) suspectsBehindWait(ctx context.Context, r *diagnose.Diagnosis) (suspects []*flaw) {
	i := firstUnfinished(r)
	if i < 0 || r.Failures[i].Line == 0 || c.err != nil {
		return nil
	}
	wait := r.Failures[i]
	s, ok := liveInstead(c.scenario, wait.Line, r.Blockers(wait).Turn)
	if !ok {
		return nil
	}
	t, config := newTrial(s, c.options), c.design.Config
	for _, p := range t.run(ctx, config).Problems() {
		suspects = appendNew(suspects, t.occurred(ctx, config, p).flawsOf(config)...)
	}
	c.err = cmp.Or(c.err, t.err)
	return suspects
}

// liveInstead returns the steps of s before a turn of the until step on a line, followed by a liveness phase. Turns count from 1, and
// only a step in a repeat has several. The result has no expectations.
func liveInstead(s *format.Scenario, line, turn int) (_ *format.Scenario, ok bool) {
	c := *s
	c.Steps, c.Expect = nil, nil
	for _, due := range s.Unroll()[1:] {
		if _, waits := due.Step.Do.(*format.Until); waits && due.Step.Line == line {
			if turn--; turn <= 0 {
				c.Steps = append(c.Steps, format.Step{When: due.Step.When, Do: &format.Live{}})
				built, err := format.Build(&c)
				return built, err == nil
			}
		}
		c.Steps = append(c.Steps, *due.Step)
	}
	return nil, false
}
