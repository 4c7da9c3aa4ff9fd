package runner

import (
	"fmt"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
)

// isBound reports whether e is a count with <=.
func isBound(e format.Expectation) bool {
	switch e := e.(type) {
	case format.ReportIs:
		return e.AtMost
	case format.GroupReadIs:
		return e.AtMost
	}
	return false
}

// boundsLostRecords reports whether e is a bound on a category of lost records. Such a bound also counts the other categories.
func boundsLostRecords(e format.ReportIs) bool {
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

// boundedRecords returns the records in the categories that e and the scenario's other bounds name.
func (v view) boundedRecords(e format.ReportIs) map[recordID]bool {
	bounds := []format.ReportIs{e}
	for _, other := range v.Scenario.Expect {
		if x, ok := other.Do.(format.ReportIs); ok && x != e && boundsLostRecords(x) && (!other.Calm || !v.perturbed()) {
			bounds = append(bounds, x)
		}
	}
	bounded := map[recordID]bool{}
	for _, bound := range bounds {
		for _, each := range format.PerPartition(bound, v) {
			c, p := v.partition(each.(format.ReportIs).TP)
			report := v.Ledger().LossReport(p)
			for _, x := range recordsOf(&report, bound.Heading) {
				if x.Cluster == c {
					bounded[idOf(p, x)] = true
				}
			}
		}
	}
	return bounded
}

// recordsOf returns the records of a category.
func recordsOf(report *checkers.LossReport, h format.Heading) []checkers.LostRecord {
	categories := report.Categories()
	return categories[slices.IndexFunc(categories, func(x ledger.LossCategory) bool { return x.Name == h.String() })].Records
}

// OtherLosses counts and describes the records of e's partitions that no-loss would miss, and that no bound counts in its own category.
func (v view) OtherLosses(e format.ReportIs) (n int64, losses []string) {
	if !boundsLostRecords(e) {
		return 0, nil
	}
	counted := v.boundedRecords(e)
	for _, report := range v.reportsOf(format.NoLoss{TP: e.TP}) {
		for _, kept := range report.Undeleted { // a missed deletion is one loss: that of its tombstone
			if slices.ContainsFunc(report.ExpiredTombstones, func(x checkers.LostRecord) bool { return x.Key == kept.Key }) {
				counted[idOf(report.Partition, kept)] = true
			}
		}
		var lost lostRecords
		v.eachLoss(&report, func(x checkers.LostRecord, how string) {
			if record := idOf(report.Partition, x); !counted[record] {
				counted[record] = true
				lost.add(x, how)
				n++
			}
		})
		losses = append(losses, v.describeLost(report.Partition, lost)...)
	}
	return n, losses
}

// SkippedByReset returns how many unread records a group has skipped through its reset policy.
func (v view) SkippedByReset(group string, tp format.TP) int64 {
	c, p := v.partition(tp)
	return v.Ledger().SkippedByReset(v.Node[group], c, p)
}

// vacuousLossBound reports whether a bound on lost records allows for every record that the scenario has written.
func (r *Execution) vacuousLossBound(e format.ReportIs) (vacuous bool, why, remedy string) {
	written := r.recordsWritten(e.TP)
	if written == 0 {
		return true, "no record has been written to " + e.TP.String(), "put `produce` before it"
	}
	return written <= e.N, fmt.Sprintf("the scenario writes only %s there", checkers.Several(written, "record", "records")),
		"lower the bound, or produce more"
}

// recordsWritten returns an upper limit for the records that the scenario has put into a partition or topic, on any cluster.
func (r *Execution) recordsWritten(tp format.TP) (n int64) {
	covered := func(o format.TP) bool {
		return o.Topic == tp.Topic && (tp.Partition == format.AllPartitions || o.Partition == tp.Partition)
	}
	for _, due := range r.At.Steps[1 : r.At.Next+1] {
		if a, ok := due.Step.Do.(*format.Produce); ok && covered(a.To) {
			n += int64(a.Count)
		}
	}
	for _, log := range r.Scenario.Initial.Logs {
		if covered(log.TP) && len(log.Batches) > 0 {
			n += log.Batches[len(log.Batches)-1].Last - log.Batches[0].First + 1
		}
	}
	return n
}
