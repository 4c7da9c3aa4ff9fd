package mechanism

import (
	"slices"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// occurredIn returns the findings whose evidence is behind the first violation of the property that a wrong line names.
func occurredIn(t *testing.T, s *format.Scenario, w *format.Wrong) (names []string) {
	t.Helper()
	d, err := runner.Choose(s, "", nil)
	if err == nil {
		d, err = d.Under(w)
	}
	if err != nil {
		t.Fatal(err)
	}
	o := runner.Options{Protocol: d.Config, CrossCheck: true}
	r, err := runner.Run(s, o)
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range r.Problems() {
		if p.Property == w.Property {
			if names, err = Occurred(s, o, p); err != nil {
				t.Fatal(err)
			}
		}
	}
	return names
}

func TestEachFindingsScenarioHasItsEvidence(t *testing.T) {
	testenv.Long(t)
	for _, file := range findings.All() {
		s, err := file.Scenario()
		if err != nil {
			t.Fatal(err)
		}
		if !slices.ContainsFunc(s.Wrong, func(w format.Wrong) bool { return slices.Contains(occurredIn(t, s, &w), s.Name) }) {
			t.Errorf("no violation in %s has the evidence that evidence.go lists for it", s.Name)
		}
	}
	if len(evidence) != len(findings.All()) {
		t.Errorf("evidence.go lists %d findings, and there are %d", len(evidence), len(findings.All()))
	}
}
