package loss

import (
	"fmt"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// AsNoLoss returns e with its allowances, if it is a no-loss expectation. A plain one has none.
func AsNoLoss(e format.Expectation) (format.NoLossExcept, bool) {
	switch e := e.(type) {
	case format.NoLoss:
		return format.NoLossExcept{NoLoss: e}, true
	case format.NoLossExcept:
		return e, true
	}
	return format.NoLossExcept{}, false
}

// cause is why one record is lost, in the terms of an allowance.
type cause struct {
	category  string
	group     string // that skipped it
	cluster   id.Cluster
	partition id.Partition
	stray     bool // it was written to a cluster that was not in production
}

// categories returns the categories that cover the cause, its own first. A write to a cluster that is not in production is listed as after.
// Once that cluster has become a mirror, it is listed as discarded, or as trimmed if the new source's log starts above it.
func (c cause) categories() []string {
	switch {
	case c.category == "after":
		return []string{"after", "discarded"}
	case c.category == "discarded", c.category == "trimmed" && c.stray:
		return []string{c.category, "after", "discarded"}
	}
	return []string{c.category}
}

// allowances applies those of one expectation.
type allowances struct {
	Counter
	list   []format.Allowance
	counts []map[recordID]bool // by allowance: the records that it covers
}

// unallowed returns the reports without the losses that the allowances accept, and describes each allowance that is exceeded. The losses of
// such an allowance all stay in the reports.
func (k Counter) unallowed(reports []checkers.LossReport, list []format.Allowance) (_ []checkers.LossReport, exceeded []string) {
	if len(list) == 0 {
		return reports, nil
	}
	a := allowances{k, list, make([]map[recordID]bool, len(list))}
	for i := range reports {
		a.deleteLosses(reports[i], a.count)
	}
	for i, x := range list {
		if n := len(a.counts[i]); int64(n) > x.N {
			exceeded = append(exceeded, fmt.Sprintf("%s more than `%v` allows", checkers.Several(n, "record is", "records are"), x))
		}
	}
	for i := range reports {
		reports[i] = a.deleteLosses(reports[i], a.accepts)
	}
	return reports, exceeded
}

// deleteLosses returns a copy of the report without the losses for which remove returns true.
func (k Counter) deleteLosses(report checkers.LossReport, remove func(cause, recordID) bool) checkers.LossReport {
	p := report.Partition
	before := report.Owed
	report.Owed = slices.DeleteFunc(slices.Clone(before), func(x ledger.AccountEntry) bool {
		counts := k.Final || !x.Fate.Provisional()
		why := cause{category: x.Fate.String(), cluster: x.Cluster, partition: p, stray: k.Run.Ledger().IsStray(p, x)}
		return counts && remove(why, idOf(p, x.LostRecord))
	})
	report.Missed = slices.DeleteFunc(slices.Clone(report.Missed), func(x ledger.MissedRecord) bool {
		why := cause{category: "passed-over", group: k.Run.Ledger().Name(x.Group), cluster: x.Cluster, partition: p}
		return remove(why, idOf(p, x.LostRecord))
	})
	report.Uncommitted = slices.DeleteFunc(slices.Clone(report.Uncommitted), func(x checkers.LostRecord) bool {
		return remove(cause{category: "uncommitted", cluster: x.Cluster, partition: p}, idOf(p, x))
	})
	// A missed deletion is one loss, that of its tombstone. The value that survives goes with it.
	report.Undeleted = slices.DeleteFunc(slices.Clone(report.Undeleted), func(kept checkers.LostRecord) bool {
		isTombstone := func(x ledger.AccountEntry) bool {
			return x.Key == kept.Key && slices.Contains(report.ExpiredTombstones, x.LostRecord)
		}
		return slices.ContainsFunc(before, isTombstone) && !slices.ContainsFunc(report.Owed, isTombstone)
	})
	return report
}

// count adds a record to each of its allowances. It removes nothing.
func (a allowances) count(c cause, x recordID) bool {
	for _, i := range a.matching(c) {
		if a.counts[i] == nil {
			a.counts[i] = map[recordID]bool{}
		}
		a.counts[i][x] = true
	}
	return false
}

// accepts reports whether a cause has an allowance, and none that is exceeded. A partition's limit thus holds within that of its topic.
func (a allowances) accepts(c cause, _ recordID) bool {
	matching := a.matching(c)
	return len(matching) > 0 && !slices.ContainsFunc(matching, func(i int) bool { return int64(len(a.counts[i])) > a.list[i].N })
}

// matching returns the indexes of the allowances for a cause.
func (a allowances) matching(c cause) (indexes []int) {
	for _, category := range c.categories() {
		for i, x := range a.list {
			if x.Category == category && x.Group == c.group && a.names(x.TP, c.cluster, c.partition) {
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

// Unchecked describes the losses that none of the expectations counts.
func (k Counter) Unchecked(expectations []format.Expect) (losses []string) {
	for _, report := range k.Reports(format.NoLoss{}) {
		rest := k.deleteLosses(report, func(c cause, _ recordID) bool {
			return slices.ContainsFunc(expectations, func(e format.Expect) bool { return k.counts(e.Do, c) })
		})
		if slices.ContainsFunc(expectations, func(e format.Expect) bool { return k.countsAllRecords(e.Do, report.Partition) }) {
			rest.Undeleted = nil
		}
		losses = append(losses, k.lossesOf(&rest)...)
	}
	return losses
}

// UncheckedSkips describes the records of a partition that a client has skipped, unless one of the expectations counts them.
func (k Counter) UncheckedSkips(expectations []format.Expect, client string, p id.Partition) []string {
	report := k.deleteLosses(k.Run.Ledger().LossReport(p), func(c cause, _ recordID) bool {
		return c.group != client || slices.ContainsFunc(expectations, func(e format.Expect) bool { return k.counts(e.Do, c) })
	})
	return k.lossesOf(&checkers.LossReport{Partition: p, Missed: report.Missed})
}

// counts reports whether e counts the losses that have a cause.
func (k Counter) counts(e format.Expectation, c cause) bool {
	switch e := e.(type) {
	case format.GroupReadIs:
		return e.PassedOver && e.Client == c.group && k.names(e.TP, c.cluster, c.partition)
	case format.ReportIs:
		named := slices.Contains(c.categories(), e.Heading.String()) && k.names(e.TP, c.cluster, c.partition)
		return named || c.group == "" && k.countsAllRecords(e, c.partition)
	}
	return k.countsAllRecords(e, c.partition)
}

// countsAllRecords reports whether e counts the lost records of p in every category.
func (k Counter) countsAllRecords(e format.Expectation, p id.Partition) bool {
	if bound, ok := e.(format.ReportIs); ok {
		return BoundsRecords(bound) && k.covers(format.NoLoss{TP: bound.TP}, p)
	}
	noLoss, ok := AsNoLoss(e)
	return ok && k.covers(noLoss.NoLoss, p)
}
