package coordinator

import (
	"mirrorsim/model/internal/plain"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
)

// taken tells whether leaders that know of a partition's state take it over the edge under c, once it is in that state. A legal edge to which a decision leads
// is not taken under its other options.
func (e *Edge) taken(c *protocol.Config) bool {
	switch {
	case e.Unaware:
		return false
	case e.Mark == ifActsFirst:
		return !c.PersistsFirst() && c.FailureIsState()
	case e.Mark == ifFenced:
		_, fences := c.Floor().Bump(1, 1, 0)
		return fences
	case e.Mark == ifRecovers:
		return c.OnDivergence() == protocol.DivergenceFails || c.RecopiesHiddenRecords()
	case e.Mark == ifStopsFailed:
		return c.StopsFailed()
	case e.Mark == ifFailed:
		return c.FailureIsState()
	}
	return true
}

// Taken are the edges, from and to, over which leaders that know of a partition's state take it under c, from UNKNOWN on: those of
// which c leads to the state that they leave.
func Taken(c *protocol.Config) (edges [record.States][record.States]bool) {
	reached := [record.States]bool{record.Unknown: true}
	for more := true; more; {
		more = false
		for _, row := range Machine() {
			for _, e := range row.From {
				if reached[e.State] && e.taken(c) && Legal(e.State, row.State, c) && !edges[e.State][row.State] {
					edges[e.State][row.State], reached[row.State], more = true, true, true
				}
			}
		}
	}
	return edges
}

// Legal tells whether the state to may be stored over the state from (section 3 of the design). A self-edge is always
// legal; it runs the state's action again.
func Legal(from, to record.State, c *protocol.Config) bool {
	return c.Machine().Legal(plain.State(from), plain.State(to))
}

// accepts reports whether the state rec may follow the entry's. With tiered-check=any-state, a failure for tiered storage may also
// follow STOPPED and return to it.
func (e *entry) accepts(rec *record.MirrorState, c *protocol.Config) bool {
	machine := c.Machine()
	if c.FailsTieredInAnyState() && (rec.Reason == record.RemoteStorage || e.state.newest.Reason == record.RemoteStorage) {
		machine.FailsWhenStopped = true
	}
	return machine.Legal(plain.State(e.current()), plain.State(rec.State))
}
