package runner

import (
	"slices"

	"mirrorsim/scenarios/format"
)

func (r *Execution) hasBackgroundFaults() bool {
	return slices.ContainsFunc(r.At.Steps[1:], func(d format.Due) bool { return d.Step.IsBackgroundFault() })
}

// perturbed reports whether the run is off the default schedule.
func (r *Execution) perturbed() bool {
	return len(r.World.Choices().Deviations()) > 0 || r.hasBackgroundFaults()
}
