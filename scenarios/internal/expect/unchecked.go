package expect

import (
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
)

// Rejected returns the breaches of all partitions that accept rejects.
func (k Counter) Rejected(accept func(Breach) bool) (rejected []Breach) {
	for _, report := range k.Reports(format.NoLoss{}) {
		rejected = append(rejected, Without(k.breaches(&report), accept)...)
	}
	return rejected
}

// Describe puts breaches into words.
func (k Counter) Describe(breaches []Breach) (losses []string) {
	for _, same := range lists.Group(breaches, func(a, b Breach) bool { return a.Partition == b.Partition }) {
		report := k.Run.Ledger().LossReport(same[0].Partition)
		losses = append(losses, k.describe(&report, same)...)
	}
	return losses
}

// UncheckedSkips describes the uncounted records of one partition that a client has skipped, and returns the first.
func (k Counter) UncheckedSkips(counted func(Breach) bool, client string, p id.Partition) (skips []string, first Breach) {
	report := k.Run.Ledger().LossReport(p)
	rest := Without(k.breaches(&report), func(b Breach) bool { return b.Reader != client || counted(b) })
	if len(rest) == 0 {
		return nil, first
	}
	return k.describeSkips(p, rest), rest[0]
}

// Counts reports whether e counts b. A bound on lost records counts those of every category, but no skip.
func (k Counter) Counts(e format.Expectation, b Breach) bool {
	switch e := e.(type) {
	case format.GroupReadIs:
		return e.PassedOver && len(k.matching([]limit{limitOfSkips(e)}, b)) > 0
	case format.ReportIs:
		return k.listsInCategory(e, b) || !b.Skipped() && BoundsRecords(e) && k.covers(format.NoLoss{TP: e.TP}, b.Partition)
	}
	noLoss, ok := AsNoLoss(e)
	return ok && k.covers(noLoss.NoLoss, b.Partition)
}

// NamesKind is false if e counts lost records of another category or cluster than that of b. A bound also counts those, but does not say
// that they are intended.
func (k Counter) NamesKind(e format.Expectation, b Breach) bool {
	count, ok := e.(format.ReportIs)
	return !ok || k.listsInCategory(count, b)
}
