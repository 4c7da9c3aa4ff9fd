package explain

import (
	"slices"

	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

func fixOfLine(w format.Wrong) (f fix) {
	for _, s := range w.Mend {
		f = append(f, runner.Set{Name: s.Key, Token: s.Token})
	}
	return f
}

// latestFix returns the fix in the first wrong line of the latest published revision that s has one for, or nil.
func latestFix(s *format.Scenario) fix {
	for _, revision := range []string{"aligned", "start-stop", "add-remove"} {
		if i := slices.IndexFunc(s.Wrong, func(w format.Wrong) bool { return w.Revision == revision }); i >= 0 {
			return fixOfLine(s.Wrong[i])
		}
	}
	return nil
}

// publishedFix returns the options with which the root cause of s passes. Its first option removes the mechanism, and
// the others remove what that option would otherwise lead to.
func publishedFix(s *format.Scenario) fix { return latestFix(rootOf(s)) }

// mainOptions returns the options that remove the mechanism of s: older revisions may need another one than the latest.
func mainOptions(s *format.Scenario) (f fix) {
	for _, line := range []fix{publishedFix(s), latestFix(s), fixOfLine(s.Wrong[0])} {
		f = f.with(line[:min(len(line), 1)])
	}
	return f
}

// addresses reports whether f changes a decision that causes the mechanism of s.
func (f fix) addresses(s *format.Scenario) bool {
	return slices.ContainsFunc(mainOptions(s), f.decides)
}

// completed returns cure with the remaining options of the findings' published fixes, except those that c does not need.
func completed(c protocol.Config, cure fix, findings []Finding, keep fix) fix {
	lacking := allFixes(c, keep)
	for _, finding := range findings {
		if whole := publishedFix(findingNamed(finding.Name)); len(whole) > 0 && cure.decides(whole[0]) {
			cure = cure.with(whole.without(func(s runner.Set) bool { return !lacking.decides(s) || c.Get(s.Name) == s.Token }))
		}
	}
	return cure
}

// stillNeeded returns the options that the whole fix of a root cause needs, and that c lacks. hardened's choice for a decision serves
// too, because hardened has every fix.
func stillNeeded(root *format.Scenario, c protocol.Config) (f fix) {
	complete := hardened()
	for _, option := range findings.Options(root) {
		if token := c.Get(option.Key); token != option.Token && token != complete.Get(option.Key) {
			f = append(f, runner.Set{Name: option.Key, Token: option.Token})
		}
	}
	return f
}
