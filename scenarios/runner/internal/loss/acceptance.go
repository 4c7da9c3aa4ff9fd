package loss

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/breach"
)

// IsLimit reports whether e can accept a lost record without stating that it is lost: by an allowance or as a bound.
func IsLimit(e format.Expect) bool {
	noLoss, _ := AsNoLoss(e.Do)
	return len(noLoss.Allowances) > 0 || IsBound(e.Do)
}

// AcceptedBy returns a test of whether an allowance of e, or e as a bound, accepts a breach. all has the scenario's expectations.
func (k Counter) AcceptedBy(e format.Expectation, all []format.Expect, v format.View) func(breach.Breach) bool {
	if noLoss, ok := AsNoLoss(e); ok {
		a := k.allowancesOver(k.Reports(noLoss.NoLoss), noLoss.Allowances)
		return func(b breach.Breach) bool { return k.covers(noLoss.NoLoss, b.Partition) && a.accepts(b) }
	}
	bound, ok := e.(format.ReportIs)
	if !ok || !bound.AtMost || bound.N == 0 || bound.Check(v) != nil {
		return func(breach.Breach) bool { return false }
	}
	return func(b breach.Breach) bool {
		namedByBound := slices.ContainsFunc(all, func(other format.Expect) bool {
			x, ok := other.Do.(format.ReportIs)
			return ok && x.AtMost && k.listsInCategory(x, b)
		})
		return k.listsInCategory(bound, b) || !namedByBound && k.counts(bound, b)
	}
}

// CountsExactly reports whether e is an exact count above 0 that stands for b. A count of lost records also stands for the transactions
// that the same failover has turned round.
func (k Counter) CountsExactly(e format.Expectation, b breach.Breach) bool {
	count, ok := e.(format.ReportIs)
	if !ok || count.AtMost || count.N == 0 {
		return false
	}
	return k.listsInCategory(count, b) || count.Heading == format.Lost && k.names(count.TP, b.Cluster, b.Partition)
}

// Stated returns the losses that e counts at this moment. It returns none unless e is an exact count above 0.
func (k Counter) Stated(e format.Expectation) []breach.Identity {
	switch e := e.(type) {
	case format.GroupReadIs:
		if e.PassedOver && !e.AtMost && e.N > 0 {
			// Only a bound counts the skips of a reset policy.
			return k.selected(e.TP, func(b breach.Breach) bool { return k.counts(e, b) && !b.ByReset })
		}
	case format.ReportIs:
		if !e.AtMost && e.N > 0 {
			return k.listed(e)
		}
	}
	return nil
}

// listed returns the records under the heading of e.
func (k Counter) listed(e format.ReportIs) (losses []breach.Identity) {
	switch e.Heading {
	case format.Duplicates, format.Hanging: // these count no lost records
		return nil
	case format.TurnedRound:
		return k.selected(e.TP, func(b breach.Breach) bool { return k.listsInCategory(e, b) })
	}
	for _, report := range k.Reports(format.NoLoss{TP: e.TP}) {
		for _, x := range Records(&report, e.Heading) {
			if k.names(e.TP, x.Cluster, report.Partition) {
				losses = append(losses, breach.Identity{Record: breach.RecordOf(report.Partition, x)})
			}
		}
	}
	return losses
}

// selected returns the breaches in the partitions of tp for which keep is true.
func (k Counter) selected(tp format.TP, keep func(breach.Breach) bool) (losses []breach.Identity) {
	for _, report := range k.Reports(format.NoLoss{TP: tp}) {
		for _, b := range k.breaches(&report) {
			if keep(b) {
				losses = append(losses, b.Identity())
			}
		}
	}
	return losses
}

// listsInCategory reports whether e has the category and the partition of b. Turned transactions count on the cluster that turned them.
func (k Counter) listsInCategory(e format.ReportIs, b breach.Breach) bool {
	if e.Heading == format.TurnedRound {
		return b.Category == ledger.LossReversed && k.names(e.TP, b.On, b.Partition)
	}
	return len(k.matching([]limit{limitOfCount(e)}, b)) > 0
}

// ExactCount returns the expectation that counts b and the like losses of its topic. b was not mirrored, or was turned round.
func (k Counter) ExactCount(b breach.Breach, v format.View) format.ReportIs {
	layout := k.Run.Layout()
	count := format.ReportIs{Heading: format.Lost}
	count.TP = format.TP{Cluster: layout.Names.Cluster(b.Cluster), Topic: layout.TopicName(b.Partition.Topic)}
	if b.Category == ledger.LossReversed {
		count.Heading, count.TP.Cluster = format.TurnedRound, layout.Names.Cluster(b.On)
	}
	for _, p := range k.Run.Ledger().Partitions() {
		if p.Topic == b.Partition.Topic {
			count.TP.Partition = int(p.Index)
			count.N += v.Listed(count.Heading, count.TP)
		}
	}
	count.TP.Partition = format.AllPartitions
	return count
}
