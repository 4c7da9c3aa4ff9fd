package checks_test

import (
	"testing"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/property"
)

// An excuse is for one violation: another one of the same property counts, whatever came first.
func TestExcuseIsForOneViolation(t *testing.T) {
	report := func(excused ...bool) property.Verdict {
		var r checks.Tally
		if err := r.Select([]string{property.Durability.String()}); err != nil {
			t.Fatal(err)
		}
		for i, x := range excused {
			r.Violated(property.Durability, property.Violation{Sentence: string(rune('a' + i))})
			if x {
				r.Excused(property.Durability, "unclean election")
				r.Excused(property.Durability, "again")
			}
		}
		return r.Verdict(property.Durability, true)
	}
	for _, c := range []struct {
		excused []bool
		want    property.Status
		kept    string
	}{
		{[]bool{false}, property.Violated, "a"},
		{[]bool{true}, property.NotPromised, "a"},
		{[]bool{true, true}, property.NotPromised, "ab"},
		{[]bool{true, false}, property.Violated, "b"},
		{[]bool{false, true}, property.Violated, "a"},
	} {
		v := report(c.excused...)
		kept := ""
		for _, x := range v.Violations {
			kept += x.Sentence
		}
		if v.Status != c.want || kept != c.kept || v.Status == property.NotPromised && v.Why != "unclean election" {
			t.Errorf("%v: %v %q, %q", c.excused, v.Status, kept, v.Why)
		}
	}
}
