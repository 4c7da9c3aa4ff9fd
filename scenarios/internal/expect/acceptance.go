package expect

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// IsLimit reports whether e can accept a lost record without stating that it is lost: by an allowance or as a bound.
func IsLimit(e format.Expect) bool {
	noLoss, _ := AsNoLoss(e.Do)
	return len(noLoss.Allowances) > 0 || IsBound(e.Do)
}

// AcceptedBy returns a test of whether an allowance of e, or e as a bound, accepts a breach.
func (k Counter) AcceptedBy(e format.Expectation, v format.View) func(Breach) bool {
	if noLoss, ok := AsNoLoss(e); ok {
		a := k.allowancesOver(k.Reports(noLoss.NoLoss), noLoss.Allowances)
		return func(b Breach) bool { return k.covers(noLoss.NoLoss, b.Partition) && a.accepts(b) }
	}
	bound, ok := e.(format.ReportIs)
	if !ok || !bound.AtMost || bound.N == 0 || bound.Check(v) != nil {
		return func(Breach) bool { return false }
	}
	return func(b Breach) bool { return k.listsInCategory(bound, b) }
}

// CountsExactly reports whether e is an exact count above 0 that stands for b. A count of lost records also stands for the transactions
// that the same failover has turned round.
func (k Counter) CountsExactly(e format.Expectation, b Breach) bool {
	count, ok := e.(format.ReportIs)
	if !ok || count.AtMost || count.N == 0 {
		return false
	}
	return k.listsInCategory(count, b) || count.Heading == format.Lost && k.names(count.TP, b.Cluster, b.Partition)
}

// Stated returns the losses that e counts at this moment. It returns none unless e is an exact count above 0.
func (k Counter) Stated(e format.Expectation) []Identity {
	switch e := e.(type) {
	case format.GroupReadIs:
		if e.PassedOver && !e.AtMost && e.N > 0 {
			// Only a bound counts the skips of a reset policy.
			return k.selected(e.TP, func(b Breach) bool { return k.Counts(e, b) && !b.ByReset })
		}
	case format.ReportIs:
		if !e.AtMost && e.N > 0 {
			return k.listed(e)
		}
	}
	return nil
}

// Shown returns the losses that an exact count stands for at this moment. Those are the losses that it states and, for a count of lost
// records, the transactions that are turned round. The number of a skipped count does not matter, because it is for another schedule.
func (k Counter) Shown(e format.Expectation, skipped bool) []Identity {
	switch count := e.(type) {
	case format.GroupReadIs:
		if skipped && count.PassedOver && !count.AtMost {
			return k.selected(count.TP, func(b Breach) bool { return k.Counts(count, b) })
		}
	case format.ReportIs:
		if !count.AtMost && (count.N > 0 || skipped) {
			turned := func(b Breach) bool { return b.Category == ledger.LossReversed && k.CountsExactly(count, b) }
			return append(k.listed(count), k.selected(count.TP, turned)...)
		}
	}
	return k.Stated(e)
}

// listed returns the records under the heading of e.
func (k Counter) listed(e format.ReportIs) (losses []Identity) {
	switch e.Heading {
	case format.Duplicates, format.Hanging: // these count no lost records
		return nil
	case format.TurnedRound:
		return k.selected(e.TP, func(b Breach) bool { return k.listsInCategory(e, b) })
	}
	for _, report := range k.Reports(format.NoLoss{TP: e.TP}) {
		for _, x := range Records(&report, e.Heading) {
			if k.names(e.TP, x.Cluster, report.Partition) {
				losses = append(losses, Identity{Record: RecordOf(report.Partition, x)})
			}
		}
	}
	return losses
}

// selected returns the breaches in the partitions of tp for which keep is true.
func (k Counter) selected(tp format.TP, keep func(Breach) bool) (losses []Identity) {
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
func (k Counter) listsInCategory(e format.ReportIs, b Breach) bool {
	if e.Heading == format.TurnedRound {
		return b.Category == ledger.LossReversed && k.names(e.TP, b.On, b.Partition)
	}
	return len(k.matching([]limit{limitOfCount(e)}, b)) > 0
}

// LineThatCounts returns an expectation that is true now, and counts b and the like losses of its topic. For a lost record it is an exact
// count. For a skip it is a bound, because only a bound counts the skips of a reset policy. ok is false if no such line includes b.
func (k Counter) LineThatCounts(b Breach, v format.View) (_ format.Expectation, ok bool) {
	if b.Skipped() {
		return k.boundOnSkips(b, v), true
	}
	headings := format.Headings()
	i := slices.IndexFunc(headings, func(h format.Heading) bool { return h.String() == b.Category.String() })
	if i < 0 {
		return nil, false
	}
	count, cluster := format.ReportIs{Heading: headings[i]}, b.Cluster
	if count.Heading == format.TurnedRound {
		cluster = b.On
	}
	count.TP = k.wholeTopic(cluster, b.Partition.Topic)
	for _, part := range k.partitionsOf(count.TP, b.Partition.Topic) {
		count.N += v.Listed(count.Heading, part)
	}
	return count, slices.Contains(k.Stated(count), b.Identity())
}

func (k Counter) boundOnSkips(b Breach, v format.View) format.GroupReadIs {
	bound := format.GroupReadIs{PassedOver: true, Client: b.Reader, TP: k.wholeTopic(b.Cluster, b.Partition.Topic), AtMost: true}
	for _, part := range k.partitionsOf(bound.TP, b.Partition.Topic) {
		c, p := k.Run.Partition(part)
		_, skipped := v.GroupReads(b.Reader, part)
		bound.N += skipped + k.Run.Ledger().Groups.SkippedByReset(b.Group, c, p)
	}
	return bound
}

func (k Counter) wholeTopic(c id.Cluster, t id.Topic) format.TP {
	layout := k.Run.Layout()
	return format.TP{Cluster: layout.Names.Cluster(c), Topic: layout.TopicName(t), Partition: format.AllPartitions}
}

// partitionsOf returns each partition of topic t, which whole names.
func (k Counter) partitionsOf(whole format.TP, t id.Topic) (parts []format.TP) {
	for p := (id.Partition{Topic: t}); k.Run.Ledger().Seek(p) != nil; p.Index++ {
		parts = append(parts, format.TP{Cluster: whole.Cluster, Topic: whole.Topic, Partition: int(p.Index)})
	}
	return parts
}
