package obstacles

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
)

// accepts reports whether the states of a topic allow a request to a mirror.
func (k *Tracker) accepts(goal Goal, r reading, addressed id.Mirror) bool {
	topic := kip1279.Topic{Exists: len(r.states) > 0, Desired: kip1279.Desired(r.Desired.String()), OtherMirror: r.Mirror != addressed}
	for _, s := range r.states {
		topic.States = append(topic.States, kip1279.State(s.State.String()))
	}
	if goal == Recover {
		return slices.Contains(topic.States, kip1279.Failed)
	}
	rules := k.run.Layout().Protocol.RequestRules()
	return rules.Precheck(kipRequests[goal], topic) && rules.Validate(kipRequests[goal], topic) == kip1279.OK
}

// describeForRequest adds the facts that decide whether the addressed mirror could take the topic.
func (k *Tracker) describeForRequest(r reading, goal Goal, addressed id.Mirror) *Topic {
	t := k.describe(r, addressed, format.AllPartitions)
	t.ownMirrorFit, t.wasInTransit = k.accepts(goal, r, r.Mirror), k.inTransit[r.TopicOn]
	source, mirrorExists := k.run.Ledger().Source(r.Cluster, addressed)
	if !mirrorExists || !t.isIdle() {
		return t
	}
	here, there := k.topicNamed(r.Cluster, t.name), k.topicNamed(source, t.name)
	t.hasNamesake = here != 0 && there != 0 && here != there
	t.wasUsed = here != 0 && k.wasUsed(timeline.TopicOn{Cluster: r.Cluster, Topic: here})
	t.needsCopy = here != there && there != 0 && !k.run.Layout().Protocol.RequestRules().CreatesTopic
	t.exclusion = k.exclusionOf(r.Cluster, t.addressed.ref, t.name)
	lastUse := max(k.timeline.Requests.LastWrite(timeline.TopicOn{Cluster: source, Topic: r.Topic}), k.OfTopic(source, r.Topic).askedAt)
	t.sourceInUse = lastUse > t.askedAt || k.namedAsProduction(t.name, r.Begun) == t.addressed.source
	if goal != Start {
		t.leftOutBy = k.startWithout(t, r.Begun)
	}
	return t
}

// topicNamed returns the topic that has a name on cluster c now, or 0.
func (k *Tracker) topicNamed(c id.Cluster, name string) id.Topic {
	l := k.run.Ledger()
	for _, t := range l.Topics {
		if pt := l.Seek(id.Partition{Topic: t.ID}); pt != nil && pt.In[c].Registered && k.run.Layout().TopicName(t.ID) == name {
			return t.ID
		}
	}
	return 0
}

// wasUsed reports whether a topic has ever had a record on its cluster, or is at either end of a mirror there.
func (k *Tracker) wasUsed(at timeline.TopicOn) bool {
	l := k.run.Ledger()
	r := k.read(at)
	for i := range r.states {
		if log := l.StandingLog(l.Seek(r.place(i).Partition), at.Cluster); log != nil && log.End > 0 {
			return true
		}
	}
	return k.timeline.Requests.LastWrite(at) != 0 || r.Desired != record.WantNone || k.OfTopic(at.Cluster, at.Topic).onward != nil
}
