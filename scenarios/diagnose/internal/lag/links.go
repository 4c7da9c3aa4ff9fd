package lag

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// link is one direction between two nodes.
type link struct{ from, to id.Node }

// cuts says since when each link that is cut now has been so.
type cuts map[link]id.Duration

func (all cuts) set(x link, up bool, now id.Duration) {
	if _, cut := all[x]; up {
		delete(all, x)
	} else if !cut {
		all[x] = now
	}
}

// since returns from when the leaders of two clusters have been cut off from each other in either direction, or forever if they are not.
// Any node stands for a missing leader.
func (all cuts) since(l *ledger.Ledger, pt *ledger.Part, a, b id.Cluster) id.Duration {
	leads := func(n id.Node, c id.Cluster) bool {
		return pt.In[c].Leader == n || pt.In[c].Leader == id.None && l.Cluster(n) == c
	}
	earliest := forever
	for x, at := range all {
		if leads(x.from, a) && leads(x.to, b) || leads(x.from, b) && leads(x.to, a) {
			earliest = min(earliest, at)
		}
	}
	return earliest
}
