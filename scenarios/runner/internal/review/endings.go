package review

import (
	"fmt"

	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/env"
	"mirrorsim/scenarios/runner/internal/loss"
)

// checkMisdirectedCommits warns of a commit that succeeded on another cluster than its transaction's. That coordinator has taken it for
// a retry of the client's last commit there, so no error tells the application that its records are lost.
func (r *Review) checkMisdirectedCommits() {
	for _, x := range r.Table().Transactions {
		if x.Error == wire.OK.String() {
			r.harm(StepUnused, 0, "commit "+x.Client,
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
				r.harm(HangingTransaction, 0, names.Cluster(x.Cluster)+"/"+names.Partition(report.Partition),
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

// checkUnwritableTopics warns of a mirrored topic that a no-loss expectation covers, and that is unwritable when the run ends.
// No record need be lost then, but the runbook has not restored service.
func (r *Review) checkUnwritableTopics() {
	for _, topic := range r.Table().Topics {
		covers := func(e format.Expectation) bool {
			x, noLoss := loss.AsNoLoss(e)
			return noLoss && (x.TP == format.TP{} || r.Layout().Scenario.Covers(x.TP, topic.Name, x.TP.Partition))
		}
		if topic.Mirrored && topic.EndsUnwritable && expects(r, covers) && !r.expectsOutage(topic.Name) {
			r.harm(EndsUnwritable, 0, topic.Name, "accepts no writes in production when the run ends",
				"end the fault or stop a mirror, and add `until writable`; or accept it with `expect state`, `expect leader` or `expect isr`")
		}
	}
}

// expectsOutage reports whether the scenario ends by expecting a mirror state, a leader or an ISR of the topic.
func (r *Review) expectsOutage(topic string) bool {
	steps := r.Steps()
	for _, e := range steps[len(steps)-1].Expect {
		for _, x := range format.PerPartition(e.Do, r.View()) {
			if availabilityOf(x).Topic == topic {
				return true
			}
		}
	}
	return false
}

// availabilityOf returns the partition whose mirror state, leader or ISR e is about, or the zero value.
func availabilityOf(e format.Expectation) format.TP {
	if leader, ok := e.(format.LeaderIs); ok {
		return leader.TP
	}
	now, _ := e.(format.Now)
	switch c := now.Condition.(type) {
	case format.StateIs:
		return c.TP
	case format.ISRIs:
		return c.TP
	}
	return format.TP{}
}
