package main

import (
	"path/filepath"
	"strings"
	"testing"
)

// harmInputs is the directory of resultInputs with the runbooks whose harm a verdict or a hint could hide.
const harmInputs = "harm/"

func TestAHazardsVerdictAgreesWithTheResultTable(t *testing.T) {
	sweeps(t)
	for name, harm := range map[string]string{
		"hazard-with-a-loss":    "2 lost records",
		"tiering-wrong-cluster": "1 topic left unwritable",
	} {
		page := filepath.Join(t.TempDir(), "run.html")
		wantText(t, "run --seeds 0 --report "+page+" "+resultInputs+harmInputs+name+".scn", 1,
			"no user was affected|: only a hazard", "Default schedule: a hazard; "+harm+" violated: ")
		if !strings.Contains(contentOf(t, page), "This run also has "+harm+".") {
			t.Errorf("%s: the HTML report does not state %q", name, harm)
		}
	}
}

func TestAHazardKeepsItsHarmBesideAnUnmetExpectation(t *testing.T) {
	sweeps(t)
	page := filepath.Join(t.TempDir(), "run.html")
	wantText(t, "run --seeds 0 --json --report "+page+" "+resultInputs+"reports/hazard-hides-a-loss.scn", 1, "", `"harm": ?"only-a-hazard"`)
	if !strings.Contains(contentOf(t, page), "This run also has 2 lost records and 1 unmet expectation.") {
		t.Error("the HTML report does not count the unmet expectation")
	}
}
