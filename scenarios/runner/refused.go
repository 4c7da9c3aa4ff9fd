package runner

import (
	"cmp"
	"fmt"

	"mirrorsim/model/wire"
	"mirrorsim/scenarios/internal/result"
	"mirrorsim/scenarios/runner/internal/calls"
)

// Refusal is a step that was answered with an error of which no expect error of the scenario speaks.
type Refusal struct {
	Step int       // as expect error counts them, from 1: a repeat is one
	Line int       // of the scenario
	Text string    // the line
	Code wire.Code // the first unexpected error of the step
}

// refusals returns those of the run so far.
func (r *Execution) refusals() []calls.Refusal { return r.watch().calls.Refusals(r.layout) }

func publicRefusals(list []calls.Refusal) (public []Refusal) {
	for _, x := range list {
		public = append(public, Refusal(x))
	}
	return public
}

// toldRefusals is how many refusals a failure is told with, the last ones before it.
const toldRefusals = 3

// blockers returns what may have kept a statement from succeeding, both as facts and as clauses that continue its message, got.
func (r *Execution) blockers(text, got string) (facts result.Blockers, clauses string) {
	if facts.Failed = r.review.FailedMirror(handle{r}, text, got); facts.Failed != nil {
		clauses = "; " + facts.Failed.String()
	}
	if facts.NotStarted = r.Result.journal.NotStarted(r.Ledger(), text, got); facts.NotStarted != "" {
		clauses += "; " + facts.NotStarted
	}
	facts.Misdirected = r.Result.journal.MisdirectedStop(r.Ledger())
	list := r.refusals()
	for _, x := range list[max(len(list)-toldRefusals, 0):] {
		clauses += fmt.Sprintf("; step %d, `%s`, failed with %v", x.Step, x.Text, x.Code)
		if why := (handle{r}).WhyRefused(x); why != nil {
			clauses += ": " + why.String()
			facts.Stopped = cmp.Or(facts.Stopped, why)
		}
	}
	return facts, clauses
}

// AtLine says at which line of its file something stands, to stand before it; nothing of what was generated and has no file.
func AtLine(line int) string {
	if line == 0 {
		return ""
	}
	return fmt.Sprintf("line %d: ", line)
}
