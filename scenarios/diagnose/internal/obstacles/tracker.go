package obstacles

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/runner"
)

// Tracker samples the situation of each refused step, because the ledger moves on.
type Tracker struct {
	run      runner.View
	timeline *timeline.Timeline

	refusals     map[statement]conflict    // the first of each step
	timeouts     map[statement]string      // see BelowMinISR; as of the first timeout of each step
	inTransit    map[timeline.TopicOn]bool // see Topic.wasInTransit; as of the latest request for each topic
	failedWrites map[id.Node]conflict      // the latest write of each client that a copy has refused
	repeatedStop *repeatedStop             // nil unless the latest mirror request is one
}

// NewTracker returns a tracker that has observed nothing.
func NewTracker(t *timeline.Timeline) *Tracker {
	return &Tracker{run: t.Run, timeline: t, refusals: map[statement]conflict{}, timeouts: map[statement]string{},
		inTransit: map[timeline.TopicOn]bool{}, failedWrites: map[id.Node]conflict{}}
}

// Observe takes the next event, after the timeline.
func (k *Tracker) Observe(e *event.Event) {
	switch e.Kind {
	case event.AdminCalled:
		k.noteTransit(typed.AsAdminCalled(e))
		k.noteRepeatedStop(e.Node, typed.AsAdminCalled(e))
	case event.AdminReturned:
		k.noteResponse(e.Node, typed.AsAdminReturned(e))
	case event.ProduceReturned:
		k.noteWrite(e.Node, typed.AsProduceReturned(e))
	case event.TransactionReturned:
		k.blameFailedWrite(e.Node, typed.AsTransactionReturned(e).Code)
	}
	k.noteTimeouts(e)
}
