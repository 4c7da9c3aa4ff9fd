package lag

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// Tracker follows how recent each copy of a partition is, and records that whenever one is promoted.
type Tracker struct {
	parts     map[id.Partition]partition
	intents   map[topicOn][]intent  // oldest first
	restops   map[uint32][]id.Topic // by request: the topics that were stopped already when it asked to stop them
	lastFault id.Duration
	begun     bool // an event has been observed
}

// partition has the state of a partition on each cluster.
type partition []replicaSet

// replicaSet is a partition on one cluster.
type replicaSet struct {
	progress
	availability
	promotions []promotion // oldest first
}

type topicOn struct {
	topic   id.Topic
	cluster id.Cluster
}

// intent is a desired state that a topic's mirror got.
type intent struct {
	desired record.Desired
	at      id.Duration
	cutOff  bool // from its source, at that time
}

// NewTracker returns the tracker of a run that has not begun.
func NewTracker() *Tracker {
	return &Tracker{parts: map[id.Partition]partition{}, intents: map[topicOn][]intent{}, restops: map[uint32][]id.Topic{}}
}

func (t *Tracker) partition(l *ledger.Ledger, p id.Partition) partition {
	if t.parts[p] == nil {
		part := make(partition, l.Clusters)
		for c := range part {
			part[c].recency, part[c].answered = make(recency, l.Clusters), make(recency, l.Clusters)
		}
		t.parts[p] = part
	}
	return t.parts[p]
}

// SetAcceptance says which writes to p cluster c is able to take from now on.
func (t *Tracker) SetAcceptance(l *ledger.Ledger, p id.Partition, c id.Cluster, a Acceptance) {
	t.partition(l, p)[c].setAcceptance(a, l.Now)
}

// Observe takes the next event, which l has already folded.
func (t *Tracker) Observe(l *ledger.Ledger, e *event.Event) {
	if !t.begun {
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
func (t *Tracker) begin(l *ledger.Ledger) {
	t.begun = true
	for _, topic := range l.Topics {
		for c, desired := range topic.Desired {
			if desired != record.WantNone {
				t.intents[topicOn{topic.ID, id.Cluster(c)}] = []intent{{desired: desired, at: -1}}
			}
		}
	}
}

// observeCommitted applies the high watermark of the event's replica, if that leads a copy.
func (t *Tracker) observeCommitted(l *ledger.Ledger, e *event.Event) {
	c, pt := l.Cluster(e.Node), l.Seek(e.Partition)
	if log := l.Log(e.Node, e.Partition); log != nil && pt.In[c].Leader == e.Node && pt.In[c].Mirrored {
		t.partition(l, e.Partition)[c].reach(log.HighWatermark, e.At, t.lastFault)
	}
}

// observeAnswer notes how recent the log is from which a leader answers the leader of another cluster.
func (t *Tracker) observeAnswer(l *ledger.Ledger, e *event.Event, x typed.FetchAnswered) {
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

func (t *Tracker) skip(idle period) {
	for _, part := range t.parts {
		for c := range part {
			part[c].skip(idle)
		}
	}
}

// observeCall notes a stop of a stopped topic. It promotes the cluster again, although it changes no metadata.
func (t *Tracker) observeCall(l *ledger.Ledger, call typed.AdminCalled) {
	if call.Request.IsAction(wire.StopMirrorTopics) && t.intentBefore(call.Topic, call.Cluster, forever).desired == record.WantStopped {
		t.restops[call.Op] = append(t.restops[call.Op], call.Topic)
	}
}

func (t *Tracker) observeIntent(l *ledger.Ledger, c id.Cluster, x typed.IntentChanged) {
	if t.intentBefore(x.Topic, c, forever).desired == x.Desired {
		return
	}
	next, source := intent{desired: x.Desired, at: l.Now}, l.SourceCluster(c, x.Mirror)
	for _, pt := range l.Parts {
		switch topic := l.Topics[pt.Topic]; {
		case topic.ID == x.Topic:
			s := &t.partition(l, pt.ID)[c]
			s.endPromotion(l.Now)
			if x.Desired == record.WantStopped {
				s.promotions = append(s.promotions, t.promote(l, pt, c, source))
			}
			next.cutOff = next.cutOff || source != ledger.NoCluster && cutSince(l, pt, c, source) != forever
		case x.Desired == record.WantStopped && !topic.Internal && topic.Desired[c] == record.WantNone:
			s, p := &t.partition(l, pt.ID)[c], t.promote(l, pt, c, source)
			p.ended, p.ofOtherTopic = l.Now, true
			s.promotions = append(s.promotions, p)
		}
	}
	on := topicOn{x.Topic, c}
	t.intents[on] = append(t.intents[on], next)
}

// promoteAtOnce records a promotion of cluster c that has no stop sequence to wait for.
func (t *Tracker) promoteAtOnce(l *ledger.Ledger, c id.Cluster, topic id.Topic) {
	for _, pt := range l.Parts {
		if pt.ID.Topic == topic {
			s, p := &t.partition(l, pt.ID)[c], t.promote(l, pt, c, sourceOf(l, pt, c))
			p.ended, p.failover = l.Now, noFailover
			s.promotions = append(s.promotions, p)
		}
	}
}

// intentBefore returns the desired state that a topic had on cluster c before a time. It is the zero value if the topic had got none.
func (t *Tracker) intentBefore(topic id.Topic, c id.Cluster, at id.Duration) intent {
	for _, x := range slices.Backward(t.intents[topicOn{topic, c}]) {
		if x.at < at {
			return x
		}
	}
	return intent{}
}

// CopiedBetween reports whether, by time to, cluster c had caught up with what cluster origin took after the fault at time from.
func (t *Tracker) CopiedBetween(p id.Partition, origin, c id.Cluster, from, to id.Duration) bool {
	part := t.parts[p]
	return int(c) < len(part) && slices.ContainsFunc(part[c].resumed, func(x catchUp) bool {
		return x.origin == origin && from < x.upTo && x.at <= to
	})
}
