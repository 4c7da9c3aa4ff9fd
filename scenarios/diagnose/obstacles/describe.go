package obstacles

import (
	"cmp"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
)

// reading is the desired and the actual states of a topic on one cluster.
type reading struct {
	topicOn
	intent
	states []storedState // by partition; empty if the topic does not exist
}

// read returns the present states.
func (k *Tracker) read(at topicOn) reading {
	l := k.run.Ledger()
	r := reading{topicOn: at, intent: k.intentOf(at)}
	for p := (id.Partition{Topic: at.topic}); l.Seek(p) != nil && l.Seek(p).In[at.cluster].Registered; p.Index++ {
		reason, attempts := l.Failure(at.cluster, p)
		r.states = append(r.states, storedState{state: l.State(at.cluster, p), reason: reason, attempts: attempts})
	}
	return r
}

// intentOf takes the desired state from the ledger, which also knows the initial state and deletions.
func (k *Tracker) intentOf(at topicOn) intent {
	l := k.run.Ledger()
	pt := l.Seek(id.Partition{Topic: at.topic})
	if pt == nil || !pt.In[at.cluster].Registered {
		return intent{}
	}
	topic := l.Topics[pt.Topic]
	x := intent{desired: topic.Desired[at.cluster], mirror: topic.Mirror[at.cluster], index: topic.DesiredBy[at.cluster]}
	if seen := k.intents[at].latest; seen.desired == x.desired {
		x.askedBy, x.begun, x.index = seen.askedBy, seen.begun, seen.index
	}
	return x
}

func (r reading) place(index int) place {
	return place{r.cluster, id.Partition{Topic: r.topic, Index: uint16(index)}}
}

// OfTopic returns the present situation of a topic on cluster c.
func (k *Tracker) OfTopic(c id.Cluster, topic id.Topic) *Topic {
	r := k.read(topicOn{c, topic})
	return k.describe(r, r.mirror, format.AllPartitions)
}

// OfPartition is like OfTopic, but for one partition.
func (k *Tracker) OfPartition(c id.Cluster, p id.Partition) *Topic {
	r := k.read(topicOn{c, p.Topic})
	return k.describe(r, r.mirror, int(p.Index))
}

// StopThatMissed returns the stop that has left the topic of p mirroring or paused during the present outage of p on a source, or nil.
// A stop from before that outage, such as that of a drill or of an earlier wave, may have left the topic out on purpose.
func (k *Tracker) StopThatMissed(source id.Cluster, p id.Partition) *format.Step {
	for c := range id.Cluster(k.run.Ledger().Clusters) {
		if followed, ok := k.upstream(topicOn{c, p.Topic}); !ok || followed != source {
			continue
		}
		if stop := k.OfTopic(c, p.Topic).missedBy; stop != nil && k.run.RanInOutage(stop, source, c, p) {
			return stop
		}
	}
	return nil
}

// BeforeLatestIntent returns the situation that a stop or a pause has met, given the desired state until then. The controller must have
// accepted it in the latest event. If a broker has checked the states, any failure came after that check, and is taken back.
func (k *Tracker) BeforeLatestIntent(c id.Cluster, topic id.Topic, desired record.Desired, checked bool) *Topic {
	r := k.read(topicOn{c, topic})
	previous := k.intents[r.topicOn].previous
	r.desired, r.askedBy, r.index = desired, previous.askedBy, previous.index
	for i, stored := range r.states {
		if checked && stored.state == record.Failed {
			r.states[i] = storedState{state: targets[desired]}
		}
	}
	return k.describe(r, r.mirror, format.AllPartitions)
}

// AskedBy returns the step that has asked for the present desired state of a topic on cluster c, or nil if that is not known.
func (k *Tracker) AskedBy(c id.Cluster, topic id.Topic) *format.Step {
	return k.intentOf(topicOn{c, topic}).askedBy
}

// describe returns the situation of one partition or of all, including the copies that depend on it.
func (k *Tracker) describe(r reading, addressed id.Mirror, index int) *Topic {
	t := k.describeAlone(r, addressed, index)
	t.emptySource = k.isEmpty(topicOn{k.run.Ledger().SourceCluster(r.cluster, addressed), r.topic})
	if follows(r.desired) {
		t.missedBy, t.lacksConfig = k.stopWithout(t, r.begun), k.lacksConfig(r)
	}
	t.rival = k.rivalOf(r, addressed)
	chain := k.chainAbove(r.topicOn)
	t.inLoop = slices.Contains(chain, r.cluster)
	for c := range id.Cluster(k.run.Ledger().Clusters) {
		source, ok := k.upstream(topicOn{c, r.topic})
		if ok && source == r.cluster && (!t.inLoop || slices.Contains(chain, c)) {
			onward := k.read(topicOn{c, r.topic})
			t.onward = k.describeAlone(onward, onward.mirror, format.AllPartitions)
			break
		}
	}
	return t
}

