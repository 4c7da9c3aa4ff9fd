package shrink

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/assert"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// meant returns the highest-ranked problem of that property and group, either of which may be empty, or else a *NoFailureError.
// leftOut, which may be nil, selects the expectations on the default schedule, which do not count.
func meant(r *runner.Result, name, property, group string, leftOut func(*runner.Problem) bool) (runner.Problem, error) {
	e := &NoFailureError{Name: name, Property: property, Group: group}
	if r.Hung() {
		e.Hang = r.Breach
	}
	if r.ReachedBound && r.Unknown() {
		e.CutShort = r.CutShort
	}
	for _, p := range r.Ranked() {
		if leftOut != nil && leftOut(&p) {
			e.Calm = true
			continue
		}
		if p.Property == cmp.Or(property, p.Property) && p.Group == cmp.Or(group, p.Group) {
			return p, nil
		}
		if !slices.Contains(e.Fails, p.Property) {
			e.Fails = append(e.Fails, p.Property)
		}
	}
	return runner.Problem{}, e
}

// target is the failure that minimizing keeps.
type target struct {
	runner.Problem
	ahead []runner.Problem // the failures that outrank it in the original run

	statement string // the text of the step or expectation that failed; empty for a violation

	committed bool // it is lost data, and the original run lost a record whose commit a producer was told of
}

func newTarget(r *runner.Result, p runner.Problem) target {
	ranked := r.Ranked()
	ahead := ranked[:slices.IndexFunc(ranked, func(q runner.Problem) bool { return alike(p, q) })]
	t := target{Problem: p, ahead: ahead, committed: p.Harm == property.DataLost && losesCommitted(r)}
	if i := slices.IndexFunc(r.Failures, func(f runner.Failure) bool { return alike(f.Problem(), p) }); i >= 0 {
		t.statement = r.Failures[i].Text
	}
	return t
}

func losesCommitted(r *runner.Result) bool {
	return slices.ContainsFunc(r.Ledger.LossReports(), func(x ledger.LossReport) bool { return len(x.Owed) > 0 })
}

// in returns the target as the run r has it. It must have the same harm, and only failures that outranked it in the original run
// may outrank it. So the lead stays the lead, and no smaller run has a violation that is worse than those of the original.
// If the original lost a committed record, so must r.
func (t target) in(r *runner.Result) (runner.Problem, bool) {
	for _, p := range r.Ranked() {
		if alike(p, t.Problem) {
			return p, !t.committed || losesCommitted(r)
		}
		if !slices.ContainsFunc(t.ahead, func(q runner.Problem) bool { return q.Property == p.Property && q.Harm >= p.Harm }) {
			break
		}
	}
	return runner.Problem{}, false
}

func alike(p, q runner.Problem) bool {
	return p.Property == q.Property && p.Group == q.Group && p.Harm == q.Harm && found(p) == found(q)
}

// found returns what an unmet expectation or unfinished step found. Its group covers only the line, which can fail for unrelated
// reasons. A violation's group already names the failed check, so it yields the zero value.
func found(p runner.Problem) format.Mismatch { return p.Identity.Found }

// NoFailureError says that a run does not fail, or not in the way that is asked for.
type NoFailureError struct {
	Name            string
	Property, Group string   // that were asked for; "" any
	Fails           []string // the properties by which the run fails, each once, but for what is left out
	Calm            bool     // expectations on the calm schedule are left out, and one was not met

	Hang     *assert.Breach // not nil if a leader under test left the run undecided
	CutShort string         // not empty if the run is undecided because it reached the bound on its work
}

// Error is one sentence.
func (e *NoFailureError) Error() string {
	if e.Hang != nil {
		return e.Name + " is inconclusive: " + e.Hang.Error()
	}
	if e.CutShort != "" {
		return e.Name + " is inconclusive: " + e.CutShort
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
