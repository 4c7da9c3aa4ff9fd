package loss

import (
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// IsBound reports whether e is a count with <=.
func IsBound(e format.Expectation) bool {
	switch e := e.(type) {
	case format.ReportIs:
		return e.AtMost
	case format.GroupReadIs:
		return e.AtMost
	}
	return false
}

// IsCheckedAtEnd reports whether e is no-loss or a bound. A loss can happen or become known after their line.
func IsCheckedAtEnd(e format.Expect) bool {
	_, noLoss := AsNoLoss(e.Do)
	return noLoss || IsBound(e.Do)
}

// BoundsRecords reports whether e is a bound on a category of lost records. Such a bound also counts the other categories.
func BoundsRecords(e format.ReportIs) bool {
	switch e.Heading {
	case format.CopiedAgain, format.Duplicates, format.TurnedRound, format.Hanging:
		return false
	}
	return e.AtMost
}

// recordID identifies a record on every cluster.
type recordID struct {
	partition  id.Partition
	offset     int64
	key, value uint64
}

func idOf(p id.Partition, x checkers.LostRecord) recordID {
	return recordID{p, x.Offset, x.Key, x.Value}
}

// Records returns the records of a category.
func Records(report *checkers.LossReport, h format.Heading) []checkers.LostRecord {
	categories := report.Categories()
	return categories[slices.IndexFunc(categories, func(x ledger.LossCategory) bool { return x.Name == h.String() })].Records
}

// OtherLosses counts and describes the records of e's partitions that no-loss would miss, and that no bound counts in its own category.
// bounds has e and the other bounds in force, each for one partition.
func (k Counter) OtherLosses(e format.ReportIs, bounds []format.ReportIs) (n int64, losses []string) {
	counted := k.boundedRecords(bounds)
	for _, report := range k.Reports(format.NoLoss{TP: e.TP}) {
		for _, x := range report.Owed {
			if k.countsAsAfter(x, report.Partition, bounds) && !k.isAfterBoundOf(e, x, report.Partition) {
				counted[idOf(report.Partition, x.LostRecord)] = true
			}
		}
		for _, kept := range report.Undeleted { // a missed deletion is one loss: that of its tombstone
			if slices.ContainsFunc(report.ExpiredTombstones, func(x checkers.LostRecord) bool { return x.Key == kept.Key }) {
				counted[idOf(report.Partition, kept)] = true
			}
		}
		var lost lostRecords
		k.eachLoss(&report, func(x checkers.LostRecord, how string) {
			if record := idOf(report.Partition, x); !counted[record] {
				counted[record] = true
				lost.add(x, how)
				n++
			}
		})
		losses = append(losses, k.describeLost(report.Partition, lost)...)
	}
	return n, losses
}

// countsAsAfter reports whether x was written after a failover, has since been discarded, and has a bound on after.
func (k Counter) countsAsAfter(x ledger.AccountEntry, p id.Partition, bounds []format.ReportIs) bool {
	return slices.ContainsFunc(bounds, func(bound format.ReportIs) bool { return k.isAfterBoundOf(bound, x, p) })
}

func (k Counter) isAfterBoundOf(bound format.ReportIs, x ledger.AccountEntry, p id.Partition) bool {
	return bound.Heading == format.TakenAfter && x.Fate.String() == format.Discarded.String() && k.names(bound.TP, x.Cluster, p)
}

// boundedRecords returns the records in the categories that the bounds name.
func (k Counter) boundedRecords(bounds []format.ReportIs) map[recordID]bool {
	bounded := map[recordID]bool{}
	for _, bound := range bounds {
		c, p := k.Run.Partition(bound.TP)
		report := k.Run.Ledger().LossReport(p)
		for _, x := range Records(&report, bound.Heading) {
			if x.Cluster == c {
				bounded[idOf(p, x)] = true
			}
		}
	}
	return bounded
}
