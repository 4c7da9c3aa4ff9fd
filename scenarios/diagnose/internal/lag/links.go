package lag

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/outage"
	"mirrorsim/model/id"
)

// cutSince returns from when the leaders of two clusters have been cut off from each other in either direction, or forever if they are not.
// Any node stands for a missing leader.
func cutSince(l *ledger.Ledger, pt *ledger.Part, a, b id.Cluster) id.Duration {
	leads := func(n id.Node, c id.Cluster) bool {
		return pt.In[c].Leader == n || pt.In[c].Leader == id.None && l.Cluster(n) == c
	}
	earliest := forever
	for i := range l.Outages {
		x := &l.Outages[i]
		isCut := x.Active && x.Kind == outage.Link && x.Drops
		if isCut && (leads(x.From, a) && leads(x.To, b) || leads(x.From, b) && leads(x.To, a)) {
			earliest = min(earliest, x.Since)
		}
	}
	return earliest
}
