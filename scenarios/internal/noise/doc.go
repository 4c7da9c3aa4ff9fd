// Package noise locates the network settings of seeded runs. Go has no alias for a variable, so the released variable
// scenarios.Noise reaches the runner through the pointer here.
package noise

import (
	"mirrorsim/model/id"
	"mirrorsim/sim"
)

// Network is what runner.Noise returns. Importing package scenarios points it at scenarios.Noise.
var Network = &sim.Network{Delay: 1 << 12, Jitter: 1 << 14, Phase: 1<<16 - 1, MaxDelay: 100 * id.Millisecond}
