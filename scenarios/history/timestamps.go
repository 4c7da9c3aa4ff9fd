package history

import (
	"cmp"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// timestamps has the time of each event that first appended a batch, in the order of the events.
// A history does not store a batch's timestamp, which the checkers need to tell whether a tombstone has expired.
type timestamps []firstAppend

type firstAppend struct {
	event uint64
	at    id.Duration
}

// restore gives the batch of e, if it has one, the time of its origin event. Call it for every event, in order.
func (t *timestamps) restore(e *event.Event) {
	if e.Batch == nil {
		return
	}
	origin := &e.Batch.Origin
	if e.Kind == event.Appended && (typed.AsAppended(e).Origin.Creates() || origin.Event == e.Index) {
		*t = append(*t, firstAppend{e.Index, e.At})
	}
	byEvent := func(x firstAppend, index uint64) int { return cmp.Compare(x.event, index) }
	if i, found := slices.BinarySearchFunc(*t, origin.Event, byEvent); found {
		origin.At = (*t)[i].at
	}
}
