package report

import (
	"fmt"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/format"
)

// lossLines totals the loss reports of all partitions, one line for each way of losing data. It gives no all-clear after a violation.
func lossLines(l *checkers.Ledger, violated bool) (lines []string) {
	reports := l.LossReports()
	for _, kind := range []struct {
		label   string
		records func(checkers.LossReport) []checkers.LostRecord
	}{
		{"Not mirrored before the failover", func(r checkers.LossReport) []checkers.LostRecord { return r.Lost }},
		{"Written to the old source after the failover", func(r checkers.LossReport) []checkers.LostRecord { return r.After }},
		{"Truncated to the last stable offset", func(r checkers.LossReport) []checkers.LostRecord { return r.CutByStop }},
		{"Discarded at failback", func(r checkers.LossReport) []checkers.LostRecord { return r.Discarded }},
		{"Dropped below the source's log start", func(r checkers.LossReport) []checkers.LostRecord { return r.Trimmed }},
		{"Truncated to follow the source", func(r checkers.LossReport) []checkers.LostRecord { return r.Followed }},
		{"Removed by a fault outside the fault model", func(r checkers.LossReport) []checkers.LostRecord { return r.Faulted }},
		{"Lost without explanation", func(r checkers.LossReport) []checkers.LostRecord { return r.Unexplained }},
		{"Kept because the tombstone expired before it was mirrored", func(r checkers.LossReport) []checkers.LostRecord { return r.Undeleted }},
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
				logs[where] = extend(logs[where], format.Run{First: x.Offset, Last: x.Offset, Epoch: x.Epoch})
			}
		}
		if where += " " + strip(logs[where], 0); len(logs) > 1 {
			where = fmt.Sprint(len(logs), " logs")
		}
		if total > 0 {
			lines = append(lines, fmt.Sprintf("%s: %s (%d acknowledged) in %s", kind.label, checkers.Several(total, "record", "records"), acknowledged, where))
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
