package scene

import (
	"fmt"
	"maps"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/inspect"
)

// lossLists returns the categories that have a line in a summary.
func lossLists(r *checkers.LossReport) (lists []ledger.LossCategory) {
	for _, category := range r.Categories() {
		if category.Name == format.Lost.String() {
			category.Records = notMirrored(r)
		}
		if category.Label != "" {
			lists = append(lists, category)
		}
	}
	return lists
}

// LossLines totals the loss reports of all partitions, one line for each way of losing data. It gives the all-clear only if the account
// has no loss, no group has skipped a record, and no property is violated.
func LossLines(l *checkers.Ledger, violated bool) (lines []string) {
	reports := l.LossReports()
	totals := make([]lossTotal, len(lossLists(&checkers.LossReport{})))
	var missing, aborted, hanging, duplicates int
	var skipped int64
	for _, r := range reports {
		listed := map[lossKey]bool{}
		for i, list := range lossLists(&r) {
			totals[i].add(l.Topology.Names, r.Partition, list, listed)
		}
		for _, g := range r.Groups {
			skipped += g.PassedOver
		}
		missing += len(r.Missing)
		aborted, hanging, duplicates = aborted+len(r.Turned), hanging+len(r.Hanging), duplicates+len(r.Duplicates)
	}
	for _, total := range totals {
		if total.records > 0 {
			lines = append(lines, total.String())
		}
	}
	if l.Clusters > 2 { // of two, it is the other one
		lines = append(lines, lackingLines(l.Topology.Names, reports)...)
	}
	if skipped > 0 {
		lines = append(lines, "Skipped by a consumer group: "+checkers.Several(skipped, "record", "records"))
	}
	if aborted+hanging+duplicates > 0 {
		lines = append(lines, fmt.Sprintf("Committed transactions aborted by a failover: %d. Hanging transactions: %d. Duplicate records: %d.",
			aborted, hanging, duplicates))
	}
	if len(reports) > 0 && len(lines)+missing == 0 && !violated {
		return []string{"No record was lost to a failover or failback."}
	}
	return lines
}

// lackingLines says which cluster lacks how many records. The other lines name only the logs that the records went from.
func lackingLines(names *id.Names, reports []checkers.LossReport) (lines []string) {
	lacking := map[id.Cluster]int{}
	for _, r := range reports {
		for _, x := range r.Missing {
			lacking[x.On]++
		}
	}
	for _, c := range slices.Sorted(maps.Keys(lacking)) {
		lines = append(lines, "Missing from "+names.Cluster(c)+": "+checkers.Several(lacking[c], "record", "records"))
	}
	return lines
}

// lossKey identifies a record of a partition, whichever cluster lost it.
type lossKey struct {
	offset     int64
	key, value uint64
}

// lossTotal is one line of the summary.
type lossTotal struct {
	label                 string
	records, acknowledged int
	repeated              int                     // the records that an earlier line, or another log of this one, has too
	logs                  map[string][]format.Run // by cluster and partition
}

// add adds the list of partition p. listed has the records of p that were added to any line before.
func (t *lossTotal) add(names *id.Names, p id.Partition, list ledger.LossCategory, listed map[lossKey]bool) {
	t.label = list.Label
	for _, x := range list.Records {
		if t.logs == nil {
			t.logs = map[string][]format.Run{}
		}
		key, log := lossKey{x.Offset, x.Key, x.Value}, names.Cluster(x.Cluster)+"/"+names.Partition(p)
		t.records++
		t.acknowledged += int(id.Bit(x.Acknowledged))
		t.repeated += int(id.Bit(listed[key]))
		t.logs[log] = inspect.Extend(t.logs[log], format.Run{First: x.Offset, Last: x.Offset, Epoch: x.Epoch})
		listed[key] = true
	}
}

func (t lossTotal) String() string {
	where := fmt.Sprint(len(t.logs), " logs")
	if len(t.logs) == 1 {
		for log, runs := range t.logs {
			where = log + " " + strip(runs, 0)
		}
	}
	line := fmt.Sprintf("%s: %s (%d acknowledged) in %s", t.label, checkers.Several(t.records, "record", "records"), t.acknowledged, where)
	if t.repeated > 0 {
		line += fmt.Sprintf("; %d already counted", t.repeated)
	}
	return line
}

// notMirrored returns the records that a failover lost, except those that the destination once had.
func notMirrored(r *checkers.LossReport) []checkers.LostRecord {
	return slices.DeleteFunc(slices.Clone(r.Lost), func(x checkers.LostRecord) bool {
		return slices.ContainsFunc(r.NotCopiedAgain, func(y checkers.LostRecord) bool { return x.Key == y.Key && x.Value == y.Value })
	})
}
