package review

import (
	"fmt"

	"mirrorsim/checkers"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/runner/internal/loss"
	"mirrorsim/scenarios/runner/internal/reuse"
)

// checkLosses warns of the categories of the loss report that surprise an application, although they need not violate a property.
func (r *Review) checkLosses() {
	const retainLonger = "keep delete.retention.ms above the longest pause or lag"
	names := r.Ledger().Topology.Names
	for _, report := range r.Ledger().LossReports() {
		where := func(x checkers.LostRecord) string {
			return names.Cluster(x.Cluster) + "/" + names.Partition(report.Partition)
		}
		warnRanges := func(kind string, records []checkers.LostRecord, problem, remedy string) {
			for len(records) > 0 {
				n := consecutive(records)
				r.harm(kind, 0, where(records[0])+" "+loss.OffsetRange(records[0].Offset, records[n-1].Offset), problem, remedy)
				records = records[n:]
			}
		}
		for _, x := range report.Undeleted {
			r.harm(TombstoneExpired, 0, fmt.Sprintf("%s key=%d", where(x), x.Key),
				"survives on a replica, because its tombstone expired before it was copied", retainLonger)
		}
		warnRanges(DeletionUndone, report.Returned, "came back after DeleteRecords had succeeded",
			"wait until every replica and mirror has the new log start offset, or repeat the request up to the same offset (before=) "+
				"after a failover, failback or election, which also deletes any new record below that offset")
		warnRanges(MarkerExpired, report.Unaborted,
			"was aborted, but is committed or open on a replica that missed the expired ABORT marker", retainLonger)
		warnRanges(MarkerExpired, report.Uncommitted,
			"was committed, but is aborted or open on a replica that missed the expired COMMIT marker", retainLonger)
	}
}

// ReusedOffsets warns of each range of offsets that a promoted copy uses again. Generated scenarios get these warnings too, because the
// loss report does not show them.
func ReusedOffsets(ranges []reuse.Range, names *id.Names) (warnings []Warning) {
	for _, x := range ranges {
		warnings = append(warnings, Warning{
			Class: Harm,
			Kind:  OffsetsReused,
			Text:  names.Cluster(x.Cluster) + "/" + names.Partition(x.Partition) + " " + loss.OffsetRange(x.First, x.Last),
			Problem: "had been read by a consumer, but will hold new records: the copy had followed its source's log start offset back, " +
				"and was promoted before it had caught up",
			Remedy: "wait for a lag of 0 before the stop; a consumer that keeps its offset without a leader epoch skips the new records",
		})
	}
	return warnings
}

// consecutive returns how many of the leading records are on one cluster at consecutive offsets.
func consecutive(records []checkers.LostRecord) int {
	n := 1
	for n < len(records) && records[n].Cluster == records[0].Cluster && records[n].Offset == records[n-1].Offset+1 {
		n++
	}
	return n
}
