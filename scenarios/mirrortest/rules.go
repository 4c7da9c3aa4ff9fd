package mirrortest

import (
	"cmp"
	"slices"
	"strings"

	"mirrorsim/checkers/property"
	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/runner"
)

const (
	defaultRuleSeeds    = 50
	defaultRuleRevision = "first"
)

// CheckRules tests custom rules where the rest of the protocol cannot repair their mistakes.
//
// It runs the built-in scenarios, without their expect lines, and the generated scenarios of 50 seeds with light faults. It adds
// failbacks with long logs, long truncations, many epochs, offsets up to 9e15 and leader epochs up to 2e9. It runs them all
// first with the revision's safeguards and then without them, and logs the inputs that each rule got. A failure counts only if the run
// passes with the revision's own rules. The default revision is first, under which two clusters can write in the same
// leader epoch. The options [Protocol], [Seeds], [SeedRange], [Invariants], [Sometimes], [Inspect] and [WantViolation] apply.
func CheckRules(t TB, rules protocol.Rules, options ...Option) {
	t.Helper()
	c := configure(t, options)
	if c.strict || c.inject != faults.None || c.rules != nil || c.leader != nil || c.known != nil {
		t.Fatalf("mirrortest: CheckRules does not support Strict, Inject, Rules, Leader or AllowKnown")
	}
	if len(rulesIn(rules)) == 0 {
		t.Fatalf("mirrortest: CheckRules needs at least one rule")
	}
	c.revision, c.rules, c.seeds = cmp.Or(c.revision, defaultRuleRevision), &rules, new(c.seedsOr(t, defaultRuleSeeds))
	safeguarded := &rulePass{config: c, title: "With the safeguards of " + c.revision, flawed: runner.ReliesOnFixes(c.revision) == ""}
	if safeguarded.run(t) {
		return
	}
	off := withoutSafeguards(rules)
	c.sets = slices.Concat(c.sets, off)
	bare := &rulePass{config: c, title: "Without them (" + strings.Join(off, ", ") + ")", flawed: true}
	if bare.run(t) {
		return
	}
	if untested := slices.DeleteFunc(rulesIn(rules), bare.calls.include); len(untested) > 0 {
		t.Fatalf("inconclusive: no passing scenario calls %v under this protocol", untested)
	}
	c.conclude(t, runner.ReliesOnFixes(c.revision))
}

// withoutSafeguards returns the options that turn off what would make up for a wrong rule. With this alignment-wait, alignment
// truncates to the LME under every revision, so the Default of TruncationOffset is the LME's offset and not the log end.
func withoutSafeguards(rules protocol.Rules) []string {
	sets := []string{"divergence=ignore", "alignment-wait=isr-or-all", "absent-replica=fetch-only"}
	if rules.LastMirroredEpoch != nil {
		sets = append(sets, "marker=epoch") // a stored offset would cap the truncation
	}
	if rules.BumpEpoch != nil {
		sets = append(sets, "epoch-floor=unconstrained") // mirroring would have raised the leader epoch already
	}
	return sets
}

// rulePass runs the scenarios of CheckRules under one protocol.
type rulePass struct {
	*config
	title  string
	flawed bool // generated scenarios often fail under this protocol

	calls   ruleCalls // of the runs that count
	counted int
	skipped int // runs that call a rule and fail through no fault of it
}

// run stops the test at the first failure. It reports whether a run showed the wanted violation, and otherwise logs the coverage.
func (p *rulePass) run(t TB) (found bool) {
	t.Helper()
	for _, s := range ruleScenarios(t) {
		if p.try(t, p.trial(s, p.design(t, s)), s.Finding != nil) {
			return true
		}
	}
	written, d := p.counted, p.design(t, nil)
	for i := range uint64(*p.seeds) {
		if p.try(t, p.seeded(d, p.first+i, faults.Light), p.flawed) {
			return true
		}
	}
	t.Logf("%s: %d built-in and %d generated scenarios call a rule. Not counted: %d that fail because of the protocol.\n%s",
		p.title, written, p.counted-written, p.skipped, p.calls.describe(rulesIn(*p.rules)))
	return false
}

// try judges x if it tests a rule. flawed says that x may run into a flaw of the protocol.
func (p *rulePass) try(t TB, x *trial, flawed bool) (found bool) {
	t.Helper()
	var calls ruleCalls
	o := x.options
	o.Protocol.Rules = calls.record(*p.rules)
	result, matches := p.sometimes.observe(t, x, o)
	if len(calls) == 0 {
		return false
	}
	if result.Violated() && failsAnyway(t, x, flawed) {
		p.skipped++
		return false
	}
	p.calls, p.counted = append(p.calls, calls...), p.counted+1
	p.sometimes.add(matches)
	return p.judge(t, x, result).found
}

// failsAnyway reports whether x fails through no fault of its rules.
func failsAnyway(t TB, x *trial, flawed bool) bool {
	t.Helper()
	under := func(rules *protocol.Rules) *runner.Result {
		o := x.options
		o.Protocol.Rules, o.Invariants = rules, nil
		return x.run(t, o).Result
	}
	if under(nil).Violated() {
		return true
	}
	// A flaw may need two clusters to reach one leader epoch. If a valid bump makes them, the flaw is still the protocol's.
	bump := x.options.Protocol.Rules.BumpEpoch
	if bump == nil || !flawed {
		return false
	}
	r := under(&protocol.Rules{BumpEpoch: bump})
	return r.Violated() && !slices.Contains(r.ViolatedProperties(), property.EraBoundary.String())
}
