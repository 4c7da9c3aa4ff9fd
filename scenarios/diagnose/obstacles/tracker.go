package obstacles

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/strike"
)

// Run is what a tracker reads of its run.
type Run interface {
	layout.Reader
	Booted() bool
	Calls() *calls.Tracker
	// MirrorFilters returns the filters that a mirror has now.
	MirrorFilters(format.MirrorRef) (m format.Mirror, exists bool)
	// RanInOutage reports whether a step ran during the present outage of p on the source of a standby.
	RanInOutage(step *format.Step, source, standby id.Cluster, p id.Partition) bool
	// FaultsInForce returns the steps whose faults are in force now and match. They may be unknown.
	FaultsInForce(match func(*strike.Use) bool) []*format.Step
}

// Tracker keeps the facts about a run's topics that the ledger lacks. One that has observed no event can still describe the present,
// but without lines.
type Tracker struct {
	run      Run
	intents  map[topicOn]recent[intent]
	states   map[place]recent[storedState]
	written  map[topicOn]uint64 // the event of the latest acknowledged write
	aligning map[place]bool     // see partition.aligning
	failedAt map[topicOn]uint64 // the event that last made a partition FAILED
	frozen   map[id.Node]bool   // by a pause fault
	retrying map[place]bool     // it has been FAILED since its last successful fetch
	slowness map[slowPart]id.Duration
	corrupt  map[replica]int // how many of its batches are

	refusals     map[statement]conflict // the first of each step
	timeouts     map[statement]string   // see BelowMinISR; as of the first timeout of each step
	inTransit    map[topicOn]bool       // see Topic.wasInTransit; as of the latest request for each topic
	failedWrites map[id.Node]conflict   // the latest write of each client that a copy has refused
	repeatedStop *repeatedStop          // nil unless the latest mirror request is one
}

// topicOn is a topic on one cluster.
type topicOn struct {
	cluster id.Cluster
	topic   id.Topic
}

// place is a partition on one cluster.
type place struct {
	cluster   id.Cluster
	partition id.Partition
}

// replica is a partition on one broker.
type replica struct {
	broker    id.Node
	partition id.Partition
}

// recent has the last two values of something that changes.
type recent[T any] struct{ previous, latest T }

// intent is a desired state in a mirror.
type intent struct {
	desired record.Desired
	mirror  id.Mirror
	askedBy *format.Step // nil if no step is known to have asked for it
	begun   int          // how many steps had begun
	index   uint64       // of the event that set it
}

// storedState is a mirror state as a coordinator has stored it.
type storedState struct {
	state    record.State
	reason   record.Reason
	attempts int
	index    uint64 // of the event; 0 if it is not known
}

// NewTracker returns a tracker that has observed nothing.
func NewTracker(run Run) *Tracker {
	return &Tracker{
		run:          run,
		intents:      map[topicOn]recent[intent]{},
		states:       map[place]recent[storedState]{},
		written:      map[topicOn]uint64{},
		aligning:     map[place]bool{},
		failedAt:     map[topicOn]uint64{},
		frozen:       map[id.Node]bool{},
		retrying:     map[place]bool{},
		slowness:     map[slowPart]id.Duration{},
		corrupt:      map[replica]int{},
		refusals:     map[statement]conflict{},
		timeouts:     map[statement]string{},
		inTransit:    map[topicOn]bool{},
		failedWrites: map[id.Node]conflict{},
	}
}

// Observe takes the next event, which the ledger and the calls have already taken.
func (k *Tracker) Observe(e *event.Event) {
	switch e.Kind {
	case event.IntentChanged:
		k.noteIntent(k.run.Layout().Cluster[e.Node], e.Index, typed.AsIntentChanged(e))
	case event.StateStored:
		k.noteState(place{k.run.Layout().Cluster[e.Node], e.Partition}, e.Index, typed.AsStateStored(e))
	case event.NodeSet:
		if set := typed.AsNodeSet(e); set.Hindrance == event.Paused {
			k.frozen[e.Node] = set.Begins
		} else {
			k.slowness[slowPart{e.Node, set.Hindrance}] = set.Delay
		}
	case event.MirrorFetched:
		if typed.AsMirrorFetched(e).Code == wire.OK {
			delete(k.retrying, place{k.run.Layout().Cluster[e.Node], e.Partition})
		}
	case event.Corrupted:
		if at := (replica{e.Node, e.Partition}); typed.AsCorrupted(e).Corrupt {
			k.corrupt[at]++
		} else {
			k.corrupt[at]--
		}
	case event.Crashed:
		delete(k.frozen, e.Node)
	case event.AdminCalled:
		k.noteTransit(typed.AsAdminCalled(e))
		k.noteRepeatedStop(e.Node, typed.AsAdminCalled(e))
	case event.AdminReturned:
		k.noteResponse(e.Node, typed.AsAdminReturned(e))
	case event.ProduceReturned:
		k.noteWrite(e.Node, e.Index, typed.AsProduceReturned(e))
	case event.TransactionReturned:
		k.blameFailedWrite(e.Node, typed.AsTransactionReturned(e).Code)
	}
	k.noteTimeouts(e)
}

func (k *Tracker) noteState(at place, index uint64, x typed.StateStored) {
	previous := k.states[at].latest
	previous.state = x.Before // a scenario's initial state has no event
	k.states[at] = recent[storedState]{previous, storedState{x.State, x.Reason, int(x.Attempts), index}}
	if x.State == record.Failed {
		k.failedAt[topicOn{at.cluster, at.partition.Topic}], k.retrying[at] = index, true
	} else {
		k.aligning[at] = x.State == record.Preparing
	}
}

func (k *Tracker) noteIntent(c id.Cluster, index uint64, change typed.IntentChanged) {
	at := topicOn{c, change.Topic}
	previous := k.intents[at].latest
	if previous.desired == change.Desired && previous.mirror == change.Mirror { // a recover or a repeated request changes nothing
		return
	}
	k.intents[at] = recent[intent]{previous, intent{change.Desired, change.Mirror, k.askerOf(c, change), len(k.run.Begun()), index}}
}

// askerOf returns the step that has asked for a change, or nil.
func (k *Tracker) askerOf(c id.Cluster, change typed.IntentChanged) *format.Step {
	layout := k.run.Layout()
	switch {
	case change.Discovered:
		return nil
	case change.Excluded:
		ref := k.mirrorOn(c, change.Mirror).ref
		return k.excluderOf(c, ref, k.excludingPattern(ref, layout.TopicName(change.Topic)))
	}
	for _, call := range k.run.Calls().Of(layout.Admin[c]) {
		if call.Step != nil && call.InFlight() && k.asksFor(call.Step.Do, change) {
			return call.Step
		}
	}
	return nil
}

func (k *Tracker) asksFor(a format.Act, change typed.IntentChanged) bool {
	layout := k.run.Layout()
	switch a := a.(type) {
	case *format.Operate:
		covers := len(a.Patterns) > 0 || slices.Contains(a.Topics, layout.TopicName(change.Topic))
		return covers && layout.Mirror[a.Mirror.Name] == change.Mirror && GoalOf(a).Desired() == change.Desired
	case *format.DeleteMirror:
		return layout.Mirror[a.Mirror.Name] == change.Mirror && change.Desired == record.WantNone
	}
	return false
}
