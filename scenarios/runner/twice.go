package runner

import (
	"context"
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/scenarios/format"
	"mirrorsim/sim/choice"
)

// Twice runs a scenario, and again when the first run failed or it always does, and compares the two event by event.
type Twice struct {
	Ctx    context.Context // when it is done, runs end at once
	Always bool
	// Choices is what a test puts in place of the choices of a run; nil outside of tests.
	Choices func(second bool, c choice.Chooser) choice.Chooser
}

// Run answers the first run. The difference is nil when the second run was the same, or was not made. When either run was
// stopped, the answer is the stopped one. A breach need not recur, so a run with one is not compared.
func (t *Twice) Run(s *format.Scenario, o Options) (*Result, *Difference, error) {
	o.Stop = func() bool { return t.Ctx.Err() != nil }
	first := &tracer{}
	r, err := t.once(s, o, first.keep, false)
	if err != nil || r.Stopped || r.Breach != nil || !t.Always && !r.Violated() {
		return r, nil, err
	}
	second := &tracer{want: first.hashes}
	o.Observers = nil                           // they follow one run
	o.CrossCheck = o.CrossCheck || r.Violated() // a failing run gets its second opinion
	again, err := t.once(s, o, second.compare, true)
	if err != nil {
		return nil, nil, err
	}
	if again.Stopped {
		return again, nil, nil
	}
	if again.Hung() && r.Violated() {
		return r, nil, nil
	}
	if again.Breach != nil {
		return again, nil, nil
	}
	if i := slices.IndexFunc(again.Verdicts, isCrossCheck); i >= 0 && !slices.ContainsFunc(r.Verdicts, isCrossCheck) {
		r.Verdicts, r.Crossed = append(r.Verdicts, again.Verdicts[i]), again.Crossed
	}
	differs := second.differs(again)
	if differs == nil && again.Choices != r.Choices {
		differs = &Difference{Index: again.Events, At: again.Virtual, Choices: [2]uint64{r.Choices, again.Choices}}
	}
	return r, differs, nil
}

func isCrossCheck(v property.Verdict) bool { return v.Property == property.Crossed.String() }

func (t *Twice) once(s *format.Scenario, o Options, listen func(*event.Event), second bool) (*Result, error) {
	if t.Choices != nil {
		o.Choices = t.Choices(second, o.Choices)
	}
	return Run(s, o.With(Listener(listen)))
}
