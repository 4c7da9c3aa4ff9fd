package shrink

import (
	"cmp"
	"slices"

	"mirrorsim/model/assert"
	"mirrorsim/scenarios/runner"
)

// meant returns the first problem of that property and group, "" any, or else a *NoFailureError. leftOut, which may be nil, selects
// the expectations on the calm schedule, which do not count.
func meant(r *runner.Result, name, property, group string, leftOut func(*runner.Problem) bool) (runner.Problem, error) {
	e := &NoFailureError{Name: name, Property: property, Group: group}
	if r.Hung() {
		e.Hang = r.Breach
	}
	for _, p := range r.Problems() {
		if leftOut != nil && leftOut(&p) {
			e.Calm = true
			continue
		}
		if x, found := r.Find(p.Property, cmp.Or(group, p.Group)); found && p.Property == cmp.Or(property, p.Property) {
			return x, nil
		}
		if !slices.Contains(e.Fails, p.Property) {
			e.Fails = append(e.Fails, p.Property)
		}
	}
	return runner.Problem{}, e
}

// NoFailureError says that a run does not fail, or not in the way that is asked for.
type NoFailureError struct {
	Name            string
	Property, Group string   // that were asked for; "" any
	Fails           []string // the properties by which the run fails, each once, but for what is left out
	Calm            bool     // expectations on the calm schedule are left out, and one was not met

	Hang *assert.Breach // not nil if a leader under test left the run undecided
}

// Error is one sentence.
func (e *NoFailureError) Error() string {
	if e.Hang != nil {
		return e.Name + " is inconclusive: " + e.Hang.Error()
	}
	text := e.Name + " does not fail"
	if e.Property != "" {
		text += " by " + e.Property
	}
	if e.Group != "" {
		text += " in group " + e.Group
	}
	if e.Calm {
		text += " (on-schedule calm expectations are skipped)"
	}
	return text
}
