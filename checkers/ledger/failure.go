package ledger

import (
	"math"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// failure is why the state that was stored last cannot go on, and how often that was so in a row. A FAILED that has no reason
// is no end (demands.go).
type failure struct {
	Reason   record.Reason
	Attempts int16
	Guards   bool // the leader that found no LME had records that mirroring could overwrite

	past    int16 // of Attempts, those from before the mirror last caught up. They are not failures in a row
	counted int16 // the failures that leaders have reported since Attempts was last committed as 0
	steady  steadiness
	resetIn int32 // the state epoch in which Attempts was stored as 0, until that is committed or replaced; otherwise 0

	requested bool // the state that a leader last asked to store is FAILED

	Left departureFromFailed // the latest one. It outlasts the retry, which ends before the mirror has caught up
}

// departureFromFailed is the storing of another state over FAILED.
type departureFromFailed struct {
	At    id.Duration
	After int16 // this many failures in a row
}

// steadiness says how well a leader has mirrored since it last read or wrote its state.
type steadiness uint8

const (
	unsteady steadiness = iota
	entered             // it has entered MIRRORING
	caughtUp            // and then fetched at the source's high watermark
)

// fold takes the reason and the attempts from a state that was stored at the time now.
func (f *failure) fold(stored typed.StateStored, now id.Duration) {
	if stored.Before == record.Failed && stored.State != record.Failed {
		f.Left = departureFromFailed{At: now, After: f.InARow()}
	}
	if stored.Attempts < f.Attempts {
		f.past = 0
	}
	if stored.Attempts == 0 {
		f.resetIn = stored.StateEpoch
	} else if stored.StateEpoch <= f.resetIn {
		f.resetIn = 0
	}
	if now == 0 { // an initial state stands for failures from before the history began
		f.counted = max(stored.Attempts, 0)
		f.requested = stored.State == record.Failed
	}
	f.Reason, f.Attempts = stored.Reason, stored.Attempts
}

// foldCommitted applies that a state with an epoch is committed. A state that is only stored can be lost with its coordinator, so it
// neither resets the count nor ends the failure.
func (f *failure) foldCommitted(state record.State, stateEpoch int32) {
	if state != record.Failed && f.Reason != record.PositionMissing {
		f.Guards = false
	}

	if f.resetIn != 0 && stateEpoch >= f.resetIn {
		f.counted, f.resetIn = 0, 0
	}
}

// foldRequest counts a failure when a leader asks to store it. The leader has failed even if no current coordinator stores that.
func (f *failure) foldRequest(state record.State) {
	if state == record.Failed && !f.requested {
		f.counted = min(f.counted, math.MaxInt16-1) + 1
	}
	f.requested = state == record.Failed
}

// foldProgress applies an event of the current leader. The first fetch that catches up must reset the stored count. A second one
// without a state read or write in between shows that the leader had nothing else to do.
func (f *failure) foldProgress(e *event.Event) {
	switch e.Kind {
	case event.StateEntered:
		f.steady = unsteady
		if typed.AsStateEntered(e).State == record.Mirroring {
			f.steady = entered
		}
	case event.StateReadCalled, event.StateWriteCalled, event.MirrorFetchStopped:
		f.steady = unsteady
	case event.MirrorFetched:
		fetch := typed.AsMirrorFetched(e)
		if !accepted(fetch) || fetch.FetchOffset < fetch.SourceHighWatermark || f.steady == unsteady {
			return
		}
		if f.steady == caughtUp {
			f.past = max(f.Attempts, 0)
		}
		f.steady = caughtUp
	}
}

// InARow returns the number of consecutive failures of a FAILED partition. It does not trust the leader to reset its count, nor to
// raise it only when it fails.
func (f *failure) InARow() int16 { return max(min(f.Attempts-f.past, f.counted), 1) }

func (f *failure) appendState(dst []byte) []byte {
	return Words(dst, uint64(uint16(f.past))<<24|uint64(f.steady)<<16|uint64(f.Reason)<<8|flagBits(f.requested, f.Guards),
		uint64(uint16(f.Left.After))<<48|uint64(uint16(f.resetIn))<<32|uint64(uint16(f.counted))<<16|uint64(uint16(f.Attempts)))
}
