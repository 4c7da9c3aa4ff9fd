package explain

import (
	"cmp"
	"context"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/explain/internal/mechanism"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Finding is a published flaw, or a known limit of hardened. `mirrorsim run NAME` runs a flaw's scenario, and a limit's is in
// scenarios/corpus/limits.
type Finding struct {
	Name  string `json:"name"`
	Title string `json:"title"`
	Harm  string `json:"harm"`            // see format.Finding
	Cause string `json:"cause,omitempty"` // the finding that describes the root cause, if this one is a variant
	// SameFix says that the finding's fix removes the failure, but its mechanism was not seen in the run. Title and Harm then do not
	// describe the run.
	SameFix bool `json:"same_fix,omitempty"`
	// Limit says that this is a known limit of hardened, which has no fix. docs/properties.md lists them.
	Limit bool `json:"limit,omitempty"`
}

// Label returns the finding's name, after "has the same fix as" if its mechanism was not seen.
func (f Finding) Label() string {
	if f.SameFix {
		return "has the same fix as " + f.Name
	}
	return f.Name
}

// String returns the label, and the title if it describes the run.
func (f Finding) String() string {
	if f.SameFix {
		return f.Label()
	}
	if f.Limit {
		return f.Name + ": " + f.Title + " (a limit of hardened, with no fix)"
	}
	return f.Name + ": " + f.Title
}

// LeadFindings returns the findings behind the failure that `mirrorsim run` prints first. r is the result of running s with o under d.
// It returns none if the run has no violation or another leader, or if no finding accounts for the violation.
func LeadFindings(ctx context.Context, s *format.Scenario, d *runner.Design, o runner.Options, r *runner.Result) ([]Finding, error) {
	c, err := newInquiry(s, d, o)
	ranked := r.Ranked()
	if err != nil || c.design.Config.Leader != nil || len(ranked) == 0 || ranked[0].Property == runner.Expectation {
		return nil, err
	}
	c.results[c.design.Config] = r
	if limit := c.limitBehind(ctx, c.design.Config, ranked[0]); limit != nil {
		return []Finding{describeLimit(limit)}, c.err
	}
	if foreign, _ := c.foreign(ctx, c.design, ranked[:1]); foreign != nil {
		return nil, c.err
	}
	f := c.attribute(ctx, c.design, ranked[0])
	if f.New != "" {
		return nil, c.err
	}
	return name(c.design.Config, f.cure, f.causes, c.occurred(ctx, c.design.Config, ranked[0])), c.err
}

// mechanisms lists the findings whose evidence precedes a failure, by name.
type mechanisms []string

// occurred returns the mechanisms behind failure p of the run under c.
func (t *trial) occurred(ctx context.Context, c protocol.Config, p runner.Problem) mechanisms {
	key := failureUnder{c, p.Property, p.Sentence}
	if _, known := t.mechanisms[key]; !known && t.err == nil {
		t.mechanisms[key], t.err = mechanism.Occurred(t.scenario, t.optionsFor(ctx, c), p)
	}
	return t.mechanisms[key]
}

// first returns the suspects with those in front whose mechanism occurred, and whose fix addresses it.
func (m mechanisms) first(suspects []*flaw) []*flaw {
	seen := func(f *flaw) bool { return slices.Contains(m, f.finding.Name) && f.fix.addresses(f.finding) }
	rest := slices.DeleteFunc(slices.Clone(suspects), seen)
	return append(slices.DeleteFunc(slices.Clone(suspects), func(f *flaw) bool { return !seen(f) }), rest...)
}

// name returns the findings to report for a cure of c that causes account for. A finding is named if its mechanism occurred and
// the cure addresses it, and a variant is preferred to its root cause. The rest of the cure only has the same fix as some finding.
func name(c protocol.Config, cure fix, causes []*format.Scenario, occurred mechanisms) (list []Finding) {
	if len(causes) == 0 {
		return nil
	}
	candidates := slices.Clone(causes)
	for _, f := range flaws() {
		if f.appliesTo(c) {
			candidates = appendNew(candidates, f.finding)
		}
	}
	isRoot := func(s *format.Scenario) int { return int(id.Bit(s.Finding.Cause == "")) }
	specific := slices.SortedStableFunc(slices.Values(candidates), func(a, b *format.Scenario) int { return isRoot(a) - isRoot(b) })
	open := cure
	report := func(s *format.Scenario, sameFix bool) {
		list = append(list, describe(s, sameFix))
		open = open.without(publishedFix(s).with(mainOptions(s)).decides)
	}
	for _, s := range specific {
		if slices.Contains(occurred, s.Name) && open.addresses(s) {
			report(s, false)
		}
	}
	for _, s := range candidates {
		if root := rootOf(s); len(publishedFix(root)) > 0 && slices.Contains(open, publishedFix(root)[0]) {
			report(root, true)
		}
	}
	if len(list) == 0 { // the cure is no finding's published fix, but a wrong line of each cause has it
		for _, s := range causes {
			report(s, true)
		}
	}
	return list
}

// summary returns findings for a list that covers many runs: a variant stands for itself only if its root cause was not seen.
func summary(findings []Finding, occurred mechanisms) (list []Finding) {
	for _, f := range findings {
		if !f.SameFix && slices.Contains(occurred, f.Cause) {
			f = describe(findingNamed(f.Cause), false)
		}
		list = append(list, f)
	}
	return list
}

func describe(s *format.Scenario, sameFix bool) Finding {
	return Finding{Name: s.Name, Title: s.Title.Text, Harm: s.Finding.Harm, Cause: s.Finding.Cause, SameFix: sameFix}
}

func findingNamed(name string) *format.Scenario {
	return flaws()[slices.IndexFunc(flaws(), func(f *flaw) bool { return f.finding.Name == name })].finding
}

// rootOf returns the finding that describes the root cause of s.
func rootOf(s *format.Scenario) *format.Scenario {
	return findingNamed(cmp.Or(s.Finding.Cause, s.Name))
}
