package checktest

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// EventOn packs x as an event of node n, without an index or a time.
func EventOn(n id.Node, x typed.Event) event.Event {
	e := x.Pack()
	e.Node = n
	return e
}

// Replace overwrites e with x. The event keeps its node and its place in the history.
func Replace(e *event.Event, x typed.Event) {
	packed := EventOn(e.Node, x)
	packed.Index = e.Index
	packed.At = e.At
	packed.Life = e.Life
	*e = packed
}

// Edit changes the fields of e. It panics if e is not a T.
func Edit[T typed.Event](e *event.Event, change func(*T)) {
	x := typed.Unpack(e).(T)
	change(&x)
	Replace(e, x)
}

// EditIf changes the fields of e if e is a T and change returns true. It reports whether it did.
func EditIf[T typed.Event](e *event.Event, change func(*T) bool) bool {
	x, ok := typed.Unpack(e).(T)
	if !ok || !change(&x) {
		return false
	}
	Replace(e, x)
	return true
}

// EditAll changes the fields of every event that is a T.
func EditAll[T typed.Event](events []event.Event, change func(*T)) {
	for i := range events {
		if _, ok := typed.Unpack(&events[i]).(T); ok {
			Edit(&events[i], change)
		}
	}
}

// StateCommitted is the commit of a stored state.
func StateCommitted(stored typed.StateStored) typed.StateCommitted {
	return typed.StateCommitted{
		Partition:   stored.Partition,
		Mirror:      stored.Mirror,
		State:       stored.State,
		LeaderEpoch: stored.LeaderEpoch,
		StateEpoch:  stored.StateEpoch,
		Run:         stored.Run,
	}
}

// PositionCommitted is the commit of a stored last mirrored epoch and offset.
func PositionCommitted(stored typed.PositionStored) typed.PositionCommitted {
	return typed.PositionCommitted{
		Partition:   stored.Partition,
		Mirror:      stored.Mirror,
		Epoch:       stored.Epoch,
		Offset:      stored.Offset,
		LeaderEpoch: stored.LeaderEpoch,
		Run:         stored.Run,
	}
}

// OffsetCommitted is the commit of a stored group offset.
func OffsetCommitted(stored typed.OffsetStored) typed.OffsetCommitted {
	return typed.OffsetCommitted{
		Partition:  stored.Partition,
		Group:      stored.Group,
		Mirror:     stored.Mirror,
		Offset:     stored.Offset,
		Epoch:      stored.Epoch,
		Generation: stored.Generation,
		Origin:     stored.Origin,
		Tombstone:  stored.Tombstone,
		StoredEnd:  stored.StoredEnd,
	}
}
