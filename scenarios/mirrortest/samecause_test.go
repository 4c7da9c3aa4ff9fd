package mirrortest

import (
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
)

// Plain delta debugging takes this seed to another finding, which the seed's fix does not remove.
func TestSavedScenarioPassesWithTheFixOfItsSeed(t *testing.T) {
	testenv.Long(t)
	small := saved(t, failureOf(t, func(r *recorder) { Sweep(r, faults.Light, SeedRange(7102, 1), Protocol("aligned")) }))
	Run(t, small, Protocol("aligned"), WantViolation("position-durable"))
	Run(t, small, Protocol("aligned", "epoch-source=log"))
}
