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
func (pr *Production) recordRequest(c id.Cluster, topic id.Topic) {
	for _, pt := range pr.ledger.Parts {
		if pt.ID.Topic == topic {
			pt.Loss.timeline.Request(c)
		}
	}
}

// recordIntent applies a change of the desired state on cluster c. An exclusion was asked for earlier, when the config changed.
func (pr *Production) recordIntent(c id.Cluster, before record.Desired, intent typed.IntentChanged) {
	if mirrors(before) != mirrors(intent.Desired) && !intent.Excluded {
		pr.recordRequest(c, intent.Topic)
	}
}

// recordExclusion applies that a config change has added a topic to the exclude list of mirror m on cluster c.
func (pr *Production) recordExclusion(c id.Cluster, m id.Mirror, topic id.Topic) {
	if slices.ContainsFunc(pr.ledger.Metadata.Topics, func(t *Topic) bool {
		return t.ID == topic && t.Mirror[c] == m && mirrors(t.Desired[c])
	}) {
		pr.recordRequest(c, topic)
	}
}

func mirrors(d record.Desired) bool { return d == record.WantMirroring || d == record.WantPaused }

func (pr *Production) foldStopCalled(call typed.AdminCalled) {
	stopped := func(t *Topic) bool { return t.ID == call.Topic && t.Desired[call.Cluster] == record.WantStopped }
	if call.Request.IsAction(wire.StopMirrorTopics) && slices.ContainsFunc(pr.ledger.Metadata.Topics, stopped) {
		pr.repeatedStops = append(slices.Clip(pr.repeatedStops), repeatedStop{call.Op, call.Cluster, call.Topic})
	}
}

// foldStopReturned applies the response to a repeated stop, at the event index.
func (pr *Production) foldStopReturned(result typed.AdminReturned, index uint64) {
	l := pr.ledger
	c := result.Cluster
	i := slices.Index(pr.repeatedStops, repeatedStop{result.Op, c, result.Topic})
	if i < 0 {
		return
	}
	pr.repeatedStops = slices.Concat(pr.repeatedStops[:i], pr.repeatedStops[i+1:])
	if result.Code != wire.OK || l.Metadata.Topics[l.Metadata.addTopic(result.Topic)].Desired[c] != record.WantStopped {
		return
	}
	for _, pt := range l.Parts {
		switch {
		case pt.ID.Topic != result.Topic:
		case pt.In[c].Mirrored: // the first stop has not finished
			pt.Loss.timeline.Request(c)
		case !pt.Loss.timeline.IsCandidate(c):
			pr.repeatFailover(pt, c, index)
		}
	}
}

// repeatFailover records another failover to cluster c, whose log is as its last one left it. It has copied nothing since.
func (pr *Production) repeatFailover(pt *Part, c id.Cluster, index uint64) {
	x := &pt.Loss
	var f *Failover
	for _, earlier := range x.Failovers {
		if earlier.Destination == c {
			f = &earlier
		}
	}
	own := pr.ledger.Logs.OfCluster(pt, c)
	if f == nil || own == nil {
		return
	}
	f.began = index
	x.Failovers = append(x.Failovers, *f)
	x.timeline.Request(c)
	pr.recordPromotion(pt)
	if f.Source == NoCluster {
		return
	}
	if source := pr.ledger.Logs.OfCluster(pt, f.Source); source != nil {
		f.Common = 0 // whatever c lacks was not mirrored
		pr.recordUnmirrored(pt, f, own, source, source.End)
	}
}
