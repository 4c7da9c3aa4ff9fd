package shrink

import (
	"testing"

	"go.uber.org/goleak"

	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// failing is F4 in the newer seed without a marker, which violates log-matching.
func failing(t *testing.T) (*format.Scenario, *runner.Design) {
	t.Helper()
	return chosen(t, "F4", "start-stop", "marker=none")
}

// withSets is a scenario of the catalogue under a changed design.
func withSets(t *testing.T, name string, sets ...string) (*format.Scenario, *runner.Design) {
	t.Helper()
	return chosen(t, name, "", sets...)
}

// designOf is the default revision, or the newer seed with changes, as a sweep takes it.
func designOf(t *testing.T, sets ...string) *runner.Design {
	t.Helper()
	revision := ""
	if len(sets) > 0 {
		revision = "start-stop"
	}
	d, err := runner.Choose(&format.Scenario{}, revision, sets)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

// chosen is a scenario of the catalogue under a revision, with changes.
func chosen(t *testing.T, name, revision string, sets ...string) (*format.Scenario, *runner.Design) {
	t.Helper()
	f, err := catalogue.Find(name)
	if err != nil {
		t.Fatal(err)
	}
	s, err := f.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	d, err := runner.Choose(s, revision, sets)
	if err != nil {
		t.Fatal(err)
	}
	return s, d
}

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
