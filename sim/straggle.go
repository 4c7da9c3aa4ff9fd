package sim

import (
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/sim/choice"
)

// A request can wait in a broken connection or in a broker's queue long after its sender has given up. It then meets a later phase of
// the run, which the short delays of other messages never do.

// straggle returns how long a message is held back, and how much later a copy of it arrives. Either may be 0.
func (w *World) straggle(k choice.Key, b wire.Body) (held, echo id.Duration) {
	changesState, retried := wire.ChangesState(b)
	if changesState {
		held = w.longDelay(k, choice.NetHold, w.net.Hold)
	}
	if retried {
		echo = w.longDelay(k, choice.NetEcho, w.net.Echo)
	}
	return held, echo
}

// longDelay asks for no delay, or one from 0.25 s to 56 s. Every doubling is equally likely.
func (w *World) longDelay(k choice.Key, label choice.Label, odds uint16) id.Duration {
	const shortest, doublings, stepsPerDoubling = 250 * id.Millisecond, 8, 4
	k.Label = label
	v := w.choices.Ask(k, doublings*stepsPerDoubling+1, odds)
	if v == 0 {
		return 0
	}
	doubled := shortest << ((v - 1) / stepsPerDoubling)
	return doubled + doubled*id.Duration((v-1)%stepsPerDoubling)/stepsPerDoubling
}
