package remedy

import (
	"iter"
	"slices"

	"mirrorsim/scenarios/diagnose/problems"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
)

// Proposal is a draft with further edits.
type Proposal struct {
	Draft
	Condition string // under which they are safe, as a clause that can follow "if"; "" if they always are
}

// situation is one problem of a runbook.
type situation struct {
	*runbook
	problems.Problem
	at int // the index of its statement, or the number of statements if it has none
}

// rules are in the order in which they are tried. Those that lead to the file's goal come before those that restore an earlier state.
var rules = []func(situation) []Proposal{
	situation.fixDeadSource,
	situation.dropStepForDeadSource,
	situation.reverseStart,
	situation.promote,
	situation.startMissingClients,
	situation.prepareRequest,
	situation.dropRefusedStep,
	situation.restartMovedProducer,
	situation.syncGroup,
	situation.copyBeforeDeletion,
	situation.orderFailover,
	situation.runMirror,
	situation.awaitLastStop,
}

// Proposals returns the edits that may remove a problem of the scenario that d has.
func Proposals(d Draft, p problems.Problem) iter.Seq[Proposal] {
	return func(yield func(Proposal) bool) {
		r := read(d)
		if r == nil || r.place(p.Line) < 0 || slices.ContainsFunc(r.statements, func(s statement) bool { return s.line == 0 }) {
			return
		}
		tried := [][]Edit{d.Edits()}
		for _, rule := range rules {
			for _, x := range rule(situation{r, p, r.place(p.Line)}) {
				edits := x.Edits()
				if slices.ContainsFunc(tried, func(earlier []Edit) bool { return slices.Equal(earlier, edits) }) {
					continue
				}
				if tried = append(tried, edits); !yield(x) {
					return
				}
			}
		}
	}
}

// concerns reports whether the problem may be about one of some topics.
func (s situation) concerns(topics []string) bool {
	isAmong := func(topic string) bool { return topic == format.AllTopics || slices.Contains(topics, topic) }
	return len(s.Topics) == 0 || slices.ContainsFunc(s.Topics, isAmong)
}

// stops returns the last stop up to the problem, and the first one after it. For a problem without a line, that is every stop.
func (s situation) stops() []request {
	all := s.requests(func(x request) bool { return x.is(format.StopTopics) && s.concerns(x.Topics) })
	if s.Line == End {
		return all
	}
	later := len(lists.Filter(all, func(x request) bool { return x.at <= s.at }))
	return all[max(later-1, 0):min(later+1, len(all))]
}
