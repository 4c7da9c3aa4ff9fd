package explain

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/explain/internal/mechanism"
	"mirrorsim/scenarios/findings"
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
	// describe the run, and the attribution is unconfirmed.
	SameFix bool `json:"same_fix,omitempty"`
	// Limit says that this is a known limit of hardened, which has no fix. docs/properties.md lists them.
	Limit bool `json:"limit,omitempty"`
}

// IsBlamed reports whether f is a flaw whose mechanism was seen. Only then does its workaround apply.
func (f Finding) IsBlamed() bool { return !f.SameFix && !f.Limit }

// Pages names the pages that describe some findings and limits.
func Pages(list []Finding) string {
	var pages []string
	if slices.ContainsFunc(list, func(f Finding) bool { return !f.Limit }) {
		pages = append(pages, "FINDINGS.md")
	}
	if slices.ContainsFunc(list, func(f Finding) bool { return f.Limit }) {
		pages = append(pages, "docs/properties.md#known-limits-of-hardened")
	}
	return strings.Join(pages, " and ")
}

// Label returns the finding's name, after "has the same fix as" if its mechanism was not seen.
func (f Finding) Label() string {
	if f.SameFix {
		return "has the same fix as " + f.Name
	}
	return f.Name
}

// String returns the label, and the title if it describes the run. It marks a limit, and a flaw that is fixed upstream.
func (f Finding) String() string {
	if f.SameFix {
		return f.Label()
	}
	if f.Limit {
		return f.Name + ": " + f.Title + " (" + limitClause(f.Name) + ")"
	}
	if findings.FixedUpstream(f.Name) {
		return f.Name + ": " + f.Title + " (fixed upstream)"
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
	c.results[c.design.Config] = &diagnose.Diagnosis{Result: r}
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
	return c.findingsOf(ctx, c.design.Config, ranked[0], f), c.err
}

// mechanisms lists the findings whose evidence precedes a failure, by name.
type mechanisms []string

// occurred returns the mechanisms behind failure p of the run under c.
func (t *trial) occurred(ctx context.Context, c protocol.Config, p runner.Problem) mechanisms {
	key := failureUnder{c, p.Property, p.Identity}
	if _, known := t.mechanisms[key]; !known && t.err == nil {
		t.mechanisms[key], t.err = mechanism.Occurred(t.scenario, t.optionsFor(ctx, c), p)
		t.err = cmp.Or(t.err, ctx.Err()) // an interrupted run shows no mechanism
	}
	return t.mechanisms[key]
}

// shows reports whether the mechanism of f occurred, and its fix addresses it.
func (m mechanisms) shows(f *flaw) bool {
	return slices.Contains(m, f.finding.Name) && f.fix.addresses(f.finding)
}

// first returns the suspects with those in front that m shows.
func (m mechanisms) first(suspects []*flaw) []*flaw {
	rest := slices.DeleteFunc(slices.Clone(suspects), m.shows)
	return append(slices.DeleteFunc(slices.Clone(suspects), func(f *flaw) bool { return !m.shows(f) }), rest...)
}

// addressedBy reports whether f changes a decision that causes one of the mechanisms.
func (m mechanisms) addressedBy(f fix) bool {
	return slices.ContainsFunc(m, func(name string) bool { return f.addresses(findingNamed(name)) })
}

// flawsOf returns the flaws of c that m shows.
func (m mechanisms) flawsOf(c protocol.Config) []*flaw {
	return slices.DeleteFunc(slices.Clone(flaws()), func(f *flaw) bool { return !m.shows(f) || !f.appliesTo(c) })
}

// harms gives the harm of a violation that a finding's harm stands for.
var harms = map[string]property.Harm{
	"loss": property.DataLost, "divergence": property.LogsDiverged, "consumers": property.ConsumersAffected, "recopy": property.NeedlessRecopy,
}

// preferSeen replaces an unconfirmed cure of failure p by the fixes of findings that p does show, if those work too. The search for a
// cure skips such a finding if its own scenario violates another property. It must still do the same harm as p.
func (c *inquiry) preferSeen(ctx context.Context, config protocol.Config, p runner.Problem, f *Failure, works func(fix) bool) {
	if !unconfirmed(c.findingsOf(ctx, config, p, f)) {
		return
	}
	seen := slices.DeleteFunc(c.occurred(ctx, config, p).flawsOf(config), func(f *flaw) bool {
		harm, rated := harms[f.finding.Finding.Harm]
		return !rated || harm != p.Harm
	})
	cure, _ := cureAmong(config, seen, nil, works)
	if causes := blame(config, cure, seen); len(causes) > 0 {
		f.cure, f.causes = cure, causes
	}
}

// findingsOf returns the findings to report for failure p of the run under config, whose cure and causes f has.
//
// A cure must remove p's whole group, so it can have options for other violations than p. Those are examined only if p itself has a known
// mechanism: each option is then judged by the violation that remains with the rest of the cure and the fix of that mechanism.
func (c *inquiry) findingsOf(ctx context.Context, config protocol.Config, p runner.Problem, f *Failure) []Finding {
	needed, occurred := f.cure, c.occurred(ctx, config, p)
	findings := name(config, needed, f.causes, occurred)
	if !unconfirmed(findings) || len(occurred) == 0 {
		return findings
	}
	var ownFix fix
	for _, seen := range occurred.flawsOf(config) {
		ownFix = ownFix.with(seen.fix)
	}
	for _, option := range f.cure {
		if occurred.addressedBy(fix{option}) {
			continue
		}
		rest := needed.without(fix{option}.decides)
		if occurred.addressedBy(rest) && !c.shows(ctx, rest.on(config), p) { // the option is no part of the cause
			needed = rest
			continue
		}
		others := rest.with(ownFix.without(fix{option}.decides)).on(config)
		if remaining, found := c.run(ctx, others).Find(p.Property, p.Group); found {
			occurred = slices.Concat(occurred, c.occurred(ctx, others, remaining))
		}
	}
	return name(config, needed, f.causes, occurred)
}

// unconfirmed reports whether one of the findings is named only for its fix.
func unconfirmed(findings []Finding) bool {
	return slices.ContainsFunc(findings, func(f Finding) bool { return f.SameFix })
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
	report := func(s *format.Scenario) {
		list = append(list, describe(s, !slices.Contains(occurred, s.Name)))
		open = open.without(publishedFix(s).with(mainOptions(s)).decides)
	}
	for _, name := range occurred { // a revision can have a flaw that the finding's own scenario does not reach under it
		specific = appendNew(specific, findingNamed(name))
	}
	for _, s := range specific {
		if slices.Contains(occurred, s.Name) && open.addresses(s) {
			report(s)
		}
	}
	for _, s := range candidates {
		if root := rootOf(s); len(publishedFix(root)) > 0 && slices.Contains(open, publishedFix(root)[0]) {
			report(root)
		}
	}
	if len(list) == 0 { // the cure is no finding's published fix, but a wrong line of each cause has it
		for _, s := range causes {
			report(s)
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
