package outcome

import (
	"regexp"
	"slices"

	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

var namedOption = regexp.MustCompile("`([a-z-]+)=([a-z,-]+)`")

// FixOf returns the options that fix a finding's root cause, and their values where the flaw occurs. They are the
// mended options under the latest revision that has the flaw, and those that the fix statement names.
func FixOf(s *format.Scenario) (fix, flawed []runner.Set) {
	if s.Finding != nil && s.Finding.Cause != "" {
		if file, err := findings.Find(s.Finding.Cause); err == nil {
			s, _ = file.Scenario() // it is part of the program
		}
	}
	for _, revision := range []string{Revision, "start-stop", "add-remove"} {
		i := slices.IndexFunc(s.Wrong, func(w format.Wrong) bool { return w.Revision == revision && w.Mend != nil })
		if i < 0 {
			continue
		}
		wrong, _ := runner.Choose(&format.Scenario{Sets: s.Wrong[i].Sets}, revision, nil) // the parser has checked the options
		fixed := runner.Design{Config: wrong.Config, Sets: sets(s.Wrong[i].Mend)}
		for _, match := range namedOption.FindAllStringSubmatch(s.Fix.Text, -1) {
			_ = fixed.Set(match[1], match[2]) // the text may also quote a Kafka config
		}
		for _, o := range fixed.Sets {
			if other := (runner.Set{Name: o.Name, Token: wrong.Config.Get(o.Name)}); other != o {
				flawed = append(flawed, other)
			}
		}
		return fixed.Sets, flawed
	}
	return nil, nil
}

func sets(written []format.Set) (options []runner.Set) {
	for _, o := range written {
		options = append(options, runner.Set{Name: runner.DecisionName(o.Key), Token: o.Token})
	}
	return options
}

// DiffersWhereTheFixActs reports whether the run leaves the design at some step, and there only in facts that the rivals change too.
func (m *Model) DiffersWhereTheFixActs(actual Trace) bool {
	fixed := m.Prediction
	step := fixed.agreed(actual)
	unfixed, err := m.predictWith(m.Rivals)
	if err != nil || step == len(actual) {
		return false
	}
	changed := unfixed.Trace[step].Differing(fixed.Trace[step])
	return !slices.ContainsFunc(actual[step].Differing(fixed.Trace[step]), func(fact Name) bool { return !slices.Contains(changed, fact) })
}

// ShowsFlaw reports whether, with the rivals, the script violates a property and looks different.
func (m *Model) ShowsFlaw() bool {
	p, err := m.predictWith(m.Rivals)
	return err == nil && len(p.Violated) > 0 && m.Matching(nil, p.Trace) == nil
}
