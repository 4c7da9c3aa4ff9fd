package obstacles

import (
	"cmp"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
)

// reading is the desired and the actual states of a topic on one cluster.
type reading struct {
	timeline.TopicOn
	timeline.Intent
	states []timeline.StoredState // by partition; empty if the topic does not exist
}

// read returns the present states.
func (k *Tracker) read(at timeline.TopicOn) reading {
	l := k.run.Ledger()
	r := reading{TopicOn: at, Intent: k.timeline.Mirrors.IntentOf(at)}
	for p := (id.Partition{Topic: at.Topic}); l.Seek(p) != nil && l.Seek(p).In[at.Cluster].Registered; p.Index++ {
		reason, attempts := l.Failure(at.Cluster, p)
		r.states = append(r.states, timeline.StoredState{State: l.State(at.Cluster, p), Reason: reason, Attempts: attempts})
	}
	return r
}

func (r reading) place(index int) timeline.PartitionOn {
	return timeline.PartitionOn{Cluster: r.Cluster, Partition: id.Partition{Topic: r.Topic, Index: uint16(index)}}
}

// OfTopic returns the present situation of a topic on cluster c.
func (k *Tracker) OfTopic(c id.Cluster, topic id.Topic) *Topic {
	r := k.read(timeline.TopicOn{Cluster: c, Topic: topic})
	return k.describe(r, r.Mirror, format.AllPartitions)
}

// OfPartition is like OfTopic, but for one partition.
func (k *Tracker) OfPartition(c id.Cluster, p id.Partition) *Topic {
	r := k.read(timeline.TopicOn{Cluster: c, Topic: p.Topic})
	return k.describe(r, r.Mirror, int(p.Index))
}

// BeforeLatestIntent returns the situation that a stop or a pause has met, given the desired state until then. The controller must have
// accepted it in the latest event. If a broker has checked the states, any failure came after that check, and is taken back.
func (k *Tracker) BeforeLatestIntent(c id.Cluster, topic id.Topic, desired record.Desired, checked bool) *Topic {
	r := k.read(timeline.TopicOn{Cluster: c, Topic: topic})
	previous := k.timeline.Mirrors.PreviousIntent(r.TopicOn)
	r.Desired, r.AskedBy, r.Event = desired, previous.AskedBy, previous.Event
	for i, stored := range r.states {
		if checked && stored.State == record.Failed {
			r.states[i] = timeline.StoredState{State: targets[desired]}
		}
	}
	return k.describe(r, r.Mirror, format.AllPartitions)
}

// AskedBy returns the step that has asked for the present desired state of a topic on cluster c, or nil if that is not known.
func (k *Tracker) AskedBy(c id.Cluster, topic id.Topic) *format.Step {
	return k.timeline.Mirrors.IntentOf(timeline.TopicOn{Cluster: c, Topic: topic}).AskedBy
}

// describe returns the situation of one partition or of all, including the copies that depend on it.
func (k *Tracker) describe(r reading, addressed id.Mirror, index int) *Topic {
	t := k.describeAlone(r, addressed, index)
	t.emptySource = k.isEmpty(timeline.TopicOn{Cluster: k.run.Ledger().SourceCluster(r.Cluster, addressed), Topic: r.Topic})
	if timeline.Follows(r.Desired) {
		t.missedBy, t.lacksConfig = k.timeline.Mirrors.StopWithout(r.TopicOn, r.Intent), k.lacksConfig(r)
	}
	t.rival = k.rivalOf(r, addressed)
	chain := k.chainAbove(r.TopicOn)
	t.inLoop = slices.Contains(chain, r.Cluster)
	for c := range id.Cluster(k.run.Ledger().Clusters) {
		source, ok := k.timeline.Mirrors.Upstream(timeline.TopicOn{Cluster: c, Topic: r.Topic})
		if ok && source == r.Cluster && (!t.inLoop || slices.Contains(chain, c)) {
			onward := k.read(timeline.TopicOn{Cluster: c, Topic: r.Topic})
			t.onward = k.describeAlone(onward, onward.Mirror, format.AllPartitions)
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
		other := k.timeline.Mirrors.IntentOf(timeline.TopicOn{Cluster: c, Topic: r.Topic})
		if c == r.Cluster || other.Desired == record.WantNone || l.SourceCluster(c, other.Mirror) != l.SourceCluster(r.Cluster, addressed) {
			continue
		}
		if other.Desired == record.WantStopped || r.Desired == record.WantNone {
			return k.describeAlone(k.read(timeline.TopicOn{Cluster: c, Topic: r.Topic}), other.Mirror, format.AllPartitions)
		}
	}
	return nil
}

func (k *Tracker) describeAlone(r reading, addressed id.Mirror, index int) *Topic {
	l, layout := k.run.Ledger(), k.run.Layout()
	t := &Topic{
		name:      layout.TopicName(r.Topic),
		cluster:   layout.Names.Cluster(r.Cluster),
		exists:    len(r.states) > 0,
		desired:   r.Desired,
		askedBy:   r.AskedBy,
		addressed: k.mirrorOn(r.Cluster, addressed),
	}
	if r.Desired == record.WantNone {
		t.lead.source, t.lead.obstacle = k.accessTo(r.place(0), l.SourceCluster(r.Cluster, addressed))
		return t
	}
	stored := l.Topics[l.Seek(r.place(0).Partition).Topic]
	t.mirror, t.askedAt = k.mirrorOn(r.Cluster, r.Mirror), r.Event
	t.lead = k.leadOf(r, index)
	if t.lead.obstacle.election != nil {
		t.elections = k.electionsFor(r)
	}
	t.stateName = t.lead.state.Name(layout.Names)
	t.uniform = !slices.ContainsFunc(r.states, func(s timeline.StoredState) bool { return s.State != t.lead.state })
	t.neverStops = r.Desired == record.WantStopped && t.lead.state == record.Unknown && !layout.Protocol.StopsUnknown()
	t.hasFailed = k.timeline.Mirrors.HasFailedSince(r.TopicOn, t.askedAt)
	t.grown = stored.Partitions[r.Cluster].Index > t.askedAt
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
	unsettled := func(p partition) uint8 { return id.Bit(p.state != targets[r.Desired]) }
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
		state:    stored.State,
		aligning: k.timeline.Mirrors.IsAligning(at),
		promoted: r.Desired == record.WantStopped && !l.Seek(at.Partition).In[r.Cluster].Mirrored,
	}
	p.source, p.obstacle = k.accessTo(at, l.SourceCluster(r.Cluster, r.Mirror))
	if stored.State == record.Failed {
		p.reason, p.retries = stored.Reason, k.retriesAfter(stored.Attempts)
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
