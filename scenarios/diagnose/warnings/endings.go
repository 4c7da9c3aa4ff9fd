package warnings

import (
	"fmt"

	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
)

// checkMisdirectedCommits warns of a commit that succeeded on another cluster than its transaction's. That coordinator has taken it for
// a retry of the client's last commit there, so no error tells the application that its records are lost.
func (r *Review) checkMisdirectedCommits() {
	for _, x := range r.Table().Transactions {
		if x.Error == wire.OK.String() {
			r.harm(RequestFailed, 0, "commit "+x.Client,
				fmt.Sprintf("succeeded on %s, but its transaction is on %s, and is not committed", x.RefusedOn, x.Cluster),
				fmt.Sprintf("write `commit %s on %s`", x.Client, x.Cluster))
		}
	}
}

// checkHangingTransactions warns of a transaction that no coordinator will end, if the scenario has nothing that would judge it.
func (r *Review) checkHangingTransactions() {
	if layout.HasStep(r, func(*format.Live) bool { return true }) {
		return
	}
	names := r.Ledger().Topology.Names
	for _, report := range r.Ledger().LossReports() {
		for _, x := range report.Hanging {
			at := place{x.Cluster, report.Partition}
			if r.acceptance.has(hangingTransaction{at, x.ProducerID, x.First}) {
				continue
			}
			count := format.ReportIs{Heading: format.Hanging, TP: r.tpOf(at)}
			count.N = r.Checked().Listed(count.Heading, count.TP)
			d := diagnosis{
				problem:    fmt.Sprintf("ends with a hanging transaction, which blocks read_committed consumers at offset %d", x.First),
				remedy:     r.orAccept("end with `live` to check that", r.acceptAtEnd(count)),
				acceptedBy: format.ReportIs{Heading: format.Hanging, TP: count.TP, N: count.N, AtMost: true},
				ruledOutBy: format.ReportIs{Heading: format.Hanging, TP: count.TP, AtMost: true},
			}
			r.diagnosedHarm(HangingTransaction, 0, names.Cluster(x.Cluster)+"/"+names.Partition(report.Partition), d)
		}
	}
}

// hangingTransaction is a transaction that no coordinator will end.
type hangingTransaction struct {
	place
	producerID  int64
	firstOffset int64
}

func (hangingTransaction) isOccurrence() {}

func (r *Review) hangingShownBy(line metLine) (shown []occurrence) {
	count, ok := line.Expectation.(format.ReportIs)
	if !ok || count.Heading != format.Hanging {
		return nil
	}
	at := r.placeOf(count.TP)
	for _, x := range r.Ledger().LossReport(at.partition).Hanging {
		if x.Cluster == at.cluster {
			shown = append(shown, hangingTransaction{at, x.ProducerID, x.First})
		}
	}
	return shown
}
