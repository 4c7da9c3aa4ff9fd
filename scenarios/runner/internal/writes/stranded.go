package writes

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

// Stranded returns the promised records that a failover left behind: they are on a cluster that only other topics have failed over
// from, and no record of their topic was ever mirrored. [Lost] does not count them, because their cluster still serves them.
func (w *Tracker) Stranded(l *ledger.Ledger) (stranded []*Write) {
	var abandoned clusterSet
	for _, pt := range l.Parts {
		for _, f := range pt.Loss.Failovers {
			abandoned |= 1 << f.Source
		}
	}
	mirrored := map[id.Topic]bool{}
	for _, x := range w.list {
		mirrored[x.Partition.Topic] = mirrored[x.Partition.Topic] || x.copies != 1<<x.Cluster
	}
	for _, x := range w.Promised() {
		onlyOnAbandoned := !x.expired && abandoned.has(x.Cluster) && !mirrored[x.Partition.Topic]
		if onlyOnAbandoned && activeCluster(l, l.Seek(x.Partition)) == ledger.NoCluster {
			stranded = append(stranded, x)
		}
	}
	return stranded
}
