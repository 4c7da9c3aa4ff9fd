package mechanism

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

// revealing returns the event at which the checker found the violation, or nil.
func (s *scene) revealing() *event.Event { return s.cited(s.Events[1]) }

// hasUnmodifiedSource: the revealing event belongs to a mirror whose source runs unmodified Kafka.
func (s *scene) hasUnmodifiedSource() bool {
	e := s.revealing()
	if e == nil {
		return false
	}
	source := s.ledger.SourceCluster(s.clusterOf(e.Node), e.Mirror)
	return int(source) < len(s.clusters) && s.clusters[source].Unmodified
}

// syncsOf selects the completed metadata syncs of the mirror to which the event belongs.
func (s *scene) syncsOf(of *event.Event) test {
	return func(e *event.Event) bool {
		return e.Kind == event.MirrorSynced && e.Mirror == of.Mirror && s.clusterOf(e.Node) == s.clusterOf(of.Node)
	}
}

// promotedBeforeSync: no sync was completed between the topic's start and the stop that revealed the violation.
func (s *scene) promotedBeforeSync() bool {
	stop := s.revealing()
	intents := s.history.before(stop).where(by(stop.Node), is(func(intent typed.IntentChanged) bool {
		return intent.Topic == stop.Partition.Topic
	}))
	if previousStop := intents.last(desired(record.WantStopped)); previousStop != nil {
		intents = intents.after(previousStop)
	}
	start := intents.first(desired(record.WantMirroring))
	return start != nil && !s.history.after(start).has(s.syncsOf(stop))
}

// syncWasHeldUp: a fault has delayed or repeated a message, or two brokers have run the mirror's sync. Without either, syncs are applied
// in the order in which they read the source.
func (s *scene) syncWasHeldUp() bool {
	syncs := s.history.where(s.syncsOf(s.revealing()))
	moved := syncs.has(func(e *event.Event) bool { return e.Node != syncs[0].Node })
	return moved || s.history.has(is(func(caught typed.Caught) bool { return caught.Became != event.Lost }))
}
