package acceptance

import (
	"regexp"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
)

// SCENARIOS.md pins each case's outcome under each revision. This test adds the wrong lines, which only verify runs.
func TestWrongLinesHoldInAllRevisions(t *testing.T) {
	testenv.Long(t)
	for _, f := range catalogue.All() {
		s, err := f.Scenario()
		if err != nil {
			t.Fatal(err)
		}
		for _, revision := range protocol.Revisions() {
			checks, err := runner.Verify(t.Context(), f.Name, s, &runner.Design{Revision: revision.Name}, 0)
			if err != nil {
				t.Fatal(err)
			}
			for _, c := range checks[1:] {
				if c.Problem != "" {
					t.Errorf("%s: %s", c.Command, c.Problem)
				}
			}
		}
	}
}

// An epoch name allows any higher epoch, so this test holds first to the exact numbers.
func TestEpochNamesAreTheNumbersOfFirst(t *testing.T) {
	testenv.Long(t)
	name, named := regexp.MustCompile(`([@=])e(\d)`), 0
	for _, f := range catalogue.All() {
		if !name.Match(f.Source) {
			continue
		}
		named++
		s, err := testcase.Parse(f.Path, name.ReplaceAll(f.Source, []byte("$1$2")))
		if err != nil {
			t.Fatal(err)
		}
		d, err := runner.Choose(s, "first", nil)
		if err != nil {
			t.Fatal(err)
		}
		r, err := runner.Run(s, runner.Options{Protocol: d.Config})
		if err != nil {
			t.Fatal(err)
		}
		if r.Violated() {
			t.Errorf("%s: %s", f.Name, r.Summary())
		}
	}
	if named == 0 {
		t.Error("no case names an epoch")
	}
}
