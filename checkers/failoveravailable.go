package checkers

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// failoverAvailable checks that a stop is not refused because of the state of a partition whose source is unreachable.
// Such a partition is MIRRORING only for a moment at each retry, so the operator cannot wait the refusal out.
type failoverAvailable struct {
	plain
	outages outages
	stops   []pendingStop
}

// pendingStop is one topic of an unanswered stop request.
type pendingStop struct {
	admin id.Node
	op    uint32
	topic id.Topic
	index uint64
}

func (*failoverAvailable) Properties() []ID { return []ID{FailoverAvailable} }

func (*failoverAvailable) Kinds() []event.Kind {
	return []event.Kind{event.LinkSet, event.NodeSet, event.AdminCalled, event.AdminReturned}
}

func (c *failoverAvailable) Clone() Checker {
	return &failoverAvailable{outages: slices.Clone(c.outages), stops: slices.Clone(c.stops)}
}

func (c *failoverAvailable) AppendState(dst []byte) []byte {
	for _, s := range c.stops {
		dst = ledger.Words(dst, uint64(s.admin)<<32|uint64(s.topic))
	}
	return c.outages.appendState(dst)
}

func (c *failoverAvailable) Observe(l *Ledger, e *event.Event, r *Reporter) {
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
	default:
		c.outages = c.outages.after(e)
	}
}

// check judges the response e to a stop.
func (c *failoverAvailable) check(l *Ledger, stop pendingStop, result typed.AdminReturned, e *event.Event, r *Reporter) {
	dst := result.Cluster
	src := l.SourceCluster(dst, result.Mirror)
	for _, pt := range l.Parts {
		if pt.ID.Topic != stop.topic || src == ledger.NoCluster || !c.unreachable(l, pt, src, dst) {
			continue
		}
		r.Exercised(FailoverAvailable)
		t, state := l.Topics[pt.Topic], pt.In[dst].State
		// A repeated stop, or one for a topic that is not mirrored, gets the same error code and is harmless.
		repeated := t.Desired[dst] == record.WantStopped || t.Desired[dst] == record.WantNone || t.DesiredBy[dst] > stop.index
		if result.Code != wire.InvalidClusterMirrorState || repeated || state == record.Mirroring || state == record.Paused {
			continue
		}
		cause := l.Where(pt, dst) + " is " + state.Name(l.Topology.Names) + " and cannot reach its source " + l.Topology.Names.Cluster(src)
		const effect = "the failover was refused with INVALID_CLUSTER_MIRROR_STATE"
		r.Violated(FailoverAvailable, ledger.Complaint(cause+", and "+effect, cause, effect, stop.index, e))
	}
}

// unreachable reports whether the source's leader is down or cut off. A delay or a pause counts only once it has caused a timeout.
func (c *failoverAvailable) unreachable(l *Ledger, pt *ledger.Part, src, dst id.Cluster) bool {
	a, b := pt.In[src].Leader, pt.In[dst].Leader
	reason, attempts := l.Failure(dst, pt.ID)
	timedOut := reason == record.SourceUnreachable || pt.In[dst].State == record.Preparing && attempts > 0 // a retry stores no reason
	return pt.In[src].Registered && (a == id.None || l.Nodes[a].Down || slices.ContainsFunc(c.outages, func(x outage) bool {
		return (x.cut || timedOut) && (x.from == a && (x.to == b || x.to == a) || x.from == b && x.to == a)
	}))
}

// outage is a fault in progress on the link from one node to another, or on a node if both are the same.
type outage struct {
	from, to  id.Node
	hindrance event.Hindrance // 0 for a link
	cut       bool            // the link is down, and not only slow
}

// outages is a set. Updates change it in place.
type outages []outage

func (o outages) after(e *event.Event) outages {
	var x outage
	var active bool
	switch e.Kind {
	case event.LinkSet:
		link := typed.AsLinkSet(e)
		x = outage{from: e.Node, to: link.To, cut: !link.Up}
		active = !link.Up || link.Delay > 0
	case event.NodeSet:
		fault := typed.AsNodeSet(e)
		x = outage{from: e.Node, to: e.Node, hindrance: fault.Hindrance}
		active = fault.Begins
	default:
		return o
	}
	o = slices.DeleteFunc(o, func(y outage) bool { return y.from == x.from && y.to == x.to && y.hindrance == x.hindrance })
	if active {
		return append(o, x)
	}
	return o
}

func (o outages) appendState(dst []byte) []byte {
	var sum uint64 // in any order
	for _, x := range o {
		sum += event.Mix(uint64(x.from)<<32|uint64(x.to), uint64(x.hindrance)<<1|id.Bit64(x.cut))
	}
	return ledger.Words(dst, sum)
}
