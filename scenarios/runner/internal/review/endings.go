package review

import (
	"fmt"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/env"
)

// checkMisdirectedCommits warns of a commit that succeeded on another cluster than its transaction's. That coordinator has taken it for
// a retry of the client's last commit there, so no error tells the application that its records are lost.
func (r *Review) checkMisdirectedCommits() {
	for _, x := range r.Table().Transactions {
		if x.Error == wire.OK.String() {
			r.warn(StepUnused, 0, "commit "+x.Client,
				fmt.Sprintf("succeeded on %s, but its transaction is on %s, and is not committed", x.RefusedOn, x.Cluster),
				fmt.Sprintf("write `commit %s on %s`", x.Client, x.Cluster))
		}
	}
}

// checkHangingTransactions warns of a transaction that no coordinator will end, if the scenario has nothing that would judge it.
func (r *Review) checkHangingTransactions() {
	if env.HasStep(r, func(*format.Live) bool { return true }) {
		return
	}
	names := r.Ledger().Topology.Names
	for _, report := range r.Ledger().LossReports() {
		for _, x := range report.Hanging {
			if !r.expectsHanging(x.Cluster, report.Partition) {
				r.warn(HangingTransaction, 0, names.Cluster(x.Cluster)+"/"+names.Partition(report.Partition),
					fmt.Sprintf("ends with a hanging transaction, which blocks read_committed consumers at offset %d", x.First),
					"end with `live` to check that, or accept it with `expect hanging`")
			}
		}
	}
}

func (r *Review) expectsHanging(c id.Cluster, p id.Partition) bool {
	return expectsOfPartition(r, func(e format.ReportIs) bool {
		cluster, partition := r.Partition(e.TP)
		return e.Heading == format.Hanging && cluster == c && partition == p
	})
}
