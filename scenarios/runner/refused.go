package runner

import (
	"cmp"
	"fmt"

	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/failure"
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

// blockers returns what may have kept a statement from succeeding, both as facts and as a message that begins with got. It adds
// the recent refusals to failed.
func (r *Execution) blockers(failed *failure.Facts, got string) (facts result.Blockers, message failureText) {
	facts = handle{r}.Situations().Blockers(failed.Awaited(), failed.Partitions)
	message = failureText{identity: got, situation: facts.Copy.Fact, moment: atTimeout}
	if facts.Failed != nil {
		message.situation = facts.Failed.String()
	}
	if failed.Step != nil {
		facts.BelowMinISR = handle{r}.Situations().BelowMinISR(failed.Step.Do, failed.Partitions)
		message.addSituation(facts.BelowMinISR)
	}
	if facts.NotStarted = r.Result.journal.NotStarted(r.Ledger(), failed.Partitions); facts.NotStarted != "" {
		message.identity += "; " + facts.NotStarted
	}
	list := r.refusals()
	for _, x := range list[max(len(list)-toldRefusals, 0):] {
		failed.Codes = append(failed.Codes, x.Code)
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

// withRefusal adds what was in the way of a step to the message of its `expect error`. It leaves any other message as it is.
func (r *Execution) withRefusal(message failureText, facts failure.Facts) failureText {
	expected, ok := failure.Expected[format.ErrorIs](facts)
	if !ok {
		return message
	}
	for _, call := range r.watch().calls.All() {
		if call.Step == nil || call.Number != expected.Step {
			continue
		}
		if why := r.whyRefused(call.Refusal(call.Code)); why.Fact != "" {
			return failureText{identity: message.String(), situation: why.Fact, moment: atRefusal}
		}
	}
	return message
}

// AtLine says at which line of its file something stands, to stand before it; nothing of what was generated and has no file.
func AtLine(line int) string {
	if line == 0 {
		return ""
	}
	return fmt.Sprintf("line %d: ", line)
}
