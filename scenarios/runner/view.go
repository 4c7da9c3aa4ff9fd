package runner

import (
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

// View shows a run to its observers. They must change nothing that it returns. Until the run has booted, it has no
// world, and so no ledger, checkers or calls. A view stays valid after the run has ended.
type View struct {
	reader
	r *Execution
}

func (r *Execution) view() View { return View{reader{&r.runState}, r} }

// Booted reports whether all nodes have booted.
func (v View) Booted() bool { return v.r.World != nil }

// Losses counts what the run has lost so far.
func (v View) Losses() expect.Counter { return v.r.judge.losses() }

// Checked returns the run as its waits and expectations see it.
func (v View) Checked() format.View { return v.r.judge.view() }

// MirrorFilters returns the filters that a mirror has now.
func (v View) MirrorFilters(ref format.MirrorRef) (m format.Mirror, exists bool) {
	return v.r.judge.view().MirrorFilters(ref)
}

// Steps returns all steps, with repeats unrolled.
func (v View) Steps() []format.Due { return v.r.At.Steps[1:] }

// Current returns the step that has begun last, or nil.
func (v View) Current() *format.Step { return v.r.At.doing }

// StepsOver reports whether the run will take no further step.
func (v View) StepsOver() bool { return v.r.At.Phase == Finished }

// Result returns what the run has come to. Until the run ends, only its failures are up to date.
func (v View) Result() *Result { return v.r.Result }

// FromGenerator reports whether the scenario comes straight from package generate.
func (v View) FromGenerator() bool { return generated(v.r.Scenario) }

// ResultSoFar is [Execution.ResultSoFar].
func (v View) ResultSoFar() *Result { return v.r.ResultSoFar() }

// Seeded reports whether the choices come from elsewhere than the scenario's own choose lines.
func (v View) Seeded() bool { return v.r.Options.Choices != nil }

// Perturbed reports whether the run is off the default schedule.
func (v View) Perturbed() bool { return v.r.perturbed() }

// Injected reports whether package inject has added a step.
func (v View) Injected(step *format.Step) bool { return step.Line == 0 && v.r.At.hasBackgroundFaults() }

// Unmet returns the failure that an expectation would have now, for an observer that judges it. It does not record that failure.
func (v View) Unmet(e *format.Expect, found string) Failure {
	return v.r.judge.inContext(Failure{Line: e.Line, Text: e.String(), Actual: found, Expect: e})
}
