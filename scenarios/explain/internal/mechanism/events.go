package mechanism

import (
	"slices"
	"sort"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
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
	e := h.last(by(n), kind(event.Appended, event.Recovered, event.Truncated, event.ReplicaRemoved))
	if e == nil {
		return 0
	}
	switch x := typed.Unpack(e).(type) {
	case typed.Appended:
		return x.LogEnd
	case typed.Recovered:
		return x.LogEnd
	case typed.Truncated:
		return x.LogEnd
	}
	return 0 // the replica was removed
}

// logStart returns the log start offset of broker n after the events of one partition.
func (h events) logStart(n id.Node) (start int64) {
	for _, e := range h.where(by(n), kind(event.StartMoved, event.Recovered, event.Truncated, event.ReplicaRemoved)) {
		switch x := typed.Unpack(&e).(type) {
		case typed.StartMoved:
			start = x.LogStart
		case typed.Recovered:
			start = x.LogStart
		case typed.Truncated:
			if x.Cause == event.RestartedAt || x.LogEnd < start {
				start = x.LogEnd
			}
		default: // the replica was removed
			start = 0
		}
	}
	return start
}

func kind(kinds ...event.Kind) test {
	return func(e *event.Event) bool { return slices.Contains(kinds, e.Kind) }
}

func by(n id.Node) test { return func(e *event.Event) bool { return e.Node == n } }

// is selects the events of T's kind whose fields satisfy the predicate.
func is[T typed.Event](holds func(T) bool) test {
	var blank T
	k := blank.Pack().Kind
	return func(e *event.Event) bool {
		if e.Kind != k {
			return false
		}
		fields, ok := typed.Unpack(e).(T)
		return ok && holds(fields)
	}
}

// stored selects the writes of a mirror state that a coordinator accepted.
func stored(state record.State) test {
	return is(func(write typed.StateStored) bool { return write.State == state })
}

// entered selects the writes that change the mirror state to the given one. A new leader may store the same state again.
func entered(state record.State) test {
	return is(func(write typed.StateStored) bool { return write.State == state && write.Before != state })
}

// failedFor selects the writes of FAILED that give the reason.
func failedFor(reason record.Reason) test {
	return is(func(write typed.StateStored) bool { return write.State == record.Failed && write.Reason == reason })
}

func desired(d record.Desired) test {
	return is(func(intent typed.IntentChanged) bool { return intent.Desired == d })
}

func changedBy(causes ...event.ChangeCause) test {
	return is(func(change typed.PartitionChanged) bool { return slices.Contains(causes, change.Cause) })
}

func appended(origin event.Origin) test {
	return is(func(write typed.Appended) bool { return write.Origin == origin })
}

// appendedInEpoch selects the appends of batches that have the leader epoch.
func appendedInEpoch(epoch int32) test {
	return is(func(write typed.Appended) bool { return write.BatchEpoch == epoch })
}

// writesOffset selects the appends of the batch that includes the offset.
func writesOffset(offset int64) test {
	return is(func(write typed.Appended) bool { return write.BaseOffset <= offset && offset < write.LogEnd })
}

func truncated(cause event.TruncateCause) test {
	return is(func(cut typed.Truncated) bool { return cut.Cause == cause })
}

// truncationOf selects the truncations that removed the offset.
func truncationOf(offset int64) test {
	return is(func(cut typed.Truncated) bool { return cut.LogEnd <= offset && offset < cut.LogEndBefore })
}

// compactionOf selects the compactions of the batch that includes the offset.
func compactionOf(offset int64) test {
	return is(func(batch typed.Compacted) bool { return batch.BaseOffset <= offset && offset < batch.End })
}

// byUser selects the changes of configs, ACLs and partition counts that no mirror made.
func byUser(e *event.Event) bool { return e.Mirror == 0 }

var (
	election        = changedBy(event.CleanElection, event.UncleanElection)
	uncleanElection = changedBy(event.UncleanElection)
	created         = changedBy(event.PartitionCreated)

	// stopped selects the end of a stop.
	stopped = entered(record.Stopped)

	// removal selects truncations that shortened a log.
	removal = is(func(cut typed.Truncated) bool { return cut.LogEnd < cut.LogEndBefore })

	// ownWrite selects the appends that create a batch, as opposed to copying one.
	ownWrite = is(func(write typed.Appended) bool { return write.Origin.Creates() })
)

// registeredLeader returns the leader in the metadata log after the events of one partition on one cluster, or id.None.
func (h events) registeredLeader() id.Node {
	registration := h.last(kind(event.PartitionChanged))
	if registration == nil {
		return id.None
	}
	return typed.AsPartitionChanged(registration).Leader
}

// believesItLeads reports whether broker n takes itself for the leader after the events of one partition.
func (h events) believesItLeads(n id.Node) bool {
	role := h.last(by(n), kind(event.BecameLeader, event.BecameFollower, event.Recovered))
	return role != nil && role.Kind == event.BecameLeader
}
