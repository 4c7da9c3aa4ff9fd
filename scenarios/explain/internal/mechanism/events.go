package mechanism

import (
	"slices"
	"sort"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// events is a part of a history, in order.
type events []event.Event

// test selects events. A list of tests selects the events that pass all of them.
type test func(*event.Event) bool

func passes(e *event.Event, tests []test) bool {
	return !slices.ContainsFunc(tests, func(t test) bool { return !t(e) })
}

func (h events) where(tests ...test) (list events) {
	for i := range h {
		if passes(&h[i], tests) {
			list = append(list, h[i])
		}
	}
	return list
}

// first returns nil if no event passes, and so does last.
func (h events) first(tests ...test) *event.Event {
	for i := range h {
		if passes(&h[i], tests) {
			return &h[i]
		}
	}
	return nil
}

func (h events) last(tests ...test) *event.Event {
	for i := len(h) - 1; i >= 0; i-- {
		if passes(&h[i], tests) {
			return &h[i]
		}
	}
	return nil
}

func (h events) has(tests ...test) bool { return h.first(tests...) != nil }

// before returns the events that precede e, and after those that follow it. Both are empty if e is nil.
func (h events) before(e *event.Event) events {
	if e == nil {
		return nil
	}
	return h[:h.search(e.Index)]
}

func (h events) after(e *event.Event) events {
	if e == nil {
		return nil
	}
	return h[h.search(e.Index+1):]
}

// search returns the position of the first event whose index is at least the given one.
func (h events) search(index uint64) int {
	return sort.Search(len(h), func(i int) bool { return h[i].Index >= index })
}

// logEnd returns the log end offset of broker n after the events of one partition.
func (h events) logEnd(n id.Node) int64 {
	switch e := h.last(by(n), kind(event.Appended, event.Recovered, event.Truncated, event.ReplicaRemoved)); {
	case e == nil:
		return 0
	case e.Kind == event.Truncated:
		return e.Offset
	default:
		return e.End
	}
}

func kind(kinds ...event.Kind) test {
	return func(e *event.Event) bool { return slices.Contains(kinds, e.Kind) }
}

func by(n id.Node) test { return func(e *event.Event) bool { return e.Node == n } }

// because selects the events of a kind that have one of the causes.
func because[Cause ~uint8](k event.Kind, causes ...Cause) test {
	return func(e *event.Event) bool { return e.Kind == k && slices.Contains(causes, Cause(e.Cause)) }
}

// stored selects the writes of the given mirror states that a coordinator accepted.
func stored(states ...record.State) test {
	return func(e *event.Event) bool {
		return e.Kind == event.StateStored && slices.Contains(states, record.State(e.To))
	}
}

// stopped selects the end of a stop. A new leader of a stopped partition may store STOPPED again.
func stopped(e *event.Event) bool {
	return stored(record.Stopped)(e) && record.State(e.From) != record.Stopped
}

func desired(d record.Desired) test {
	return func(e *event.Event) bool { return e.Kind == event.IntentChanged && record.Desired(e.To) == d }
}

// removal selects truncations that shortened a log.
func removal(e *event.Event) bool { return e.Kind == event.Truncated && e.Offset < e.End }

// covers selects the truncations and compactions whose range includes the offset.
func covers(offset int64) test {
	return func(e *event.Event) bool { return e.Offset <= offset && offset < e.End }
}

// byUser selects the changes of configs, ACLs and partition counts that no mirror made.
func byUser(e *event.Event) bool { return e.Mirror == 0 }

// ownWrite selects the appends that create a batch, as opposed to copying one.
func ownWrite(e *event.Event) bool {
	return e.Kind == event.Appended && event.Origin(e.Cause).Creates()
}

var (
	election        = because(event.PartitionChanged, event.CleanElection, event.UncleanElection)
	uncleanElection = because(event.PartitionChanged, event.UncleanElection)
	created         = because(event.PartitionChanged, event.PartitionCreated)
)
