package narrate

import (
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// IntentCause says why a topic's desired state was written, where the state alone does not.
type IntentCause uint8

const (
	plainRequest  IntentCause = iota // a start, stop or pause, or a cause that the events do not show
	resumed                          // the topic was paused
	recovered                        // the number of recovery requests has grown
	sourceDeleted                    // the leader stopped the topic by itself, under source-deleted=stop
)

// topicOn is a topic on one cluster.
type topicOn struct {
	cluster id.Cluster
	topic   id.Topic
}

// stopRequest is an admin's request to stop a topic. Topic 0 stands for the topics that a pattern selects.
type stopRequest struct {
	topicOn
	admin id.Node
	op    uint32
}

// intents infers the cause of each IntentChanged event from the events before it.
type intents struct {
	cluster []id.Cluster // by node
	latest  map[topicOn]typed.IntentChanged
	deleted map[topicOn]bool
	stops   []stopRequest           // that can still take effect
	started map[id.Node]id.Duration // the last start of each node
}

func newIntents(cluster []id.Cluster) *intents {
	return &intents{cluster: cluster, latest: map[topicOn]typed.IntentChanged{}, deleted: map[topicOn]bool{},
		started: map[id.Node]id.Duration{}}
}

// observe takes every event in order, and returns the cause of an IntentChanged event. l may be nil.
func (t *intents) observe(l *checkers.Ledger, e *event.Event) IntentCause {
	switch e.Kind {
	case event.Started:
		t.started[e.Node] = e.At
	case event.TopicRemoved:
		t.deleted[topicOn{t.cluster[e.Node], typed.AsTopicRemoved(e).Topic}] = true
	case event.AdminCalled:
		call := typed.AsAdminCalled(e)
		if action, ok := call.Request.Action(); ok && action == wire.StopMirrorTopics {
			if call.Patterns {
				call.Topic = 0
			}
			t.stops = append(t.stops, stopRequest{topicOn{call.Cluster, call.Topic}, e.Node, call.Op})
		}
	case event.AdminReturned:
		if response := typed.AsAdminReturned(e); response.Code != wire.RequestTimedOut {
			t.stops = slices.DeleteFunc(t.stops, func(s stopRequest) bool { return s.admin == e.Node && s.op == response.Op })
		}
	case event.IntentChanged:
		return t.causeOf(l, e)
	}
	return plainRequest
}

func (t *intents) causeOf(l *checkers.Ledger, e *event.Event) IntentCause {
	intent := typed.AsIntentChanged(e)
	on := topicOn{t.cluster[e.Node], intent.Topic}
	before := t.latest[on]
	t.latest[on] = intent
	requested := func(s stopRequest) bool { return s.topicOn == on || s.topicOn == topicOn{on.cluster, 0} }
	switch {
	case l == nil || e.At == t.started[e.Node]: // a metadata log that starts reports its old records again
		return plainRequest
	case intent.Excluded: // the event has its cause
		return plainRequest
	case intent.Desired == before.Desired && intent.Recoveries > before.Recoveries:
		return recovered
	case intent.Desired == record.WantMirroring && before.Desired == record.WantPaused:
		return resumed
	case intent.Desired == record.WantStopped && !slices.ContainsFunc(t.stops, requested) &&
		t.deleted[topicOn{l.Metadata.SourceCluster(on.cluster, intent.Mirror), intent.Topic}]:
		return sourceDeleted
	}
	return plainRequest
}
