package mirrortest

import (
	"slices"
	"testing"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// violates runs s as CheckRules does without the safeguards.
func violates(t *testing.T, s *format.Scenario, revision string, rules protocol.Rules) bool {
	t.Helper()
	design, err := runner.Choose(s, revision, withoutSafeguards(rules))
	must(t, err)
	design.Config.Rules = &rules
	result, err := runner.Run(s, runner.Options{Protocol: design.Config})
	must(t, err)
	return result.Violated()
}

func TestRangeScenariosPassRightRules(t *testing.T) {
	right := protocol.Rules{TruncationOffset: func(in protocol.TruncationInput) int64 { return in.Default }}
	for _, s := range rangeScenarios(t) {
		for _, revision := range []string{defaultRuleRevision, "hardened"} {
			if violates(t, s, revision, right) {
				t.Errorf("%s fails under %s", s.Name, revision)
			}
		}
	}
}

func TestRangeScenariosCatchRulesThatAreWrongOnlyForLargeInputs(t *testing.T) {
	offBy := func(by int64, when func(protocol.TruncationInput) bool) protocol.Rules {
		return protocol.Rules{TruncationOffset: func(in protocol.TruncationInput) int64 {
			if in.LastMirroredEpoch >= 0 && when(in) {
				return in.Default + by
			}
			return in.Default
		}}
	}
	for name, rules := range map[string]protocol.Rules{
		"a long log":          offBy(-1, func(in protocol.TruncationInput) bool { return in.Default-in.Log.Start() > 1000 }),
		"a long truncation":   offBy(1, func(in protocol.TruncationInput) bool { return in.Log.End()-in.Default > 1000 }),
		"many later epochs":   offBy(1, func(in protocol.TruncationInput) bool { return in.Log.LatestEpoch()-in.LastMirroredEpoch > 10 }),
		"a high log start":    offBy(1, func(in protocol.TruncationInput) bool { return in.Log.Start() > 1<<40 }),
		"a 32-bit offset":     {TruncationOffset: func(in protocol.TruncationInput) int64 { return int64(int32(in.Default)) }},
		"a 16-bit LME":        {LastMirroredEpoch: func(in protocol.StopInput) int32 { return int32(int16(in.Default)) }},
		"a bump with a limit": {BumpEpoch: func(in protocol.StopInput) int32 { return min(in.Default, 1<<30) }},
	} {
		if !slices.ContainsFunc(rangeScenarios(t), func(s *format.Scenario) bool { return violates(t, s, defaultRuleRevision, rules) }) {
			t.Errorf("no scenario catches the rule that is wrong for %s", name)
		}
	}
}
