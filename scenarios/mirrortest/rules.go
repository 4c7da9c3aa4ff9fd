package mirrortest

import (
	"cmp"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/runner"
)

// CheckRules tests custom rules where the rest of the protocol cannot repair their mistakes.
//
// It runs the built-in scenarios that call a rule, without their expect lines, first with the revision's safeguards and then without
// them. A run counts only if it passes with the revision's own rules. The default revision is [runner.DefaultRevision], under which
// two clusters can write in the same leader epoch. The options [Protocol], [Invariants] and [WantViolation] apply.
func CheckRules(t TB, rules protocol.Rules, options ...Option) {
	t.Helper()
	c := configure(t, options)
	if c.count > 0 || c.strict || c.inject != faults.None || c.rules != nil || c.leader != nil {
		t.Fatalf("mirrortest: CheckRules does not support Seeds, Strict, Inject, Rules or Leader")
	}
	c.revision, c.rules = cmp.Or(c.revision, runner.DefaultRevision), &rules
	untested := rulesIn(rules)
	if len(untested) == 0 {
		t.Fatalf("mirrortest: CheckRules needs at least one rule")
	}
	for _, sets := range [][]string{c.sets, slices.Concat(c.sets, withoutSafeguards(rules))} {
		c.sets, untested = sets, rulesIn(rules)
		for _, file := range slices.Concat(catalogue.All(), findings.All()) {
			s, err := file.Scenario()
			must(t, err)
			s.Expect, s.Wrong = nil, nil // they describe the built-in rules
			x := c.trial(s, c.design(t, s))
			called := rulesTestedBy(t, x)
			if !slices.ContainsFunc(rulesIn(rules), func(name string) bool { return called[name] }) {
				continue
			}
			untested = slices.DeleteFunc(untested, func(name string) bool { return called[name] })
			if _, found := c.check(t, x); found {
				return
			}
		}
	}
	if len(untested) > 0 {
		t.Fatalf("inconclusive: no passing scenario calls %v under this protocol", untested)
	}
	if c.want != "" {
		t.Fatalf("no run violated %s", c.want)
	}
}

// withoutSafeguards returns the options that turn off what would make up for a wrong rule.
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

func rulesIn(rules protocol.Rules) (names []string) {
	if rules.LastMirroredEpoch != nil {
		names = append(names, "LastMirroredEpoch")
	}
	if rules.TruncationOffset != nil {
		names = append(names, "TruncationOffset")
	}
	if rules.BumpEpoch != nil {
		names = append(names, "BumpEpoch")
	}
	return names
}

// rulesTestedBy returns the rules that x calls, or nil if x would fail through no fault of theirs.
func rulesTestedBy(t TB, x *trial) map[string]bool {
	t.Helper()
	under := func(rules protocol.Rules) *runner.Result {
		o := runner.Options{Protocol: x.options.Protocol, CrossCheck: true}
		o.Protocol.Rules = &rules
		result, err := runner.Run(x.scenario, o)
		must(t, err)
		return result
	}
	called := map[string]bool{}
	if under(protocol.Rules{
		LastMirroredEpoch: func(in protocol.StopInput) int32 { called["LastMirroredEpoch"] = true; return in.Default },
		TruncationOffset:  func(in protocol.TruncationInput) int64 { called["TruncationOffset"] = true; return in.Default },
		BumpEpoch:         func(in protocol.StopInput) int32 { called["BumpEpoch"] = true; return in.Default },
	}).Violated() {
		return nil
	}
	// A finding may need two clusters to reach one leader epoch. If a valid bump makes them, the flaw is still the revision's.
	if bump := x.options.Protocol.Rules.BumpEpoch; bump != nil && x.scenario.Finding != nil {
		r := under(protocol.Rules{BumpEpoch: bump})
		if r.Violated() && !slices.Contains(r.ViolatedProperties(), checkers.EraBoundary.String()) {
			return nil
		}
	}
	return called
}
