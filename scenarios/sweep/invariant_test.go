package sweep

import (
	"errors"
	"path/filepath"
	"testing"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/runner"
)

//test:race
func TestSweepMinimizesAndResumesInvariants(t *testing.T) {
	never := runner.Invariant{Name: "never", AtEnd: func(*checkers.Ledger) error { return errors.New("always fails") }}
	o := SweepOptions{Count: 2, Shrink: 6, Doom: true, Invariants: []runner.Invariant{never}, Designs: []*runner.Design{designOf(t)}}
	file := filepath.Join(t.TempDir(), "resume.jsonl")
	for range 2 { // the second call reads the file
		r, err := Soak(t.Context(), o, file)
		if err != nil {
			t.Fatal(err)
		}
		if r.Violated != 2 || r.Failures[0].Property != "never" || r.Failures[0].Shrunk == "" || r.Failures[0].Reproduce != "" {
			t.Errorf("%d runs violated, failures %+v", r.Violated, r.Failures)
		}
		for _, p := range r.Properties {
			if (p.Violations > 0) != (p.ID == "never") {
				t.Errorf("%s: %d violations", p.ID, p.Violations)
			}
		}
	}
}
