package explain

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
)

// wrongStep says why a violation of kip-step is never known.
const wrongStep = "a step of the KIP was not done as its text says, and no flaw of the design explains that"

func isWrongStep(p runner.Problem) bool { return p.Property == property.KIPStep.String() }

// foreign returns the first of problems that cannot be a known finding or follow from one, and the reason.
func (c *inquiry) foreign(ctx context.Context, d *runner.Design, problems []runner.Problem) (*runner.Problem, string) {
	if i := slices.IndexFunc(problems, isWrongStep); i >= 0 {
		return &problems[i], wrongStep
	}
	for _, p := range problems {
		if p.Property == runner.LeaderContract {
			return &p, "no finding breaks the leader's contract"
		}
		if why := c.introduced(ctx, d, p); why != "" {
			return &p, why
		}
		if p.Property != runner.Expectation && !slices.Contains(format.Properties(), p.Property) {
			return &p, "no finding violates " + p.Property + ", which is not a built-in property"
		}
	}
	return nil, ""
}

// introduced returns "" if the published revision can fail by p as the run under d does. Otherwise it names the cause: the user's
// changes to the protocol, or a change to the code.
func (c *inquiry) introduced(ctx context.Context, d *runner.Design, p runner.Problem) string {
	if c.shows(ctx, difference(d.Config, c.design.Config).without(c.own.decides).on(c.baseline), p) {
		return c.drifted(ctx, p.Property)
	}
	changes := c.own.strings()
	if c.design.Config.Rules != c.baseline.Rules {
		changes = append(changes, "the custom rules")
	}
	return "the run does not fail this way without " + strings.Join(changes, " and ")
}

// knownDespiteUsersFixes reports whether the findings of f account for p even if the run fails that way only with the published fixes
// that the user has set. That is so if the run shows a finding's mechanism, if a finding's scenario has this violation with such
// fixes, or if the scenario cannot finish without them.
func (c *inquiry) knownDespiteUsersFixes(ctx context.Context, d *runner.Design, p runner.Problem, f *Failure) bool {
	if c.baseline == c.published {
		return true
	}
	describes := func(w format.Wrong) bool {
		return w.Revision == c.revision && w.Property == p.Property && len(w.Sets) > 0 &&
			difference(must(w.Config(hardened())), c.published).on(c.baseline) == c.baseline
	}
	for _, finding := range name(d.Config, f.cure, f.causes, c.occurred(ctx, d.Config, p)) {
		if !finding.SameFix || slices.ContainsFunc(findingNamed(finding.Name).Wrong, describes) {
			return true
		}
	}
	published := c.run(ctx, c.published)
	return slices.ContainsFunc(published.Failures, func(x runner.Failure) bool {
		return unfinished(published, x) && !failsAt(c.run(ctx, c.design.Config), x)
	})
}

// needsUsersFixes names the published fixes that the user has set if the run under d fails by p only with them, and otherwise
// returns "". A fix often just lets a run get further, so the minimized scenario decides.
func (c *inquiry) needsUsersFixes(ctx context.Context, d *runner.Design, p runner.Problem) string {
	users, without := difference(c.baseline, c.published), difference(d.Config, c.design.Config).on(c.published)
	if len(users) == 0 || c.shows(ctx, without, p) {
		return ""
	}
	small, err := shrink.Shrink(ctx, c.scenario, c.minimizing(d, p))
	if c.err = cmp.Or(c.err, err); err != nil {
		return ""
	}
	k := newConfirmation(ctx, small.Scenario, d.Config, p, c.options.Invariants)
	if slices.ContainsFunc(k.schedules, func(t *trial) bool { return t.shows(ctx, without, p) }) {
		return ""
	}
	return "the run does not fail this way without " + strings.Join(users.strings(), " and ")
}
