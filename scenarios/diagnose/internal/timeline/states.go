package timeline

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// Intent is a desired state in a mirror.
type Intent struct {
	Desired record.Desired
	Mirror  id.Mirror
	AskedBy *format.Step // nil if no step is known to have asked for it
	Begun   int          // how many steps had begun
	Event   uint64       // of the event that set it
}

// StoredState is a mirror state as a coordinator has stored it.
type StoredState struct {
	State    record.State
	Reason   record.Reason
	Attempts int
	Event    uint64 // of the event; 0 if it is not known
}

// IntentOf takes the desired state from the ledger, which also knows the initial state and deletions.
func (ms *Mirrors) IntentOf(at TopicOn) Intent {
	l := ms.run.Ledger()
	pt := l.Seek(id.Partition{Topic: at.Topic})
	if pt == nil || !pt.In[at.Cluster].Registered {
		return Intent{}
	}
	topic := l.Topic(pt)
	x := Intent{Desired: topic.Desired[at.Cluster], Mirror: topic.Mirror[at.Cluster], Event: topic.DesiredBy[at.Cluster]}
	if _, seen := ms.intents(at); seen.Desired == x.Desired {
		x.AskedBy, x.Begun, x.Event = seen.AskedBy, seen.Begun, seen.Event
	}
	return x
}

// Upstream returns the cluster that a topic follows, if it is mirroring or paused.
func (ms *Mirrors) Upstream(at TopicOn) (_ id.Cluster, ok bool) {
	x := ms.IntentOf(at)
	if !Follows(x.Desired) {
		return ledger.NoCluster, false
	}
	return ms.run.Ledger().Metadata.Source(at.Cluster, x.Mirror)
}

// PreviousIntent returns the desired state before the latest change. It is the zero value unless an event has set it.
func (ms *Mirrors) PreviousIntent(at TopicOn) Intent {
	previous, _ := ms.intents(at)
	return previous
}

// intents returns the last two desired states that events have set. A recover or a repeated request changes nothing.
func (ms *Mirrors) intents(at TopicOn) (previous, latest Intent) {
	entries := ms.log.Topics[at.Topic]
	for i := range entries {
		if x := &entries[i]; DesiredChanged.On(at.Cluster)(x) && (x.Desired != latest.Desired || x.Mirror != latest.Mirror) {
			previous, latest = latest, Intent{x.Desired, x.Mirror, x.askedBy, x.begun, x.event}
		}
	}
	return previous, latest
}

// LastChange returns the last two states that a coordinator has stored for a partition. Both are zero if it has stored none.
func (ms *Mirrors) LastChange(at PartitionOn) (previous, latest StoredState) {
	entries, stored := ms.log.Parts[at.Partition], StateStored.On(at.Cluster)
	x := entries.Last(ms.log.End(), stored)
	if x == nil {
		return previous, latest
	}
	if y := entries.Last(x.Moment, stored); y != nil {
		previous = StoredState{y.State, y.Reason, y.attempts, y.event}
	}
	previous.State = x.before // a scenario's initial state has no event
	return previous, StoredState{x.State, x.Reason, x.attempts, x.event}
}

// IsRetrying reports whether a mirrored partition has been FAILED since its last successful fetch.
func (ms *Mirrors) IsRetrying(at PartitionOn) bool { return ms.retrying[at] }

// HasFailedSince reports whether a partition of a topic has become FAILED after the event with an index.
func (ms *Mirrors) HasFailedSince(at TopicOn, index uint64) bool {
	failed := func(e *Entry) bool {
		return StateStored.On(at.Cluster)(e) && e.State == record.Failed && e.event > index
	}
	return slices.ContainsFunc(PartitionsOf(ms.run.Ledger(), at.Topic), func(p id.Partition) bool {
		return ms.log.Parts[p].Last(ms.log.End(), failed) != nil
	})
}

// StopWithout returns the latest stop in any mirror between the topic's two clusters, unless a start has made it a drill. It returns nil
// if one of the stops covers the topic, whether or not it succeeded. Only the steps since the topic got the intent x count.
func (ms *Mirrors) StopWithout(at TopicOn, x Intent) *format.Step {
	layout, source := ms.run.Layout(), ""
	if c, exists := ms.run.Ledger().Metadata.Source(at.Cluster, x.Mirror); exists {
		source = layout.Names.Cluster(c)
	}
	var stops []*format.Step
	for _, due := range ms.run.Begun()[x.Begun:] {
		a, ok := due.Step.Do.(*format.Operate)
		if !ok {
			continue
		}
		switch m := layout.Scenario.FindMirror(a.Mirror); {
		case m == nil || m.To != layout.Names.Cluster(at.Cluster) || m.From != source && m.Name != layout.Names.Mirror(x.Mirror):
		case a.Request == format.StartTopics:
			stops = slices.DeleteFunc(stops, func(stop *format.Step) bool { return undoes(a, stop.Do.(*format.Operate)) })
		case a.Request != format.StopTopics:
		case Covers(a, layout.TopicName(at.Topic)) || due.Step.Line == 0:
			return nil
		default:
			stops = append(stops, due.Step)
		}
	}
	if len(stops) == 0 {
		return nil
	}
	return stops[len(stops)-1]
}

// Covers reports whether a request names a topic, or has a pattern that matches it.
func Covers(request *format.Operate, topic string) bool {
	return slices.Contains(request.Topics, topic) || format.MatchesAny(request.Patterns, topic)
}

// undoes reports whether a start covers every topic of a stop.
func undoes(start, stop *format.Operate) bool {
	return len(stop.Patterns) == 0 && !slices.ContainsFunc(stop.Topics, func(topic string) bool { return !Covers(start, topic) })
}

// Follows reports whether a topic with a desired state is mirroring or paused.
func Follows(d record.Desired) bool { return d == record.WantMirroring || d == record.WantPaused }
