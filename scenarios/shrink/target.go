package shrink

import (
	"slices"

	"mirrorsim/scenarios/runner"
)

// meant is the first problem of that property and group, "" any, that is not left out. leftOut may be nil.
func meant(r *runner.Result, property, group string, leftOut func(*runner.Problem) bool) (runner.Problem, bool) {
	for _, p := range r.Problems() {
		found := true
		switch {
		case property != "" && property != p.Property, leftOut != nil && leftOut(&p):
			continue
		case group != "":
			p, found = r.Find(p.Property, group)
		}
		if found {
			return p, true
		}
	}
	return runner.Problem{}, false
}

// notFailed says that no problem of that property and group was found, and by which properties the run fails. What is left out
// are expectations on the calm schedule; leftOut may be nil.
func notFailed(r *runner.Result, name, property, group string, leftOut func(*runner.Problem) bool) error {
	e := &NoFailureError{Name: name, Property: property, Group: group}
	for _, p := range r.Problems() {
		if leftOut != nil && leftOut(&p) {
			e.Calm = true
			continue
		}
		if !slices.Contains(e.Fails, p.Property) {
			e.Fails = append(e.Fails, p.Property)
		}
	}
	return e
}

// NoFailureError says that a run does not fail, or not in the way that is asked for.
type NoFailureError struct {
	Name            string
	Property, Group string   // that were asked for; "" any
	Fails           []string // the properties by which the run fails, each once, but for what is left out
	Calm            bool     // expectations on the calm schedule are left out, and one was not met
}

// Error is one sentence.
func (e *NoFailureError) Error() string {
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
