package runner

import (
	"cmp"
	"fmt"

	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/failure"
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

// blockers returns what may have kept a statement from succeeding. It adds the situation and the recent refusals to failed, and returns
// the value of [Failure.Got].
func (r *Execution) blockers(failed *failure.Facts) (b result.Blockers, got string) {
	situations := handle{r}.Situations()
	b = situations.Blockers(failed.Awaited(), failed.Partitions)
	if failed.Step != nil {
		b.BelowMinISR = situations.BelowMinISR(failed.Step.Do, failed.Partitions)
	}
	b.Refusal = r.refusalExpectedBy(*failed)
	b.GroupSync = r.explainGroupOffsets(checkedBy(*failed))
	failed.Situation, got = b.Situation(), failed.Actual
	if b.NotStarted = r.Result.journal.NotStarted(r.Ledger(), failed.Partitions); b.NotStarted != "" {
		got += "; " + b.NotStarted
	} else {
		b.Omitted = situations.MissingRequest(*failed)
	}
	list := r.refusals()
	for _, x := range list[max(len(list)-toldRefusals, 0):] {
		failed.Codes = append(failed.Codes, x.Code)
		got += fmt.Sprintf("; step %d, `%s`, failed with %v", x.Step, x.Text, x.Code)
		if why := r.whyRefused(x); why.RepeatsAStop {
			b.RepeatedStop = cmp.Or(b.RepeatedStop, AtLine(x.Line)+why.String())
		}
	}
	return b, got
}

// whyRefused returns what was in the way of a step. Nothing was if the request took effect, and only its retry was refused.
func (r *Execution) whyRefused(x calls.Refusal) result.Explanation {
	if r.effects.TookEffect(x) {
		return result.Explanation{}
	}
	return handle{r}.Situations().WhyRefused(x)
}

// refusalExpectedBy returns what was in the way of the step that an `expect error` is about. It says nothing for any other statement.
func (r *Execution) refusalExpectedBy(facts failure.Facts) result.Explanation {
	expected, ok := failure.Expected[format.ErrorIs](facts)
	if !ok {
		return result.Explanation{}
	}
	for _, call := range r.watch().calls.All() {
		if call.Step == nil || call.Number != expected.Step {
			continue
		}
		if why := r.whyRefused(call.Refusal(call.Code)); why.Fact != "" {
			return why
		}
	}
	return result.Explanation{}
}

// AtLine says at which line of its file something stands, to stand before it; nothing of what was generated and has no file.
func AtLine(line int) string {
	if line == 0 {
		return ""
	}
	return fmt.Sprintf("line %d: ", line)
}
