package runner

import (
	"cmp"
	"fmt"

	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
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

// blockers returns what may have kept a statement from succeeding, both as facts and as a message that begins with got.
func (r *Execution) blockers(text, got string) (facts result.Blockers, message failureText) {
	facts = handle{r}.Situations().Blockers(text, got)
	message = failureText{identity: got, situation: facts.Copy.Fact, moment: atTimeout}
	if facts.Failed != nil {
		message.situation = facts.Failed.String()
	}
	if facts.NotStarted = r.Result.journal.NotStarted(r.Ledger(), text, got); facts.NotStarted != "" {
		message.identity += "; " + facts.NotStarted
	}
	list := r.refusals()
	for _, x := range list[max(len(list)-toldRefusals, 0):] {
		message.identity += fmt.Sprintf("; step %d, `%s`, failed with %v", x.Step, x.Text, x.Code)
		if why := r.whyRefused(x); why.RepeatsAStop {
			facts.RepeatedStop = cmp.Or(facts.RepeatedStop, AtLine(x.Line)+why.String())
		}
	}
	return facts, message
}

// whyRefused returns what was in the way of a step. Nothing was if the request took effect, and only its retry was refused.
func (r *Execution) whyRefused(x calls.Refusal) result.Explanation {
	if r.effects.TookEffect(x) {
		return result.Explanation{}
	}
	return handle{r}.Situations().WhyRefused(x)
}

// explainLastFailure adds what was in the way of a step to the failure of its `expect error`. It ignores other expectations.
func (r *Execution) explainLastFailure(e *format.Expect) {
	expected, ok := e.Do.(format.ErrorIs)
	if !ok || r.breached() || r.abandoned() { // such a run records no failure
		return
	}
	for _, call := range r.watch().calls.All() {
		if call.Step == nil || call.Number != expected.Step {
			continue
		}
		if why := r.whyRefused(call.Refusal(call.Code)); why.Fact != "" {
			f := &r.Result.Failures[len(r.Result.Failures)-1]
			f.Got = failureText{identity: f.Got, situation: why.Fact, moment: atRefusal}.String()
			return
		}
	}
}

// AtLine says at which line of its file something stands, to stand before it; nothing of what was generated and has no file.
func AtLine(line int) string {
	if line == 0 {
		return ""
	}
	return fmt.Sprintf("line %d: ", line)
}
