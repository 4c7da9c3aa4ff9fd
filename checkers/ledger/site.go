package ledger

import (
	"strconv"

	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// ClusterOfEvent returns the cluster in which e happened. Clients move between clusters, so a client's event belongs to the
// cluster of the node it talked to.
func (l *Ledger) ClusterOfEvent(e *event.Event) id.Cluster {
	n := int(e.Node)
	if n < len(l.Clients) && l.Clients[n] != nil && int(e.Peer) < len(l.Nodes) {
		n = int(e.Peer)
	}
	if n >= len(l.Nodes) {
		return NoCluster
	}
	return l.Nodes[n].Cluster
}

// Site returns the site of a violation of t. Each mirror state, and each reason for being FAILED, is a separate cause.
func (t Task) Site() property.Site {
	site := property.Site{Check: t.Cp.State.String(), Cluster: t.Cluster, Partition: t.Pt.ID}
	if t.Cp.State == record.Failed {
		site.Check += "-" + strconv.Itoa(int(t.Cp.Failure.reason))
	}
	return site
}
