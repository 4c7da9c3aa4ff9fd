package obstacles

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Tracker says what is in the way of the steps of one run.
type Tracker struct {
	run      runner.View
	timeline *timeline.Timeline
	sources  *sources
	waits    *waits

	Topics         *topics
	InternalTopics *internalTopics
	Refusals       *refusals
}

// NewTracker returns a tracker that has observed nothing.
func NewTracker(t *timeline.Timeline) *Tracker {
	k := &Tracker{run: t.Run, timeline: t, sources: &sources{t.Run, t}}
	k.Topics = &topics{t.Run, t, k.sources}
	k.waits = &waits{run: t.Run, timeline: t, sources: k.sources, topics: k.Topics}
	k.InternalTopics = &internalTopics{t.Run, k.Topics, k.waits}
	k.Refusals = &refusals{run: t.Run, timeline: t, internalTopics: k.InternalTopics, topics: k.Topics,
		conflicts: map[timeline.Statement]conflict{}, timeouts: map[timeline.Statement]string{},
		inTransit: map[timeline.TopicOn]bool{}, failedWrites: map[id.Node]conflict{}}
	return k
}

// Observe takes the next event, after the timeline.
func (k *Tracker) Observe(e *event.Event) {
	switch e.Kind {
	case event.AdminCalled:
		k.Refusals.noteTransit(typed.AsAdminCalled(e))
		k.waits.noteRepeatedStop(e.Node, typed.AsAdminCalled(e))
	case event.AdminReturned:
		k.Refusals.noteResponse(e.Node, typed.AsAdminReturned(e))
	case event.ProduceReturned:
		k.Refusals.noteWrite(e.Node, typed.AsProduceReturned(e))
	case event.TransactionReturned:
		k.Refusals.blameFailedWrite(e.Node, typed.AsTransactionReturned(e).Code)
	}
	k.Refusals.noteTimeouts(e)
}

// OfPartition returns the present situation of a partition on cluster c.
func (k *Tracker) OfPartition(c id.Cluster, p id.Partition) *Topic {
	r := k.Topics.read(timeline.TopicOn{Cluster: c, Topic: p.Topic})
	return k.Topics.describe(r, r.Mirror, int(p.Index))
}

// BeforeLatestIntent returns the situation that a stop or a pause has met, given the desired state until then. The controller must have
// accepted it in the latest event. If a broker has checked the states, any failure came after that check, and is taken back.
func (k *Tracker) BeforeLatestIntent(c id.Cluster, topic id.Topic, desired record.Desired, checked bool) *Topic {
	r := k.Topics.read(timeline.TopicOn{Cluster: c, Topic: topic})
	previous := k.timeline.Mirrors.PreviousIntent(r.TopicOn)
	r.Desired, r.AskedBy, r.Event = desired, previous.AskedBy, previous.Event
	for i, stored := range r.states {
		if checked && stored.State == record.Failed {
			r.states[i] = timeline.StoredState{State: targets[desired]}
		}
	}
	return k.Topics.describe(r, r.Mirror, format.AllPartitions)
}

// UsedUpRetries reports whether a partition of a mirror is FAILED, and has had all its retries.
func (k *Tracker) UsedUpRetries(c id.Cluster, p id.Partition) bool {
	l := k.run.Ledger()
	_, attempts := l.Mirrors.Failure(c, p)
	return l.State(c, p) == record.Failed && l.Desired(c, p) != record.WantNone && k.Topics.retriesAfter(attempts) == retriesUsedUp
}

// SourceLeaderAnswers reports whether the leader of a mirrored partition would get a response from the leader on its source.
func (k *Tracker) SourceLeaderAnswers(c id.Cluster, p id.Partition) bool {
	l := k.run.Ledger()
	pt := l.Seek(p)
	asker := pt.In[c].Leader
	if asker != id.None && l.Metadata.Nodes[asker].Down {
		return false
	}
	source, ok := l.Metadata.Source(c, l.Topic(pt).Mirror[c])
	return ok && pt.In[source].Registered && k.sources.answers(pt.In[source].Leader, asker)
}

// LacksSource reports whether the leader of a mirrored partition on its source cannot answer it in time, and is not about to be replaced
// by one that can.
func (k *Tracker) LacksSource(c id.Cluster, p id.Partition, source id.Cluster) bool {
	status := k.sources.statusOnSource(timeline.PartitionOn{Cluster: c, Partition: p}, source)
	return status == sourceUnreachable || status == sourceTooSlow
}

// SourceLeaderIsSilent reports whether a mirrored partition would get no response from its source's leader in time, or that source has
// no leader. Another one may be about to take over.
func (k *Tracker) SourceLeaderIsSilent(c id.Cluster, p id.Partition, source id.Cluster) bool {
	pt := k.run.Ledger().Seek(p)
	if source == ledger.NoCluster || !pt.In[source].Registered {
		return false
	}
	leader := pt.In[source].Leader
	return !slices.ContainsFunc(k.sources.askers(pt, c), func(asker id.Node) bool {
		return k.sources.answers(leader, asker) && !k.sources.timesOut(asker, leader)
	})
}
