package timeline

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// Lag decides whether a record that a failover has lost was within the lag of a running mirror. Only such a loss is what a
// recovery point objective stands for.
//
// One fact decides that, and it is recorded at the promotion: for how long the source was able to take writes since the standby last
// caught up. A standby has caught up once its own high watermark reaches one that the source has sent it. A copy of a copy is only as
// recent as its source.
//
//   - Time in which the source was down does not count, so a slow decision after a crash changes nothing.
//   - Time in which the source was below its minimum ISR counts up to the last write that it accepted in that state.
//   - If the source is up at the promotion, but cut off from the standby, that cut was the disaster. Only the time up to the record's
//     write counts, or up to the cut if that came later.
//   - A loss is not lag if the time is above [LagLimit], or if the record waited behind a paused or stopped mirror.
//
// The age of the record is the wrong measure: a standby that has been down for days also lacks the record of a second ago.
type Lag struct {
	parts     map[id.Partition]copies
	log       *Log
	initial   map[TopicOn]record.Desired // nil before the first event
	restops   map[uint32][]id.Topic      // by request: the topics that were stopped already when it asked to stop them
	lastFault id.Duration
}

// copies has the state of a partition on each cluster.
type copies []replicaSet

// replicaSet is a partition on one cluster.
type replicaSet struct {
	progress
	availability
	promotions []promotion // oldest first
}

// timedIntent is a desired state that a topic's mirror got.
type timedIntent struct {
	desired record.Desired
	at      id.Duration
	cutOff  bool // from its source, at that time
}

func (t *Lag) partition(l *ledger.Ledger, p id.Partition) copies {
	if t.parts[p] == nil {
		part := make(copies, l.Clusters)
		for c := range part {
			part[c].recency, part[c].answered = make(recency, l.Clusters), make(recency, l.Clusters)
		}
		t.parts[p] = part
	}
	return t.parts[p]
}

// observe takes the next event, which l has already folded.
func (t *Lag) observe(l *ledger.Ledger, e *event.Event) {
	if t.initial == nil {
		t.begin(l)
	}
	switch e.Kind {
	case event.FetchAnswered:
		t.observeAnswer(l, e, typed.AsFetchAnswered(e))
	case event.MirrorFetched:
		if x := typed.AsMirrorFetched(e); x.Code == wire.OK && !x.Diverging {
			t.partition(l, e.Partition)[l.Cluster(e.Node)].aimAt(x.SourceHighWatermark)
			t.observeCommitted(l, e)
		}
	case event.HighWatermark:
		t.observeCommitted(l, e)
	case event.ProduceReturned:
		if x := typed.AsProduceReturned(e); x.Code == wire.OK {
			t.partition(l, x.Partition)[x.Cluster].noteWrite(e.At)
		}
	case event.TimeSkipped:
		t.skip(period{e.At - typed.AsTimeSkipped(e).Duration, e.At})
	case event.LinkSet, event.Crashed, event.NodeSet:
		t.lastFault = e.At
	case event.IntentChanged:
		t.observeIntent(l, l.Cluster(e.Node), typed.AsIntentChanged(e))
	case event.StateStored:
		if typed.AsStateStored(e).State == record.Stopped {
			t.partition(l, e.Partition)[l.Cluster(e.Node)].endPromotion(e.At)
		}
	case event.AdminCalled:
		t.observeCall(l, typed.AsAdminCalled(e))
	case event.AdminReturned:
		if x := typed.AsAdminReturned(e); x.Code == wire.OK && slices.Contains(t.restops[x.Op], x.Topic) {
			t.promoteAtOnce(l, x.Cluster, x.Topic)
		}
	case event.ProductionNamed:
		t.promoteAtOnce(l, l.Cluster(e.Node), typed.AsProductionNamed(e).Topic)
	}
}

// begin takes the desired states of the initial state, which precede every write.
func (t *Lag) begin(l *ledger.Ledger) {
	t.initial = map[TopicOn]record.Desired{}
	for _, topic := range l.Metadata.Topics {
		for c, desired := range topic.Desired {
			if desired != record.WantNone {
				t.initial[TopicOn{id.Cluster(c), topic.ID}] = desired
			}
		}
	}
}

// observeCommitted applies the high watermark of the event's replica, if that leads a copy.
func (t *Lag) observeCommitted(l *ledger.Ledger, e *event.Event) {
	c, pt := l.Cluster(e.Node), l.Seek(e.Partition)
	if log := l.Log(e.Node, e.Partition); log != nil && pt.In[c].Leader == e.Node && pt.In[c].Mirrored {
		t.partition(l, e.Partition)[c].reach(log.HighWatermark, e.At, t.lastFault)
	}
}

