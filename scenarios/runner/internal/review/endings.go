package review

import (
	"fmt"
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/result"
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
// No record need be lost then, but the runbook has not restored service. The explained topics have a more exact warning already.
func (r *Review) checkUnwritableTopics(explained []string) {
	for _, topic := range r.Table().Topics {
		if slices.Contains(explained, topic.Name) {
			continue
		}
		covers := func(e format.Expectation) bool {
			x, noLoss := loss.AsNoLoss(e)
			return noLoss && (x.TP == format.TP{} || r.Layout().Scenario.Covers(x.TP, topic.Name, x.TP.Partition))
		}
		if topic.Mirrored && topic.EndsUnwritable && expects(r, covers) && !r.expectsOutage(topic) {
			r.harm(EndsUnwritable, 0, topic.Name, "accepts no writes in production when the run ends",
				"end the fault or stop a mirror, and add `until writable`; or accept it with an `expect state`, `expect leader` or `expect isr` "+
					"that shows the outage")
		}
	}
}

// expectsOutage reports whether the scenario ends with an expectation that can describe an outage of the topic.
func (r *Review) expectsOutage(topic result.Topic) bool {
	steps := r.Steps()
	for _, e := range steps[len(steps)-1].Expect {
		for _, x := range format.PerPartition(e.Do, r.View()) {
			if r.describesOutage(x, topic) {
				return true
			}
		}
	}
	return false
}

// describesOutage reports whether e is about the leader or the ISR of a topic in production, or about a mirror state that a healthy
// topic does not have. STOPPED is healthy, and so is MIRRORING unless production is a mirror itself.
func (r *Review) describesOutage(e format.Expectation, topic result.Topic) bool {
	inProduction := func(tp format.TP) bool {
		return tp.Topic == topic.Name && slices.Contains(topic.Production, tp.Cluster)
	}
	if leader, ok := e.(format.LeaderIs); ok {
		return inProduction(leader.TP)
	}
	now, _ := e.(format.Now)
	switch c := now.Condition.(type) {
	case format.StateIs:
		if c.TP.Topic != topic.Name {
			return false
		}
		isMirror := func(cluster string) bool {
			state := r.View().State(format.TP{Cluster: cluster, Topic: topic.Name, Partition: c.TP.Partition})
			return state != record.Stopped && state != record.Unknown
		}
		healthy := c.State == record.Stopped || c.State == record.Mirroring && !slices.ContainsFunc(topic.Production, isMirror)
		return !healthy
	case format.ISRIs:
		return inProduction(c.TP)
	}
	return false
}
