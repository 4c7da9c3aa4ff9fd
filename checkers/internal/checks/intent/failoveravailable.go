package intent

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/outage"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// failoverAvailable checks that a stop is not refused because of the state of a partition whose source is unreachable.
// Such a partition is MIRRORING only for a moment at each retry, so the operator cannot wait the refusal out.
type failoverAvailable struct {
	checks.Defaults
	stops []pendingStop
}

// pendingStop is one topic of an unanswered stop request.
type pendingStop struct {
	admin id.Node
	op    uint32
	topic id.Topic
	index uint64
}

func (*failoverAvailable) Properties() []property.ID {
	return []property.ID{property.FailoverAvailable}
}

func (*failoverAvailable) Kinds() []event.Kind {
	return []event.Kind{event.AdminCalled, event.AdminReturned}
}

func (c *failoverAvailable) Clone() checks.Checker {
	return &failoverAvailable{stops: slices.Clone(c.stops)}
}

func (c *failoverAvailable) AppendState(dst []byte) []byte {
	for _, s := range c.stops {
		dst = ledger.Words(dst, uint64(s.admin)<<32|uint64(s.topic))
	}
	return dst
}

func (c *failoverAvailable) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	switch e.Kind {
	case event.AdminCalled:
		if call := typed.AsAdminCalled(e); call.Request.IsAction(wire.StopMirrorTopics) {
			c.stops = append(c.stops, pendingStop{e.Node, call.Op, call.Topic, e.Index})
		}
	case event.AdminReturned:
		result := typed.AsAdminReturned(e)
		answered := func(s pendingStop) bool { return s.admin == e.Node && s.op == result.Op && s.topic == result.Topic }
		if i := slices.IndexFunc(c.stops, answered); i >= 0 {
			c.check(l, c.stops[i], result, e, r)
			c.stops = slices.Delete(c.stops, i, i+1)
		}
	}
}

// check judges the response e to a stop.
func (c *failoverAvailable) check(l *ledger.Ledger, stop pendingStop, result typed.AdminReturned, e *event.Event, r *checks.Reporter) {
	dst := result.Cluster
	src := l.Metadata.SourceCluster(dst, result.Mirror)
	for _, pt := range l.Parts {
		if pt.ID.Topic != stop.topic || src == ledger.NoCluster || !c.unreachable(l, pt, src, dst) {
			continue
		}
		r.Exercised(property.FailoverAvailable)
		t, state := l.Topic(pt), pt.In[dst].State
		// A repeated stop, or one for a topic that is not mirrored, gets the same error code and is harmless.
		repeated := t.Desired[dst] == record.WantStopped || t.Desired[dst] == record.WantNone || t.DesiredBy[dst] > stop.index
		if result.Code != wire.InvalidClusterMirrorState || repeated || state == record.Mirroring || state == record.Paused {
			continue
		}
		subject := checks.Partition(l, symptom.RefusedStop, pt, dst).InState(state)
		cause := subject.Where() + " is " + state.Name(l.Topology.Names) + " and cannot reach its source " + l.Topology.Names.Cluster(src)
		const effect = "the failover was refused with INVALID_CLUSTER_MIRROR_STATE"
		r.Violated(property.FailoverAvailable, subject.Complaint(cause+", and "+effect, cause, effect, stop.index, e))
	}
}

// unreachable reports whether the source's leader is down or cut off. A delay or a pause counts only once it has caused a timeout.
func (c *failoverAvailable) unreachable(l *ledger.Ledger, pt *ledger.Part, src, dst id.Cluster) bool {
	a, b := pt.In[src].Leader, pt.In[dst].Leader
	restarted := a != id.None && pt.Replicas[a] != nil && pt.Replicas[a].Role == ledger.NoRole // it answers nobody until it has registered
	reason, attempts := l.Mirrors.Failure(dst, pt.ID)
	timedOut := reason == record.SourceUnreachable || pt.In[dst].State == record.Preparing && attempts > 0 // a retry stores no reason
	absent := a == id.None || l.Metadata.Nodes[a].Down || restarted
	return pt.In[src].Registered && (absent || slices.ContainsFunc(l.Outages, func(x outage.Outage) bool {
		return x.Active && x.Kind != outage.Corrupt &&
			(x.Drops || timedOut) && (x.From == a && (x.To == b || x.To == a) || x.From == b && x.To == a)
	}))
}
