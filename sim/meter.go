package sim

import (
	"mirrorsim/model/id"
	"mirrorsim/model/node"
)

// A Meter decides how long a world may go on.
type Meter interface {
	// Charge is called after node to has handled an input. If it returns false, the world halts: nothing more happens in it.
	Charge(to id.Node, in node.Input) bool
}

// SetMeter has m charged for every input from now on. A fork does not inherit it.
func (w *World) SetMeter(m Meter) { w.meter = m }

// Halted reports whether the world has ended, by a [World.Failure] or by its [Meter].
func (w *World) Halted() bool { return w.halted }
