package result

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// outage measures for how long no cluster accepts the writes of one partition, once one has accepted them or has been asked to.
type outage struct {
	began   bool
	down    bool
	since   id.Duration // if down
	longest id.Duration // of those that have ended
}

func (o *outage) longestAt(now id.Duration) id.Duration {
	if o.down {
		return max(o.longest, now-o.since)
	}
	return o.longest
}

// watchOutages looks again at the partitions that an event can make writable or read-only.
func (j *Journal) watchOutages(l *ledger.Ledger, e *event.Event) {
	switch e.Kind {
	case event.BecameLeader, event.BecameFollower, event.ReplicaFailed, event.ReplicaRemoved, event.WritableChanged,
		event.PartitionChanged:
		if pt := l.Seek(e.Partition); pt != nil {
			j.measure(l, pt)
		}
	case event.IntentSeen:
		j.measureTopic(l, typed.AsIntentSeen(e).Topic)
	case event.TopicRemoved:
		j.measureTopic(l, typed.AsTopicRemoved(e).Topic)
	case event.ConfigChanged:
		j.measureTopic(l, typed.AsConfigChanged(e).Topic)
	case event.NodeSet:
		j.noteHindrance(l, e.Node, typed.AsNodeSet(e))
	case event.Crashed:
		j.noteHindrance(l, e.Node, typed.NodeSet{Hindrance: event.Paused}) // a pause ends with the process
	}
}

// noteHindrance applies the start or the end of a fault that keeps a running broker from taking writes.
func (j *Journal) noteHindrance(l *ledger.Ledger, n id.Node, set typed.NodeSet) {
	switch {
	case n >= id.MaxBrokers:
	case set.Hindrance == event.DiskFull:
		j.fullDisks = withMember(j.fullDisks, n, set.Begins)
	case set.Hindrance == event.Paused:
		j.frozen = withMember(j.frozen, n, set.Begins)
	}
	j.measureAll(l)
}

func withMember(s id.Set, n id.Node, member bool) id.Set {
	if member {
		return s.With(n)
	}
	return s.Without(n)
}

func (j *Journal) measureAll(l *ledger.Ledger) {
	for _, pt := range l.Parts {
		j.measure(l, pt)
	}
}

func (j *Journal) measureTopic(l *ledger.Ledger, t id.Topic) {
	for p := (id.Partition{Topic: t}); l.Seek(p) != nil; p.Index++ {
		j.measure(l, l.Seek(p))
	}
}

func (j *Journal) measure(l *ledger.Ledger, pt *ledger.Part) {
	topic := l.Topics[pt.Topic]
	if topic.Internal {
		return
	}
	var exists, writable, promoted bool
	for c, cp := range pt.In {
		exists = exists || cp.Registered
		promoted = promoted || cp.Registered && topic.Desired[c] == record.WantStopped
		leads := l.PartWritable(pt, id.Cluster(c)) && !l.Nodes[cp.Leader].Down && !j.fullDisks.Has(cp.Leader)
		accepts := leads && (cp.ISR&^j.fullDisks).Len() >= int(topic.MinISR[c])
		writable = writable || accepts
		j.lag.SetWritable(l, pt.ID, id.Cluster(c), accepts && !j.frozen.Has(cp.Leader))
	}
	for len(j.outages) <= int(pt.Slot) {
		j.outages = append(j.outages, outage{})
	}
	o := &j.outages[pt.Slot]
	o.began = exists && (o.began || writable || promoted)
	if down := o.began && !writable; down != o.down {
		o.longest, o.down, o.since = o.longestAt(l.Now), down, l.Now
	}
}

func (j *Journal) outageOf(pt *ledger.Part) *outage {
	if int(pt.Slot) >= len(j.outages) {
		return new(outage)
	}
	return &j.outages[pt.Slot]
}
