package checkers

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// eventOn packs x as an event of node n, without an index or a time.
func eventOn(n id.Node, x typed.Event) event.Event {
	e := x.Pack()
	e.Node = n
	return e
}

// replace overwrites e with x. The event keeps its node and its place in the history.
func replace(e *event.Event, x typed.Event) {
	packed := eventOn(e.Node, x)
	packed.Index = e.Index
	packed.At = e.At
	packed.Life = e.Life
	*e = packed
}

// edit changes the fields of e. It panics if e is not a T.
func edit[T typed.Event](e *event.Event, change func(*T)) {
	x := typed.Unpack(e).(T)
	change(&x)
	replace(e, x)
}

// editIf changes the fields of e if e is a T and change returns true. It reports whether it did.
func editIf[T typed.Event](e *event.Event, change func(*T) bool) bool {
	x, ok := typed.Unpack(e).(T)
	if !ok || !change(&x) {
		return false
	}
	replace(e, x)
	return true
}

// editAll changes the fields of every event that is a T.
func editAll[T typed.Event](events []event.Event, change func(*T)) {
	for i := range events {
		if _, ok := typed.Unpack(&events[i]).(T); ok {
			edit(&events[i], change)
		}
	}
}

// stateCommitted is the commit of a stored state.
func stateCommitted(stored typed.StateStored) typed.StateCommitted {
	return typed.StateCommitted{
		Partition:   stored.Partition,
		Mirror:      stored.Mirror,
		State:       stored.State,
		LeaderEpoch: stored.LeaderEpoch,
		StateEpoch:  stored.StateEpoch,
		Run:         stored.Run,
	}
}

// positionCommitted is the commit of a stored last mirrored epoch and offset.
func positionCommitted(stored typed.PositionStored) typed.PositionCommitted {
	return typed.PositionCommitted{
		Partition:   stored.Partition,
		Mirror:      stored.Mirror,
		Epoch:       stored.Epoch,
		Offset:      stored.Offset,
		LeaderEpoch: stored.LeaderEpoch,
		Run:         stored.Run,
	}
}

// offsetCommitted is the commit of a stored group offset.
func offsetCommitted(stored typed.OffsetStored) typed.OffsetCommitted {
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
