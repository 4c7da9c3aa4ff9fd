package scene

import (
	"fmt"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/inspect"
)

// LossLines totals the loss reports of all partitions, one line for each way of losing data. It gives no all-clear after a violation.
func LossLines(l *checkers.Ledger, violated bool) (lines []string) {
	reports := l.LossReports()
	for _, kind := range []struct {
		label   string
		records func(checkers.LossReport) []checkers.LostRecord
	}{
		{"Not mirrored before the failover", func(r checkers.LossReport) []checkers.LostRecord { return notMirrored(r) }},
		{"Truncated from a mirror and not copied again", func(r checkers.LossReport) []checkers.LostRecord { return r.NotCopiedAgain }},
		{"Written to the old source after the failover", func(r checkers.LossReport) []checkers.LostRecord { return r.After }},
		{"Truncated to the last stable offset", func(r checkers.LossReport) []checkers.LostRecord { return r.CutByStop }},
		{"Discarded at failback", func(r checkers.LossReport) []checkers.LostRecord { return r.Discarded }},
		{"Dropped below the source's log start", func(r checkers.LossReport) []checkers.LostRecord { return r.Trimmed }},
		{"Truncated to follow the source", func(r checkers.LossReport) []checkers.LostRecord { return r.Followed }},
		{"Removed by a fault outside the fault model", func(r checkers.LossReport) []checkers.LostRecord { return r.Faulted }},
		{"Lost without explanation", func(r checkers.LossReport) []checkers.LostRecord { return r.Unexplained }},
		{"Kept because the tombstone expired before it was mirrored", func(r checkers.LossReport) []checkers.LostRecord { return r.Undeleted }},
		{"Served again after DeleteRecords succeeded", func(r checkers.LossReport) []checkers.LostRecord { return r.Returned }},
		{"No longer aborted, because the marker expired", func(r checkers.LossReport) []checkers.LostRecord { return r.Unaborted }},
		{"No longer committed, because the marker expired", func(r checkers.LossReport) []checkers.LostRecord { return r.Uncommitted }},
	} {
		var total, acknowledged int
		var where string
		logs := map[string][]format.Run{}
		for _, r := range reports {
			for _, x := range kind.records(r) {
				if total++; x.Acknowledged {
					acknowledged++
				}
				where = l.Topology.Names.Cluster(x.Cluster) + "/" + l.Topology.Names.Partition(r.Partition)
				logs[where] = inspect.Extend(logs[where], format.Run{First: x.Offset, Last: x.Offset, Epoch: x.Epoch})
			}
		}
		if where += " " + strip(logs[where], 0); len(logs) > 1 {
			where = fmt.Sprint(len(logs), " logs")
		}
		if total > 0 {
			records := checkers.Several(total, "record", "records")
			lines = append(lines, fmt.Sprintf("%s: %s (%d acknowledged) in %s", kind.label, records, acknowledged, where))
		}
	}
	var aborted, hanging, duplicates int
	for _, r := range reports {
		aborted, hanging, duplicates = aborted+len(r.Turned), hanging+len(r.Hanging), duplicates+len(r.Duplicates)
	}
	if aborted+hanging+duplicates > 0 {
		lines = append(lines, fmt.Sprintf("Committed transactions aborted by a failover: %d. Hanging transactions: %d. Duplicate records: %d.",
			aborted, hanging, duplicates))
	}
	if len(reports) > 0 && len(lines) == 0 && !violated {
		return []string{"No record was lost to a failover or failback."}
	}
	return lines
}

// notMirrored returns the records that a failover lost, except those that the destination once had.
func notMirrored(r checkers.LossReport) []checkers.LostRecord {
	return slices.DeleteFunc(slices.Clone(r.Lost), func(x checkers.LostRecord) bool {
		return slices.ContainsFunc(r.NotCopiedAgain, func(y checkers.LostRecord) bool { return x.Key == y.Key && x.Value == y.Value })
	})
}
