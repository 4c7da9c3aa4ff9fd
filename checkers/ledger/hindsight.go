package ledger

import (
	"slices"

	"mirrorsim/model/id"
)

// ProductionTest returns a function that reports whether cluster c is in production for pt at the present moment. Only later steps tell
// a drill from a failover, so the function takes a later ledger of the same run. It is false for a partition that no step has placed.
func (pt *Part) ProductionTest(l *Ledger, c id.Cluster) func(later *Ledger) bool {
	p, now := pt.ID, l.Production.actOf(c)
	return func(later *Ledger) bool {
		timeline := later.Production.productionOf(later.Seek(p))
		return slices.ContainsFunc(timeline.Candidates(), func(end id.Cluster) bool { return timeline.ByProduction(end, now) })
	}
}
