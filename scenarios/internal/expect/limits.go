package expect

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// limit is the losses that an allowance or a count names.
type limit struct {
	category string // as a scenario spells it
	reader   string // the group or consumer, for skipped records
	tp       format.TP
}

func limitOfAllowance(a format.Allowance) limit { return limit{a.Category, a.Group, a.TP} }

func limitOfCount(e format.ReportIs) limit { return limit{category: e.Heading.String(), tp: e.TP} }

func limitOfSkips(e format.GroupReadIs) limit {
	return limit{ledger.LossSkipped.String(), e.Client, e.TP}
}

// matching returns the indexes of the limits that count b. It is the only judge of that. Those of a category that merely covers
// b's count it only if none names its own.
func (k Counter) matching(limits []limit, b Breach) (indexes []int) {
	for _, category := range b.coveredBy() {
		for i, x := range limits {
			if x.category == category.String() && x.reader == b.Reader && k.names(x.tp, b.Cluster, b.Partition) {
				indexes = append(indexes, i)
			}
		}
		if len(indexes) > 0 {
			break
		}
	}
	return indexes
}

// names reports whether tp, which may be a whole topic, has partition p on cluster c.
func (k Counter) names(tp format.TP, c id.Cluster, p id.Partition) bool {
	return k.Run.Layout().Names.Cluster(c) == tp.Cluster && k.covers(format.NoLoss{TP: tp}, p)
}
