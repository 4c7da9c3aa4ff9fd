package loss

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/breach"
)

// Unchecked describes the losses that none of the expectations counts.
func (k Counter) Unchecked(expectations []format.Expect) (losses []string) {
	for _, report := range k.Reports(format.NoLoss{}) {
		rest := breach.Without(k.breaches(&report), func(b breach.Breach) bool { return k.anyCounts(expectations, b) })
		losses = append(losses, k.describe(&report, rest)...)
	}
	return losses
}

// UncheckedSkips describes the records of a partition that a client has skipped, unless one of the expectations counts them.
func (k Counter) UncheckedSkips(expectations []format.Expect, client string, p id.Partition) []string {
	report := k.Run.Ledger().LossReport(p)
	rest := breach.Without(k.breaches(&report), func(b breach.Breach) bool { return b.Reader != client || k.anyCounts(expectations, b) })
	return k.describeSkips(p, rest)
}

func (k Counter) anyCounts(expectations []format.Expect, b breach.Breach) bool {
	return slices.ContainsFunc(expectations, func(e format.Expect) bool { return k.counts(e.Do, b) })
}

// counts reports whether e counts b. A bound on lost records counts those of every category, but no skip.
func (k Counter) counts(e format.Expectation, b breach.Breach) bool {
	names := func(x limit) bool { return len(k.matching([]limit{x}, b)) > 0 }
	switch e := e.(type) {
	case format.GroupReadIs:
		return e.PassedOver && names(limitOfSkips(e))
	case format.ReportIs:
		return names(limitOfCount(e)) || !b.Skipped() && BoundsRecords(e) && k.covers(format.NoLoss{TP: e.TP}, b.Partition)
	}
	noLoss, ok := AsNoLoss(e)
	return ok && k.covers(noLoss.NoLoss, b.Partition)
}
