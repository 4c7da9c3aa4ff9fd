package ledger

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// ClusterOfEvent returns the cluster in which e happened. Clients move between clusters, so a client's event belongs to the
// cluster of the node it talked to.
func (l *Ledger) ClusterOfEvent(e *event.Event) id.Cluster {
	if int(e.Node) < len(l.Clients.ByNode) && l.Clients.ByNode[e.Node] != nil {
		if other := counterpart(e); int(other) < len(l.Metadata.Nodes) {
			return l.Cluster(other)
		}
	}
	return l.Cluster(e.Node)
}

// counterpart returns the other node that an event of a client or the operator names, or id.None.
func counterpart(e *event.Event) id.Node {
	switch e.Kind {
	case event.LinkSet:
		return typed.AsLinkSet(e).To
	case event.Caught:
		return typed.AsCaught(e).To
	case event.ProduceSent:
		return typed.AsProduceSent(e).Broker
	case event.ProduceReturned:
		return typed.AsProduceReturned(e).Broker
	case event.ConsumerRead:
		return typed.AsConsumerRead(e).Broker
	case event.LogRead:
		return typed.AsLogRead(e).Broker
	case event.AdminCalled:
		return typed.AsAdminCalled(e).Client
	case event.MirrorIncludes:
		return typed.AsMirrorIncludes(e).Group
	case event.OffsetValue:
		return typed.AsOffsetValue(e).Group
	}
	return id.None
}
