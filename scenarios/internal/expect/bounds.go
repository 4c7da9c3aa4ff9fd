package expect

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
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

// Records returns the records of a category.
func Records(report *ledger.LossReport, h format.Heading) []ledger.LostRecord {
	categories := report.Categories()
	return categories[slices.IndexFunc(categories, func(x ledger.LossCategory) bool { return x.Name == h.String() })].Records
}

// OtherLosses counts and describes the records of e's partitions that no-loss would miss, and that neither a bound lists in its own
// category nor another bound than e covers. bounds has e and the other bounds in force, each for one partition.
func (k Counter) OtherLosses(e format.ReportIs, bounds []format.ReportIs) (n int64, losses []string) {
	counted := k.boundedRecords(bounds)
	limits := lists.Map(bounds, limitOfCount)
	coveredByOther := func(b Breach) bool {
		return len(k.matching(limits, b)) > 0 && len(k.matching([]limit{limitOfCount(e)}, b)) == 0
	}
	for _, report := range k.Reports(format.NoLoss{TP: e.TP}) {
		var others []Breach
		all := k.breaches(&report)
		for _, b := range all {
			if !counted[b.Record()] && !b.Skipped() && !b.GoesWithTombstone(all) && !coveredByOther(b) {
				counted[b.Record()], others = true, append(others, b)
			}
		}
		n += int64(len(others))
		losses = append(losses, k.describeRecords(&report, others)...)
	}
	return n, losses
}

// boundedRecords returns the records in the categories that the bounds name.
func (k Counter) boundedRecords(bounds []format.ReportIs) map[Record]bool {
	bounded := map[Record]bool{}
	for _, bound := range bounds {
		c, p := k.Run.Partition(bound.TP)
		report := k.Run.Ledger().LossReport(p)
		for _, x := range Records(&report, bound.Heading) {
			if x.Cluster == c {
				bounded[RecordOf(p, x)] = true
			}
		}
	}
	return bounded
}
