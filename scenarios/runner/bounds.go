package runner

import (
	"fmt"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/format"
)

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
