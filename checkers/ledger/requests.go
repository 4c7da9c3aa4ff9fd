package ledger

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// This file tells the timelines when the operator asked for a start or a stop, which takes effect later, or changes nothing on the brokers.

// repeatedStop is a pending request to stop a topic whose desired state is stopped already.
type repeatedStop struct {
	op      uint32
	cluster id.Cluster
	topic   id.Topic
}

// recordRequest applies that the operator has asked cluster c to start or to stop mirroring a topic.
func (l *Ledger) recordRequest(c id.Cluster, topic id.Topic) {
	for _, pt := range l.Parts {
		if pt.ID.Topic == topic {
			pt.Loss.timeline.Request(c)
		}
	}
}

// recordIntent applies a change of the desired state on cluster c. An exclusion was asked for earlier, when the config changed.
func (l *Ledger) recordIntent(c id.Cluster, before record.Desired, intent typed.IntentChanged) {
	if mirrors(before) != mirrors(intent.Desired) && !intent.Excluded {
		l.recordRequest(c, intent.Topic)
	}
}

// recordExclusion applies that a config change has added a topic to the exclude list of mirror m on cluster c.
func (l *Ledger) recordExclusion(c id.Cluster, m id.Mirror, topic id.Topic) {
	if slices.ContainsFunc(l.Metadata.Topics, func(t *Topic) bool { return t.ID == topic && t.Mirror[c] == m && mirrors(t.Desired[c]) }) {
		l.recordRequest(c, topic)
	}
}

func mirrors(d record.Desired) bool { return d == record.WantMirroring || d == record.WantPaused }

func (l *Ledger) foldStopCalled(call typed.AdminCalled) {
	stopped := func(t *Topic) bool { return t.ID == call.Topic && t.Desired[call.Cluster] == record.WantStopped }
	if call.Request.IsAction(wire.StopMirrorTopics) && slices.ContainsFunc(l.Metadata.Topics, stopped) {
		l.repeatedStops = append(slices.Clip(l.repeatedStops), repeatedStop{call.Op, call.Cluster, call.Topic})
	}
}

// foldStopReturned applies the response to a repeated stop, at the event index.
func (l *Ledger) foldStopReturned(result typed.AdminReturned, index uint64) {
	c := result.Cluster
	i := slices.Index(l.repeatedStops, repeatedStop{result.Op, c, result.Topic})
	if i < 0 {
		return
	}
	l.repeatedStops = slices.Concat(l.repeatedStops[:i], l.repeatedStops[i+1:])
	if result.Code != wire.OK || l.Metadata.Topics[l.Metadata.addTopic(result.Topic)].Desired[c] != record.WantStopped {
		return
	}
	for _, pt := range l.Parts {
		switch {
		case pt.ID.Topic != result.Topic:
		case pt.In[c].Mirrored: // the first stop has not finished
			pt.Loss.timeline.Request(c)
		case !pt.Loss.timeline.IsCandidate(c):
			l.repeatFailover(pt, c, index)
		}
	}
}

// repeatFailover records another failover to cluster c, whose log is as its last one left it. It has copied nothing since.
func (l *Ledger) repeatFailover(pt *Part, c id.Cluster, index uint64) {
	x := &pt.Loss
	var f *Failover
	for _, earlier := range x.Failovers {
		if earlier.Destination == c {
			f = &earlier
		}
	}
	own := l.Logs.OfCluster(pt, c)
	if f == nil || own == nil {
		return
	}
	f.began = index
	x.Failovers = append(x.Failovers, *f)
	x.timeline.Request(c)
	l.recordPromotion(pt)
	if f.Source == NoCluster {
		return
	}
	if source := l.Logs.OfCluster(pt, f.Source); source != nil {
		f.Common = 0 // whatever c lacks was not mirrored
		l.recordUnmirrored(pt, f, own, source, source.End)
	}
}
