package inspect

import (
	"cmp"
	"fmt"
	"strings"

	"mirrorsim/model/disk"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// Runs returns the offsets of batches by leader epoch. It ignores batch boundaries and shows the gaps that compaction left.
func Runs(batches []*record.Batch) (runs []format.Run) {
	for _, b := range batches {
		if b.Deltas == nil {
			runs = extend(runs, format.Run{First: b.Base, Last: b.Last, Control: b.Control, Epoch: b.LeaderEpoch})
		}
		for i := range b.Deltas {
			runs = extend(runs, format.Run{First: b.OffsetOf(i), Last: b.OffsetOf(i), Control: b.Control, Epoch: b.LeaderEpoch})
		}
	}
	return runs
}

// extend appends r to runs, or to the last run if r continues it.
func extend(runs []format.Run, r format.Run) []format.Run {
	if n := len(runs) - 1; n >= 0 && runs[n].Last+1 == r.First && runs[n].Control == r.Control && runs[n].Epoch == r.Epoch {
		runs[n].Last = r.Last
		return runs
	}
	return append(runs, r)
}

// logText formats batches as scenarios write a log, such as "0-2@0 3:reset@1".
func logText(batches []*record.Batch) string { return string(format.AppendRuns(nil, Runs(batches))) }

func epochsText(epochs []disk.Epoch) string {
	var entries []string
	for _, e := range epochs {
		entries = append(entries, fmt.Sprintf("%d from %d", e.Epoch, e.Start))
	}
	return cmp.Or(strings.Join(entries, ", "), "empty")
}
