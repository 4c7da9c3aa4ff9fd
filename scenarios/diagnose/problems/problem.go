package problems

import (
	"cmp"
	"slices"

	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/format"
)

// Kind is the way in which a run went wrong. Within one step, a lower kind is the likelier cause of a higher one.
type Kind uint8

// The kinds of problem.
const (
	Loss Kind = iota
	Refusal
	Violation
	Timeout
	Unmet
	Warning
)

// Problem is one thing that went wrong.
type Problem struct {
	Kind   Kind
	When   timeline.Position
	Line   int      // at fault: that of the cause if it is known, or else that of the statement; 0 if there is none
	Topics []string // the subject; empty if it is not known

	AfterStop int // for a write to an old source, the line of the stop that had moved production away

	Property string        // that is violated, or ""
	Warning  warnings.Kind // "" unless a warning reports it

	Name   string // of the violated property and its harm, or the statement of a warning
	Harm   string // what happened
	Cause  string // what the recorded facts say about why, or ""
	Faults result.FaultsInForce
	Accept string // how the file can accept the harm, or ""
	Detail string // for the verbose report: it replaces Cause and Accept, unless it is ""

	Finding     string // that the facts give as the cause, or ""
	HasOwnCause bool   // it follows from no problem but one with the same Line or AfterStop
	Accepted    bool   // the file does not fail by it
	Provisional bool   // a loss that only the end of the run has decided

	losesData bool // a violation of that harm
}

// sorted returns the problems of several lists, earliest first.
func sorted(lists ...[]Problem) []Problem {
	return slices.SortedStableFunc(slices.Values(slices.Concat(lists...)), func(a, b Problem) int {
		return cmp.Or(cmp.Compare(a.When.Step, b.When.Step), cmp.Compare(a.rank(), b.rank()))
	})
}

// leadWithLosingViolations moves each violation that loses data ahead of the losses of its step in its topic. An earlier loss
// cannot have followed from it.
func leadWithLosingViolations(list []Problem) {
	for i, violation := range list {
		first := slices.IndexFunc(list[:i], func(p Problem) bool {
			return p.Kind == Loss && !p.Accepted && p.When.Step == violation.When.Step && overlap(p.Topics, violation.Topics)
		})
		if violation.losesData && first >= 0 {
			copy(list[first+1:], list[first:i])
			list[first] = violation
		}
	}
}

// rank orders the problems of one step. A provisional loss comes just before the expectations that count it.
func (p Problem) rank() Kind {
	if p.Provisional {
		return Timeout
	}
	return p.Kind
}

// Follows reports whether p can be told as a mere consequence of an earlier problem.
func (p Problem) Follows(earlier Problem) bool {
	if p.HasOwnCause {
		return earlier.HasOwnCause && p.Line == earlier.Line || p.AfterStop > 0 && p.AfterStop == earlier.AfterStop
	}
	if p.Kind == Refusal && p.Cause != "" { // it keeps its own reason
		return false
	}
	if p.Kind == earlier.Kind && p.Cause == "" && slices.Contains(earlier.Faults.Lines, p.Line) {
		return true
	}
	return p.Kind != Warning && overlap(p.Topics, earlier.Topics)
}

// overlap reports whether two subjects may have a topic in common.
func overlap(a, b []string) bool {
	isOpen := func(topics []string) bool { return len(topics) == 0 || slices.Contains(topics, format.AllTopics) }
	return isOpen(a) || isOpen(b) || slices.ContainsFunc(a, func(topic string) bool { return slices.Contains(b, topic) })
}
