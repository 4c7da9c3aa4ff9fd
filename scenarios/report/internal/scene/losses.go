package scene

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/report/internal/inspect"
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

// LossLines totals the loss reports of all partitions, one line for each way in which records went. It gives the all-clear if every
// partition keeps the promise of no loss, and no property is violated.
func LossLines(l *checkers.Ledger, violated bool) (lines []string) {
	reports := l.LossReports()
	totals := make([]lossTotal, len(lossLists(&checkers.LossReport{})))
	var aborted, hanging, duplicates, skipped int
	lossless := len(reports) > 0 && !violated
	for _, r := range reports {
		listed, harmless := map[lossKey]bool{}, harmlessRecords(&r)
		for i, list := range lossLists(&r) {
			totals[i].add(l.Topology.Names, r.Partition, list, listed, harmless)
		}
		lossless = lossless && r.Lossless()
		skipped += len(r.Missed)
		aborted, hanging, duplicates = aborted+len(r.Turned), hanging+len(r.Hanging), duplicates+len(r.Duplicates)
	}
	for _, total := range totals {
		if total.records > 0 {
			total.transactions = len(l.Txns) > 0
			lines = append(lines, total.String())
		}
	}
	if l.Clusters > 2 { // of two, it is the other one
		lines = append(lines, lackingLines(l.Topology.Names, reports)...)
	}
	lines = append(lines, topicLines(l.Topology.Names, reports)...)
	if skipped > 0 {
		lines = append(lines, "Skipped by a consumer group: "+checkers.Several(skipped, "record", "records"))
	}
	if aborted+hanging+duplicates > 0 {
		lines = append(lines, fmt.Sprintf("Committed transactions aborted by a failover: %d. Hanging transactions: %d. Duplicate records: %d.",
			aborted, hanging, duplicates))
	}
	if lossless {
		lines = append(lines, "No record was lost to a failover or failback.")
	}
	return lines
}

// harmlessRecords returns the missing records of a partition that nobody is owed.
func harmlessRecords(r *checkers.LossReport) map[lossKey]bool {
	harmless := map[lossKey]bool{}
	for _, x := range r.Missing {
		harmless[keyOf(x.LostRecord)] = true
	}
	for _, x := range r.Owed {
		delete(harmless, keyOf(x.LostRecord))
	}
	return harmless
}

// topicLines names each topic that has stayed behind, and each whose cluster in production is not known.
func topicLines(names *id.Names, reports []checkers.LossReport) (lines []string) {
	for _, r := range reports {
		topic := names.Topic(r.Partition.Topic)
		if r.StayedOn != ledger.NoCluster {
			lines = append(lines, "Left behind, although the mirror's pattern covers it: "+names.Cluster(r.StayedOn)+"/"+topic)
		}
		if len(r.Candidates) > 0 {
			var clusters []string
			for _, c := range r.Candidates {
				clusters = append(clusters, names.Cluster(c))
			}
			lines = append(lines, "Production of "+topic+" may be on "+strings.Join(clusters, " or ")+", so each must have every record")
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

// lackingLines says which cluster lacks how many records. The other lines name only the logs that the records went from.
func lackingLines(names *id.Names, reports []checkers.LossReport) (lines []string) {
	lacking := map[id.Cluster]int{}
	for _, r := range reports {
		for _, x := range r.Owed {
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

func keyOf(x checkers.LostRecord) lossKey { return lossKey{x.Offset, x.Key, x.Value} }

// lossTotal is one line of the summary.
type lossTotal struct {
	label                 string
	records, acknowledged int
	repeated              int                     // the records that an earlier line, or another log of this one, has too
	harmless              int                     // the records that were not committed, or that production has deleted
	transactions          bool                    // the run has any, so an acknowledged record need not be committed
	logs                  map[string][]format.Run // by cluster and partition
}

// add adds the list of partition p. listed has the records of p that were added to any line before.
func (t *lossTotal) add(names *id.Names, p id.Partition, list ledger.LossCategory, listed, harmless map[lossKey]bool) {
	t.label = list.Label
	for _, x := range list.Records {
		if t.logs == nil {
			t.logs = map[string][]format.Run{}
		}
		key, log := keyOf(x), names.Cluster(x.Cluster)+"/"+names.Partition(p)
		t.records++
		t.acknowledged += int(id.Bit(x.Acknowledged))
		t.repeated += int(id.Bit(listed[key]))
		t.harmless += int(id.Bit(harmless[key]))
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
	switch {
	case t.harmless == t.records:
		line += "; no loss, because " + t.whyHarmless()
	case t.harmless > 0:
		line += fmt.Sprintf("; no loss for %d, because %s", t.harmless, t.whyHarmless())
	}
	return line
}

func (t lossTotal) whyHarmless() string {
	const uncommitted, removed = "no producer was told of their commit", "production removed them on purpose"
	switch {
	case t.acknowledged == 0:
		return uncommitted
	case t.acknowledged == t.records && !t.transactions:
		return removed
	}
	return uncommitted + ", or " + removed
}

// notMirrored returns the records that a failover lost, except those that the destination once had.
func notMirrored(r *checkers.LossReport) []checkers.LostRecord {
	return slices.DeleteFunc(slices.Clone(r.Lost), func(x checkers.LostRecord) bool {
		return slices.ContainsFunc(r.NotCopiedAgain, func(y checkers.LostRecord) bool { return x.Key == y.Key && x.Value == y.Value })
	})
}