// rivalOf returns the topic on another standby of the same source, if that makes the source a doubtful choice for this cluster: the
// other standby has been promoted, or only it has the topic. It returns nil otherwise.
func (k *Tracker) rivalOf(r reading, addressed id.Mirror) *Topic {
	l := k.run.Ledger()
	for c := range id.Cluster(l.Clusters) {
		other := k.intentOf(topicOn{c, r.topic})
		if c == r.cluster || other.desired == record.WantNone || l.SourceCluster(c, other.mirror) != l.SourceCluster(r.cluster, addressed) {
			continue
		}
		if other.desired == record.WantStopped || r.desired == record.WantNone {
			return k.describeAlone(k.read(topicOn{c, r.topic}), other.mirror, format.AllPartitions)
		}
	}
	return nil
}

func (k *Tracker) describeAlone(r reading, addressed id.Mirror, index int) *Topic {
	l, layout := k.run.Ledger(), k.run.Layout()
	t := &Topic{
		name:      layout.TopicName(r.topic),
		cluster:   layout.Names.Cluster(r.cluster),
		exists:    len(r.states) > 0,
		desired:   r.desired,
		askedBy:   r.askedBy,
		addressed: k.mirrorOn(r.cluster, addressed),
	}
	if r.desired == record.WantNone {
		t.lead.source, t.lead.obstacle = k.accessTo(r.place(0), l.SourceCluster(r.cluster, addressed))
		return t
	}
	stored := l.Topics[l.Seek(r.place(0).partition).Topic]
	t.mirror, t.askedAt = k.mirrorOn(r.cluster, r.mirror), r.index
	t.lead = k.leadOf(r, index)
	if t.lead.obstacle.election != nil {
		t.elections = k.electionsFor(r)
	}
	t.stateName = t.lead.state.Name(layout.Names)
	t.uniform = !slices.ContainsFunc(r.states, func(s storedState) bool { return s.state != t.lead.state })
	t.neverStops = r.desired == record.WantStopped && t.lead.state == record.Unknown && !layout.Protocol.StopsUnknown()
	t.hasFailed = k.failedAt[r.topicOn] > t.askedAt
	t.grown = stored.Partitions[r.cluster].Index > t.askedAt
	return t
}

// leadOf returns the partition with an index. If there is none, it returns the first of those furthest from the desired state.
func (k *Tracker) leadOf(r reading, index int) partition {
	if index >= 0 && index < len(r.states) {
		return k.partitionOf(r, index)
	}
	var all []partition
	for i := range r.states {
		all = append(all, k.partitionOf(r, i))
	}
	unsettled := func(p partition) uint8 { return id.Bit(p.state != targets[r.desired]) }
	unreachable := func(p partition) uint8 { return id.Bit(p.source == sourceUnreachable || p.source == sourceTooSlow) }
	dead := func(p partition) uint8 { return id.Bit(p.source == sourceUnreachable && p.obstacle.clause == "") }
	failed := func(p partition) uint8 { return id.Bit(p.state == record.Failed) }
	return slices.MaxFunc(all, func(a, b partition) int {
		return cmp.Or(
			cmp.Compare(unsettled(a), unsettled(b)),
			cmp.Compare(unreachable(a), unreachable(b)),
			cmp.Compare(dead(a), dead(b)),
			cmp.Compare(failed(a), failed(b)),
			cmp.Compare(a.retries, b.retries),
		)
	})
}

func (k *Tracker) partitionOf(r reading, index int) partition {
	l, at, stored := k.run.Ledger(), r.place(index), r.states[index]
	p := partition{
		index:    index,
		state:    stored.state,
		aligning: k.aligning[at],
		promoted: r.desired == record.WantStopped && !l.Seek(at.partition).In[r.cluster].Mirrored,
	}
	p.source, p.obstacle = k.accessTo(at, l.SourceCluster(r.cluster, r.mirror))
	if stored.state == record.Failed {
		p.reason, p.retries = stored.reason, k.retriesAfter(stored.attempts)
	}
	return p
}

// mirrorOn names a mirror of cluster c as a step has to: with its cluster, if another one has a mirror of that name.
func (k *Tracker) mirrorOn(c id.Cluster, m id.Mirror) (x mirror) {
	layout := k.run.Layout()
	name, cluster := layout.Names.Mirror(m), layout.Names.Cluster(c)
	x.ref.Name, x.sync = name, result.SyncInterval(layout.Settings.MetadataRefresh)
	if slices.ContainsFunc(layout.Scenario.Mirrors, func(m format.Mirror) bool { return m.Name == name && m.To != cluster }) {
		x.ref.Cluster = cluster
	}
	if source, exists := k.run.Ledger().Source(c, m); exists {
		x.source = layout.Names.Cluster(source)
	}
	return x
}
