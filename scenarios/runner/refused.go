package runner

import (
	"fmt"

	"mirrorsim/model/wire"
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

// refused says which steps before a failure were refused, to stand behind it; "" for none.
func (r *Execution) refused() string {
	var text string
	list := r.refusals()
	for _, x := range list[max(len(list)-toldRefusals, 0):] {
		text += fmt.Sprintf("; step %d, `%s`, failed with %v", x.Step, x.Text, x.Code)
		if why := (handle{r}).WhyRefused(x); why != "" {
			text += ": " + why
		}
	}
	return text
}

// AtLine says at which line of its file something stands, to stand before it; nothing of what was generated and has no file.
func AtLine(line int) string {
	if line == 0 {
		return ""
	}
	return fmt.Sprintf("line %d: ", line)
}
