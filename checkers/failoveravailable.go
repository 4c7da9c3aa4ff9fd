package checkers

import (
	"slices"

	"mirrorsim/checkers/internal/codes"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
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

// Properties implements Checker.
func (*failoverAvailable) Properties() []ID { return []ID{FailoverAvailable} }

// Kinds implements Checker.
func (*failoverAvailable) Kinds() []event.Kind {
	return []event.Kind{event.LinkSet, event.NodeSet, event.AdminCalled, event.AdminReturned}
}

// Clone implements Checker.
func (c *failoverAvailable) Clone() Checker {
	return &failoverAvailable{outages: c.outages, stops: slices.Clone(c.stops)}
}

// AppendState implements Checker.
func (c *failoverAvailable) AppendState(dst []byte) []byte {
	for _, s := range c.stops {
		dst = ledger.Words(dst, uint64(s.admin)<<32|uint64(s.topic))
	}
	return c.outages.appendState(dst)
}

// Observe implements Checker.
func (c *failoverAvailable) Observe(l *Ledger, e *event.Event, r *Reporter) {
	switch e.Kind {
	case event.AdminCalled:
		if e.To == codes.ActionStop {
			c.stops = append(c.stops, pendingStop{e.Node, e.Op, e.Partition.Topic, e.Index})
		}
	case event.AdminReturned:
		answered := func(s pendingStop) bool { return s.admin == e.Node && s.op == e.Op && s.topic == e.Partition.Topic }
		if i := slices.IndexFunc(c.stops, answered); i >= 0 {
			c.check(l, c.stops[i], e, r)
			c.stops = slices.Delete(c.stops, i, i+1)
		}
	default:
		c.outages = c.outages.observe(e)
	}
}

// check judges the response e to a stop.
func (c *failoverAvailable) check(l *Ledger, stop pendingStop, e *event.Event, r *Reporter) {
	dst := id.Cluster(e.From)
	src := l.SourceCluster(dst, e.Mirror)
	if src == ledger.NoCluster {
		return
	}
	for _, pt := range l.Parts {
		if pt.ID.Topic != stop.topic || !c.unreachable(l, pt.In[src], pt.In[dst]) {
			continue
		}
		r.Exercised(FailoverAvailable)
		t, state := l.Topics[pt.Topic], pt.In[dst].State
		// A repeated stop, or one for a topic that is not mirrored, gets the same error code and is harmless.
		repeated := t.Desired[dst] == record.WantStopped || t.Desired[dst] == record.WantNone || t.DesiredBy[dst] > stop.index
		if e.To != codes.InvalidClusterMirrorState || repeated || state == record.Mirroring || state == record.Paused {
			continue
		}
		cause := l.Where(pt, dst) + " is " + state.Name(l.Topology.Names) + " and cannot reach its source " + l.Topology.Names.Cluster(src)
		const effect = "the failover was refused with INVALID_CLUSTER_MIRROR_STATE"
		r.Violated(FailoverAvailable, ledger.Complaint(cause+", and "+effect, cause, effect, stop.index, e))
	}
}

// unreachable reports whether the source partition has no leader, or its leader is down, paused or behind a faulty link.
func (c *failoverAvailable) unreachable(l *Ledger, src, dst *ledger.ClusterPart) bool {
	a, b := src.Leader, dst.Leader
	return src.Registered && (a == id.None || l.Nodes[a].Down || slices.ContainsFunc(c.outages, func(x outage) bool {
		return x == outage{from: a, to: b} || x == outage{from: b, to: a} || x == outage{a, a, uint8(event.Paused)}
	}))
}
