package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/account"
	"mirrorsim/model/id"
)

// serving returns the clusters that failovers have left responsible for all records of a partition. It is empty before the first
// failover, and after the topic's deletion on all of them.
//
// Clients move by topic. A cluster that was promoted for another partition of the topic is therefore responsible for this one too, even
// if it never had it, unless its own mirror of this one is still running.
func (l *Ledger) serving(pt *Part) account.Clusters {
	set := pt.promoted()
	latest := l.Topics[pt.Topic].failedOver
	if latest == nil || *latest == pt.ID {
		return set
	}
	for c := range l.Seek(*latest).promoted().All() {
		if !pt.Loss.involves(c) && !pt.In[c].Mirrored {
			set |= account.Only(c)
		}
	}
	return set
}

// promoted returns the active cluster, if the partition has failed over, and every other cluster that was promoted and has not become a
// mirror or an old source since.
func (pt *Part) promoted() (set account.Clusters) {
	x := &pt.Loss
	if len(x.Failovers) > 0 && x.Authority != NoCluster {
		set = account.Only(x.Authority)
	}
	for c, cp := range pt.In {
		if f := x.latestOf(id.Cluster(c)); f != nil && f.Destination == id.Cluster(c) && !f.Undone && cp.Stop.Active && !cp.Mirrored {
			set |= account.Only(f.Destination)
		}
	}
	return set
}

// latestOf returns the latest failover to or from cluster c, or nil. One from c that was undone has taken nothing from it.
func (x *Losses) latestOf(c id.Cluster) *Failover {
	for i, f := range slices.Backward(x.Failovers) {
		if f.Destination == c || f.Source == c && !f.Undone {
			return &x.Failovers[i]
		}
	}
	return nil
}

// responsible returns the clusters that have to serve w, given the result of serving. Without a failover that is the source, or the
// cluster that w was written to if the source never had it.
func (pt *Part) responsible(w *account.Write, serving account.Clusters) account.Clusters {
	switch source := pt.Loss.Authority; {
	case serving != 0:
		return serving
	case source != NoCluster && w.Copies.Has(source):
		return account.Only(source)
	}
	return account.Only(w.Cluster)
}

// failoversOf returns the failovers that decide what a partition has left behind on cluster c: its own, or those that moved its topic.
func (l *Ledger) failoversOf(pt *Part, c id.Cluster) []Failover {
	if latest := l.Topics[pt.Topic].failedOver; latest != nil && !pt.Loss.involves(c) {
		return l.Seek(*latest).Loss.Failovers
	}
	return pt.Loss.Failovers
}
