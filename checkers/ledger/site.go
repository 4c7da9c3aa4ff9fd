package ledger

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// ClusterOfEvent returns the cluster in which e happened. Clients move between clusters, so a client's event belongs to the
// cluster that it names, or to that of the node that the client has talked to.
func (l *Ledger) ClusterOfEvent(e *event.Event) id.Cluster {
	group := e.Kind.Group()
	if c, named := typed.Cluster(e); named && (group == event.ClientEvents || group == event.AdminEvents) && int(c) < l.Clusters {
		return c
	}
	if int(e.Node) < len(l.Clients.ByNode) && l.Clients.ByNode[e.Node] != nil {
		if other := counterpart(e); int(other) < len(l.Metadata.Nodes) {
			return l.Cluster(other)
		}
	}
	return l.Cluster(e.Node)
}

// counterpart returns the other node that an event without a cluster names, or id.None.
func counterpart(e *event.Event) id.Node {
	switch e.Kind {
	case event.LinkSet:
		return typed.AsLinkSet(e).To
	case event.Caught:
		return typed.AsCaught(e).To
	case event.LogRead:
		return typed.AsLogRead(e).Broker
	case event.MirrorIncludes:
		return typed.AsMirrorIncludes(e).Group
	case event.OffsetValue:
		return typed.AsOffsetValue(e).Group
	}
	return id.None
}
