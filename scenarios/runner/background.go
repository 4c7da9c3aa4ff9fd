package runner

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
)

// faultStep injects or arms the fault of a step, at once or after its delay.
func (r *Execution) faultStep(a *format.Fault) done {
	inject := r.tracked(a)
	if a.In == 0 {
		r.arm(a.Plan.When, inject)
		return atOnce
	}
	// The liveness phase cancels this timer. It would fire one of kind Corrupt or Shutdown, which it takes for the fault's end.
	r.after(a.In, faults.Heal, func(r *Execution) {
		if !r.FaultsEnd {
			r.arm(a.Plan.When, inject)
		}
	})
	return atOnce
}

func (r *Execution) hasBackgroundFaults() bool {
	return slices.ContainsFunc(r.At.Steps[1:], func(d format.Due) bool { return d.Step.IsBackgroundFault() })
}

// perturbed reports whether the run is off the default schedule.
func (r *Execution) perturbed() bool {
	return len(r.World.Choices().Deviations()) > 0 || r.hasBackgroundFaults()
}

// injected reports whether package inject added the step. The user cannot act on a warning about such a step.
func (r *Execution) injected(step *format.Step) bool {
	return step.Line == 0 && r.hasBackgroundFaults()
}
