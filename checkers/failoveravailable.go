package checkers

import (
	"slices"

	"mirrorsim/checkers/internal/codes"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// failoverAvailable checks that a stop is not refused because of the state of a partition whose source is down or did not answer.
// Such a partition is MIRRORING only for a moment at each retry, so the operator cannot wait the refusal out.
type failoverAvailable struct {
	plain
	// silent has a bit for each cluster that a mirror has timed out on, until a fault there ends and the operator can recover.
	silent uint64
	stops  []pendingStop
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
	return []event.Kind{event.StateStored, event.Started, event.LinkSet, event.NodeSet, event.AdminCalled, event.AdminReturned}
}

// Clone implements Checker.
func (c *failoverAvailable) Clone() Checker {
	return &failoverAvailable{silent: c.silent, stops: slices.Clone(c.stops)}
}

// AppendState implements Checker.
func (c *failoverAvailable) AppendState(dst []byte) []byte {
	for _, s := range c.stops {
		dst = ledger.Words(dst, uint64(s.admin)<<32|uint64(s.topic))
	}
	return ledger.Words(dst, c.silent)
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
	case event.StateStored:
		if record.Reason(e.Cause) == record.SourceUnreachable && e.From != e.To { // a new leader stores FAILED again
			c.silent |= 1 << l.SourceCluster(l.Cluster(e.Node), e.Mirror)
		}
	default:
		if _, active := outageOf(e); !active {
			c.silent &^= 1<<l.Cluster(e.Node) | 1<<l.Cluster(e.Peer)
		}
	}
}

// check judges the response e to a stop.
func (c *failoverAvailable) check(l *Ledger, stop pendingStop, e *event.Event, r *Reporter) {
	dst := id.Cluster(e.From)
	src := l.SourceCluster(dst, e.Mirror)
	for _, pt := range l.Parts {
		if pt.ID.Topic != stop.topic || src == ledger.NoCluster {
			continue
		}
		leader := pt.In[src].Leader
		down := pt.In[src].Registered && (leader == id.None || l.Nodes[leader].Down)
		if !down && c.silent&(1<<src) == 0 {
			continue
		}
		r.Exercised(FailoverAvailable)
		t, state := l.Topics[pt.Topic], pt.In[dst].State
		// A repeated stop, or one for a topic that is not mirrored, gets the same error code and is harmless.
		repeated := t.Desired[dst] == record.WantStopped || t.Desired[dst] == record.WantNone || t.DesiredBy[dst] > stop.index
		reason, attempts := l.Failure(dst, pt.ID)
		timedOut := reason == record.SourceUnreachable || state == record.Preparing && attempts > 0 // a retry stores no reason
		if e.To != codes.InvalidClusterMirrorState || repeated || state == record.Mirroring || state == record.Paused || !down && !timedOut {
			continue
		}
		cause := l.Where(pt, dst) + " is " + state.Name(l.Topology.Names) + " and cannot reach its source " + l.Topology.Names.Cluster(src)
		const effect = "the failover was refused with INVALID_CLUSTER_MIRROR_STATE"
		r.Violated(FailoverAvailable, ledger.Complaint(cause+", and "+effect, cause, effect, stop.index, e))
	}
}
