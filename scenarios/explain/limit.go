package explain

import (
	"cmp"
	"context"
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/explain/internal/mechanism"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
)

// limitBehind returns the known limit that causes failure p of the run under config, or nil. A limit has no fix, so the same check must
// also fail under plain hardened. That leaves a failure with a fix to its finding, and one that needs the user's changes to the user.
func (c *inquiry) limitBehind(ctx context.Context, config protocol.Config, p runner.Problem) *mechanism.Limit {
	plainHardened := allFixes(c.published, nil).on(c.published)
	if !mechanism.LimitViolates(p.Property) || !c.trial.shows(ctx, plainHardened, p) || c.hidesAnotherCause(ctx, config, p) {
		return nil
	}
	key := failureUnder{config, p.Property, p.Identity}
	if _, known := c.limits[key]; !known && c.err == nil {
		c.limits[key], c.err = mechanism.LimitBehind(c.scenario, c.optionsFor(ctx, config), p)
	}
	return c.limits[key]
}

// shows reports whether the run under config fails in the group of p, by anything but a known limit.
func (c *inquiry) shows(ctx context.Context, config protocol.Config, p runner.Problem) bool {
	first, found := c.run(ctx, config).Find(p.Property, p.Group)
	return found && c.limitOfGroup(ctx, config, first) == nil
}

// hidesAnotherCause reports whether the run under config lists only some violations of p's property, and not all of them are limits.
func (c *inquiry) hidesAnotherCause(ctx context.Context, config protocol.Config, p runner.Problem) bool {
	if c.options.EveryViolation || !dropsViolations(c.run(ctx, config).Result, p.Property) {
		return false
	}
	if c.unabridged == nil {
		c.unabridged = newTrial(c.scenario, c.options)
		c.unabridged.options.EveryViolation = true
	}
	whole := *c
	whole.trial = c.unabridged
	_, found := whole.otherThanLimit(ctx, config, p, anyGroup)
	c.err = cmp.Or(c.err, whole.err)
	return found
}

// dropsViolations reports whether the run may have violations of the property that its verdict does not list.
func dropsViolations(r *runner.Result, id string) bool {
	return slices.ContainsFunc(r.Verdicts, func(v property.Verdict) bool {
		return v.Property == id && len(v.Violations) >= property.KeptViolations && v.Count > uint64(len(v.Violations))
	})
}

// limitsIn returns the known limits that the run under config meets.
func (c *inquiry) limitsIn(ctx context.Context, config protocol.Config) (list []Finding) {
	for _, p := range c.run(ctx, config).Ranked() {
		if limit := c.limitBehind(ctx, config, p); limit != nil {
			list = appendNew(list, describeLimit(limit))
		}
	}
	return list
}

// beyondLimits returns [runner.Result.Problems] of the run under config, as they would be without the violations of known limits. Every
// violation of a property is examined, so that a limit hides no later one.
func (c *inquiry) beyondLimits(ctx context.Context, config protocol.Config) (list []runner.Problem) {
	for _, first := range c.run(ctx, config).Problems() {
		if p, found := c.otherThanLimit(ctx, config, first, anyGroup); found {
			list = append(list, p)
		}
	}
	return list
}

const anyGroup = ""

// otherThanLimit returns p if it is no limit. Otherwise it returns the worst violation of p's property in the group that is none.
func (c *inquiry) otherThanLimit(ctx context.Context, config protocol.Config, p runner.Problem, group string) (runner.Problem, bool) {
	if c.limitBehind(ctx, config, p) == nil {
		return p, true
	}
	for _, other := range c.run(ctx, config).Ranked() {
		if other.Property == p.Property && (group == anyGroup || other.Group == group) && c.limitBehind(ctx, config, other) == nil {
			return other, true
		}
	}
	return p, false
}

// limitOfGroup returns the limit behind p, provided that limits cause all violations in p's group. Otherwise it returns nil.
func (c *inquiry) limitOfGroup(ctx context.Context, config protocol.Config, p runner.Problem) *mechanism.Limit {
	if _, other := c.otherThanLimit(ctx, config, p, p.Group); other {
		return nil
	}
	return c.limitBehind(ctx, config, p)
}

// limitWhenMinimized is limitOfGroup for the group of p in the trial of a smaller scenario.
func (c *inquiry) limitWhenMinimized(ctx context.Context, t *trial, config protocol.Config, p runner.Problem) *mechanism.Limit {
	smaller := *c
	smaller.trial = t
	p, _ = selected(smaller.run(ctx, config).Result, p.Property, p.Group)
	return smaller.limitOfGroup(ctx, config, p)
}

// explainLimit minimizes failure p, which the limit causes, so that the limit remains its cause.
func (c *inquiry) explainLimit(ctx context.Context, o shrink.ShrinkOptions, p runner.Problem, limit *mechanism.Limit) (*Failure, error) {
	o.Keep = func(s *format.Scenario, r *runner.Result) bool {
		return c.limitWhenMinimized(ctx, candidateTrial(s, r, o), o.Design.Config, p) == limit
	}
	small, err := shrink.Shrink(ctx, c.scenario, o)
	if err != nil {
		return nil, err
	}
	f := c.minimizedFailure(ctx, o, small, small.Original)
	f.Findings = []Finding{describeLimit(limit)}
	c.underway = f.stopped(nil)
	return f, nil
}

func describeLimit(l *mechanism.Limit) Finding {
	return Finding{Name: l.Name, Title: l.Title, Harm: l.Harm, Limit: true}
}

// limitClause marks a limit, and names the assumption that it breaks.
func limitClause(name string) string {
	for _, l := range mechanism.Limits() {
		if l.Name == name {
			return "a limit of hardened, which assumes that " + l.Breaks.Text
		}
	}
	return "a limit of hardened"
}
