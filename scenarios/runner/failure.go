package runner

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/expect"
)

// Failure is an expectation that was not met, or a step that did not complete. Either Expect or Step is set.
// Verdicts, advice and reports read its facts, and never its sentences.
type Failure struct {
	Line int    // of the scenario
	Text string // the line

	// Actual is what the statement has found. Got is the same, except that package diagnose adds what came before it.
	Actual, Got string
	// Situation describes the topics that were in the statement's way, if package diagnose has found any. That depends on the schedule
	// and on other clusters, so it is no part of Got, by which failures are compared.
	Situation string

	Expect *format.Expect
	Step   *format.Step

	// Part is a simpler expectation that is false too, if the statement stands for many. It may be nil.
	Part  format.Expectation
	Found format.Mismatch
	format.Quantities
	Partitions []format.TP     // the one at fault, if that is known, and then those that the statement names
	Reader     string          // the group or consumer whose skip is the first loss
	Refused    []calls.Refusal // the last few steps that were refused before it
	Codes      []wire.Code     // the unexpected result of a step, and the errors of Refused
}

// Unfinished reports whether f is a step, and not an expectation.
func (f Failure) Unfinished() bool { return f.Expect == nil }

// Is reports whether f and g are the same statement, and have found the same.
func (f Failure) Is(g Failure) bool {
	return f.Line == g.Line && f.Text == g.Text && f.Actual == g.Actual
}

// Do returns the expectation or the action that failed.
func (f Failure) Do() any {
	switch {
	case f.Expect != nil:
		return f.Expect.Do
	case f.Step != nil:
		return f.Step.Do
	}
	return nil
}

// Message returns Got, followed by the situation.
func (f Failure) Message() string {
	switch {
	case f.Situation == "":
		return f.Got
	case f.Unfinished():
		return f.Got + "; at the timeout, " + f.Situation
	}
	return f.Got + "; at the refusal, " + f.Situation
}

// Awaited returns the condition of an until step, or nil.
func (f Failure) Awaited() format.Condition {
	if until, ok := f.Do().(*format.Until); ok {
		return until.Cond
	}
	return nil
}

// IsNoLoss reports whether f is an `expect no-loss`, with or without allowances.
func (f Failure) IsNoLoss() bool {
	e, _ := f.Do().(format.Expectation)
	_, noLoss := expect.AsNoLoss(e)
	return noLoss
}

// CountsLosses reports whether f is an expectation about lost or skipped records.
func (f Failure) CountsLosses() bool {
	switch e := f.Do().(type) {
	case format.GroupReadIs:
		return e.PassedOver
	case format.ReportIs:
		return e.Heading != format.CopiedAgain // the only heading of the loss report that harms no client
	}
	return f.IsNoLoss()
}

// Problem returns f as a problem. An `expect error` keeps its group when the steps before it are removed, which renumbers its step.
func (f Failure) Problem() Problem {
	subject := f.Text
	if _, numbered := f.Do().(format.ErrorIs); numbered {
		subject = number.ReplaceAllString(subject, "#")
	}
	return Problem{Property: Expectation, Sentence: f.Text + ": " + f.Got, Group: GroupOf(Expectation, subject, nil),
		Identity: Identity{Line: f.Line, Found: f.Found}}
}

// LossFirst returns a copy of the failures in the order in which reports show them.
func LossFirst(failures []Failure) []Failure {
	rank := func(f Failure) uint8 { return id.Bit(!f.IsNoLoss()) }
	return slices.SortedStableFunc(slices.Values(failures), func(a, b Failure) int { return cmp.Compare(rank(a), rank(b)) })
}

// AtLine says at which line of its file something stands, to stand before it; nothing of what was generated and has no file.
func AtLine(line int) string {
	if line == 0 {
		return ""
	}
	return fmt.Sprintf("line %d: ", line)
}
