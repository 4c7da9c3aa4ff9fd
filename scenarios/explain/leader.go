package explain

import (
	"context"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// The text's flaws are races, so whether another leader shows one in the same scenario is a matter of timing. The main evidence for a
// leader is therefore that it has followed the text. Only where that is lacking does the kip leader have to show each failure.

// leaderInquiry is a failed run of a leader under test.
type leaderInquiry struct {
	*inquiry
	result *runner.Result
	// risky are the changed options that can add flaws to the text's: all but the fixes, and the text's own words.
	risky fix
	kip   protocol.Config // the same run with the kip leader, and without those
}

// classifyLeader is [Classify] for a leader under test, whose run is r.
func (c *inquiry) classifyLeader(ctx context.Context, r *runner.Result) *Verdict {
	l := leaderInquiry{inquiry: c, result: r}
	l.risky = c.own.without(func(s runner.Set) bool { return protocol.Declared(s).NoWorseThanText(c.revision) })
	l.kip = c.own.without(l.risky.decides).on(c.baseline)
	l.kip.Leader = protocol.KIPLeader()
	l.kip.Leader.Revision = c.revision
	v := &Verdict{Design: c.design, Result: &diagnose.Diagnosis{Result: r}}
	// The first violation of each property comes first, because the earliest one is the closest to the cause.
	for _, p := range slices.Concat(r.Problems(), r.Ranked()) {
		if v.Why = l.whyNew(ctx, p); v.Why != "" {
			v.New = &p
			break
		}
	}
	return v
}

// whyNew says why failure p cannot be put down to the design, or returns "".
func (l leaderInquiry) whyNew(ctx context.Context, p runner.Problem) string {
	nonconformance := l.result.Nonconformance
	switch {
	case isWrongStep(p):
		return wrongStep
	case !l.kip.Leader.Implements(l.revision):
		return "a leader's failures are put down to the design only under " + strings.Join(l.kip.Leader.Revisions, " and ")
	case p.Property == runner.Expectation:
		return l.whyUnmet(ctx, p)
	case p.Property == property.Assertion.String(), !slices.Contains(format.Properties(), p.Property):
		return "no flaw of the KIP's text violates " + p.Property
	case l.followsText():
		return ""
	case violatesAt(l.run(ctx, l.kip).Result, p.Property, p.Identity.Site):
		return ""
	case nonconformance != "":
		return "the kip leader does not fail this way, and " + nonconformance
	}
	return "the kip leader does not fail this way without " + l.riskyOptions()
}

// followsText reports whether the leader has broken no rule, and its rules are no worse than the text.
func (l leaderInquiry) followsText() bool { return l.result.Nonconformance == "" && len(l.risky) == 0 }

func (l leaderInquiry) riskyOptions() string {
	return strings.Join(l.risky.strings(), " and ") + ", which no finding has as its fix"
}

// whyUnmet is whyNew for a false expectation or an unfinished step. Some built-in scenarios expect more than the text gives.
// Any other scenario is the user's own claim, and does not pass while it is false.
func (l leaderInquiry) whyUnmet(ctx context.Context, p runner.Problem) string {
	_, same := l.run(ctx, l.kip).Find(p.Property, p.Group)
	line, builtIn := builtInLine(l.scenario, l.result, p)
	// Such a line describes one of several right outcomes, and the monitor has accepted the leader's.
	leavesChoice := !line.Unfinished() && line.Expect.Calm || l.result.UsedFreedom
	switch {
	case builtIn && (same || leavesChoice && l.followsText()):
		return ""
	case same:
		return "this line of your own scenario is never accepted as known; the kip leader does not meet it either, so suspect the design"
	case l.result.Nonconformance != "":
		return "the kip leader does not fail here, and " + l.result.Nonconformance
	case len(l.risky) > 0:
		return "the kip leader does not fail here without " + l.riskyOptions()
	}
	return "the kip leader does not fail here"
}

// violatesAt reports whether the run r fails the same check of a property on the same partition and cluster.
func violatesAt(r *runner.Result, id string, site property.Site) bool {
	return slices.ContainsFunc(r.Verdicts, func(v property.Verdict) bool {
		return v.Property == id && v.Status == property.Violated &&
			slices.ContainsFunc(v.Violations, func(x property.Violation) bool { return x.Site == site })
	})
}

// builtInLine returns the unmet line p of run r, if s is a built-in scenario that has that line. s may have injected faults.
func builtInLine(s *format.Scenario, r *runner.Result, p runner.Problem) (line runner.Failure, ok bool) {
	file, err := findings.Find(s.Name)
	if err != nil {
		return line, false
	}
	original := must(file.Scenario())
	i := slices.IndexFunc(r.Failures, func(f runner.Failure) bool {
		return f.Line == p.Identity.Line && f.Problem().Group == p.Group && strings.Contains(original.String(), f.Text)
	})
	if i < 0 || original.Story != s.Story {
		return line, false
	}
	return r.Failures[i], true
}
