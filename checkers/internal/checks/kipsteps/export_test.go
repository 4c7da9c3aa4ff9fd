package kipsteps

import (
	"mirrorsim/checkers/internal/checks"
)

// Step is a step's number, such as "Remove 4.4 / Stop 5.2", and its name.
type Step struct{ Number, Name string }

// Steps returns every step that has a check.
func Steps() (all []Step) {
	for _, d := range steps {
		all = append(all, Step{d.number, d.name})
	}
	return all
}

// Exercised returns the steps that c has checked.
func Exercised(c checks.Checker) (list []Step) {
	for i, s := range Steps() {
		if c.(*checker).exercised&(1<<i) != 0 {
			list = append(list, s)
		}
	}
	return list
}
