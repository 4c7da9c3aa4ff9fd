package failover

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
)

var Compared = compared

// Removed returns the number of truncated batches that replicas-aligned remembers.
func (c *Checks) Removed(l *ledger.Ledger, cluster id.Cluster, p id.Partition) int {
	return len(c.rows.At(l, l.Seek(p), cluster).replicas.removed)
}
