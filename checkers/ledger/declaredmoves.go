package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/model/id"
)

// The operator can move production by naming a cluster, without a stop. The records that this cluster lacks then were not mirrored, as
// at any failover.

// withDeclaredMoves merges those moves into the failovers, which are oldest first, given that production ends on cluster c.
func (a *audit) withDeclaredMoves(standing []production.Failover, c id.Cluster) []production.Failover {
	for _, m := range a.declared {
		onTheWay := a.timeline.ByProduction(c, production.Act{Cluster: m.To, At: m.At})
		later := slices.IndexFunc(standing, func(f production.Failover) bool { return f.At > m.At })
		if later < 0 {
			later = len(standing)
		}
		standing = slices.Insert(standing, later, production.Failover{From: m.From, To: m.To, At: m.At, Declared: true, OnTheWay: onTheWay})
	}
	return standing
}

// leftByDeclaration returns the batches of the lists that production had when the operator named a cluster that lacked them.
func (a *audit) leftByDeclaration(lists ...[]Loss) []Loss {
	return slices.DeleteFunc(slices.Concat(lists...), func(g Loss) bool { return !a.wasLeftByDeclaration(g) })
}

func (a *audit) wasLeftByDeclaration(g Loss) bool {
	if len(a.declared) == 0 {
		return false
	}
	for k := range book.KeysOf(g.Batch) {
		if w := a.pt.book.Find(k); w != nil {
			x := a.atFailovers(w, a.pt.Loss.Authority)
			return x.Declared && x.Owed && x.Standing.Missed() && x.From == g.Cluster
		}
	}
	return false
}