// observeAnswer notes how recent the log is from which a leader answers the leader of another cluster.
func (t *Lag) observeAnswer(l *ledger.Ledger, e *event.Event, x typed.FetchAnswered) {
	source, c := l.Cluster(e.Node), l.Cluster(x.To)
	if c == source || c == ledger.NoCluster || x.Code != wire.OK {
		return
	}
	if pt := l.Seek(e.Partition); pt.In[source].Leader == e.Node && pt.In[c].Leader == x.To {
		part := t.partition(l, e.Partition)
		copy(part[c].answered, part[source].recency)
		part[c].answered[source] = e.At
	}
}

func (t *Lag) skip(idle period) {
	for _, part := range t.parts {
		for c := range part {
			part[c].recency.skip(idle)
			part[c].answered.skip(idle)
		}
	}
}

// observeCall notes a stop of a stopped topic. It promotes the cluster again, although it changes no metadata.
func (t *Lag) observeCall(l *ledger.Ledger, call typed.AdminCalled) {
	if call.Request.IsAction(wire.StopMirrorTopics) && t.intentBefore(call.Topic, call.Cluster, forever).desired == record.WantStopped {
		t.restops[call.Op] = append(t.restops[call.Op], call.Topic)
	}
}

// observeIntent takes the change of a desired state that is the latest entry of its topic.
func (t *Lag) observeIntent(l *ledger.Ledger, c id.Cluster, x typed.IntentChanged) {
	if t.ReplacedIntent(TopicOn{c, x.Topic}) == x.Desired {
		return
	}
	source := l.Metadata.SourceCluster(c, x.Mirror)
	for _, pt := range l.Parts {
		switch topic := l.Topic(pt); {
		case topic.ID == x.Topic:
			s := &t.partition(l, pt.ID)[c]
			s.endPromotion(l.Now)
			if x.Desired == record.WantStopped {
				s.promotions = append(s.promotions, t.promote(l, pt, c, source))
			}
		case x.Desired == record.WantStopped && !topic.Internal && topic.Desired[c] == record.WantNone:
			s, p := &t.partition(l, pt.ID)[c], t.promote(l, pt, c, source)
			p.ended, p.ofOtherTopic = l.Now, true
			if HasNamesake(l, TopicOn{c, topic.ID}) { // no mirror can copy it there, so it does not lag
				p.gaps = nil
			}
			s.promotions = append(s.promotions, p)
		}
	}
}

// promoteAtOnce records a promotion of cluster c that has no stop sequence to wait for. It includes the topics of that name which
// production has left for this one.
func (t *Lag) promoteAtOnce(l *ledger.Ledger, c id.Cluster, topic id.Topic) {
	names := l.Topology.Names
	for _, pt := range l.Parts {
		if pt.ID.Topic == topic || pt.Loss.Authority == c && names.BaseName(pt.ID.Topic) == names.BaseName(topic) {
			s, p := &t.partition(l, pt.ID)[c], t.promote(l, pt, c, sourceOf(l, pt, c))
			p.ended, p.failover = l.Now, noFailover
			s.promotions = append(s.promotions, p)
		}
	}
}

// intentBefore returns the desired state that a topic had on cluster c before a time. It is the zero value if the topic had got none.
func (t *Lag) intentBefore(topic id.Topic, c id.Cluster, at id.Duration) timedIntent {
	entries := t.log.Topics[topic]
	if i := slices.IndexFunc(entries, func(x Entry) bool { return x.Time >= at }); i >= 0 {
		entries = entries[:i]
	}
	return t.intentAfter(entries, TopicOn{c, topic})
}

// intentAfter returns the desired state that a topic has after its first entries. A repeated request changes nothing.
func (t *Lag) intentAfter(entries List[Entry], on TopicOn) (latest timedIntent) {
	if desired, ok := t.initial[on]; ok {
		latest = timedIntent{desired: desired, at: -1}
	}
	for i := range entries {
		if x := &entries[i]; DesiredChanged.On(on.Cluster)(x) && x.Desired != latest.desired {
			latest = timedIntent{x.Desired, x.Time, x.cutOff}
		}
	}
	return latest
}

// copiedBetween reports whether, by time to, cluster c had caught up with what cluster origin took after the fault at time from.
func (t *Lag) copiedBetween(p id.Partition, origin, c id.Cluster, from, to id.Duration) bool {
	part := t.parts[p]
	return int(c) < len(part) && slices.ContainsFunc(part[c].resumed, func(x catchUp) bool {
		return x.origin == origin && from < x.upTo && x.at <= to
	})
}

// ReplacedIntent returns the desired state that a topic had before its latest entry, which must change that state.
func (t *Lag) ReplacedIntent(at TopicOn) record.Desired {
	entries := t.log.Topics[at.Topic]
	return t.intentAfter(entries[:len(entries)-1], at).desired
}
