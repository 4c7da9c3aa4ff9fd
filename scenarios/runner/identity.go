package runner

import (
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/scenarios/format"
)

// Identity tells a problem from the others of its property, also in a repetition of its run.
type Identity struct {
	// Of a violation.
	Index  int // in Verdict.Violations
	Site   property.Site
	Detail symptom.Detail

	// Of a failed statement.
	Line  int
	Found format.Mismatch
}

// identityOf returns the identity of the i-th violation of a verdict.
func identityOf(v *property.Verdict, i int) Identity {
	return Identity{Index: i, Site: v.Violations[i].Site, Detail: v.Violations[i].Detail}
}

// In returns the violation of a property that has the identity, if one of the verdicts counts it.
func (x Identity) In(verdicts []property.Verdict, violated string) (property.Violation, bool) {
	for i := range verdicts {
		v := &verdicts[i]
		if v.Property == violated && v.Status == property.Violated && x.Index < len(v.Violations) && identityOf(v, x.Index) == x {
			return v.Violations[x.Index], true
		}
	}
	return property.Violation{}, false
}
