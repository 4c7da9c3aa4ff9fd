package failover

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// readAttempt delivers what a broker does and is told as it tries to mirror. A deposed leader can fail too, so no broker is left out.
func (r *factReader) readAttempt(h Head, e *event.Event, deliver func(fact)) {
	var cause record.Reason
	switch e.Kind {
	case event.StateEntered:
		deliver((*stateAssumed)(stateFact(h, r.entry(h.at, e.Mirror), e)))
	case event.LookupReturned:
		cause = lookupCause(typed.AsLookupReturned(e))
		r.responded = sourceResponded{Head: h}
		deliver(&r.responded)
	case event.MirrorFetched:
		cause = fetchCause(typed.AsMirrorFetched(e))
		r.responded = sourceResponded{Head: h, Matches: cause == record.NoReason}
		deliver(&r.responded)
	}
	if cause != record.NoReason {
		deliver(&causeSeen{h, cause})
	}
}

// lookupCause returns the reason that the result of an LME lookup justifies, or NoReason.
func lookupCause(lookup typed.LookupReturned) record.Reason {
	switch {
	case lookup.Code == wire.InvalidClusterMirrorState:
		return record.ReverseActive
	case lookup.Code != wire.OK:
		return record.SourceUnreachable
	case !lookup.Found:
		return record.PositionMissing
	}
	return record.NoReason
}

// fetchCause returns the reason that a fetch response justifies, or NoReason.
func fetchCause(fetch typed.MirrorFetched) record.Reason {
	switch {
	case fetch.Diverging, fetch.Code == wire.OffsetOutOfRange:
		return record.SourceDiverged
	case fetch.Code != wire.OK:
		return record.SourceUnreachable
	}
	return record.NoReason
}
