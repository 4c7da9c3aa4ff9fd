package everypoll

import (
	"mirrorsim/model/id"
	"mirrorsim/sim"
)

// Tap is a [sim.Tap] for which the runner skips no poll. It ignores what it is shown.
type Tap struct{}

// Before implements [sim.Tap].
func (Tap) Before(id.Duration) {}

// Ended implements [sim.Tap].
func (Tap) Ended(sim.Message) {}
