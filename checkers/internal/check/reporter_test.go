package check_test

import (
	"testing"

	. "mirrorsim/checkers"
	"mirrorsim/checkers/internal/check"
)

// An excuse is for one violation: another one of the same property counts, whatever came first.
func TestExcuseIsForOneViolation(t *testing.T) {
	report := func(excused ...bool) Verdict {
		var r check.Tally
		if err := r.Select([]string{Durability.String()}); err != nil {
			t.Fatal(err)
		}
		for i, x := range excused {
			r.Violated(Durability, Violation{Sentence: string(rune('a' + i))})
			if x {
				r.Excused(Durability, "unclean election")
				r.Excused(Durability, "again")
			}
		}
		return r.Verdict(Durability, true)
	}
	for _, c := range []struct {
		excused []bool
		want    Status
		kept    string
	}{
		{[]bool{false}, Violated, "a"},
		{[]bool{true}, NotPromised, "a"},
		{[]bool{true, true}, NotPromised, "ab"},
		{[]bool{true, false}, Violated, "b"},
		{[]bool{false, true}, Violated, "a"},
	} {
		v := report(c.excused...)
		kept := ""
		for _, x := range v.Violations {
			kept += x.Sentence
		}
		if v.Status != c.want || kept != c.kept || v.Status == NotPromised && v.Why != "unclean election" {
			t.Errorf("%v: %v %q, %q", c.excused, v.Status, kept, v.Why)
		}
	}
}
