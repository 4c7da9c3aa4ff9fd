package warnings

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
	"mirrorsim/scenarios/internal/layout"
)

// checkNoLoss warns of a no-loss expectation that had no record to protect, or that leaves out records which a user would miss.
// The second applies to a bound on lost records too.
func (r *Review) checkNoLoss() {
	for _, e := range r.Layout().Scenario.Expect {
		except, noLoss := expect.AsNoLoss(e.Do)
		x := except.NoLoss
		if bound, ok := e.Do.(format.ReportIs); ok && expect.BoundsRecords(bound) {
			x.TP = bound.TP
		} else if !noLoss {
			continue
		}
		if noLoss && !slices.ContainsFunc(r.Losses().Reports(x), func(report ledger.LossReport) bool { return report.Promised > 0 }) {
			r.cannotFail(&e, "checks nothing: no record was acknowledged", "add `produce`, and commit a transaction")
		}
		var topics []string
		for _, topic := range r.leftBehind(x) {
			topics = append(topics, topic.String())
		}
		if len(topics) > 0 {
			r.overlooks(&e,
				"does not count the records of "+strings.Join(topics, ", ")+", which were never mirrored although another topic failed over",
				"mirror every topic, or name the topics that must survive in the expectation")
		}
	}
}

// vacuousLoss reports whether e expects no loss or bounds it, of an empty partition, or on a cluster or at a time where its
// category does not count.
func (r *Review) vacuousLoss(e format.ReportIs) (vacuous bool, why, remedy string) {
	if e.N > 0 && !e.AtMost {
		return false, "", ""
	}
	if !r.written(e.TP) {
		return true, "no record has been written to the partition", "put `produce` before it"
	}
	why = fmt.Sprintf("`%v` counts on %s", e.Heading, e.Heading.Cluster())
	return !r.countsOn(e), why, "name that cluster, or move the line further down"
}

// roles reports whether the failovers so far have moved a partition away from its cluster, and to it.
func (r *Review) roles(tp format.TP) (demoted, promoted bool) {
	c, p := r.Partition(tp)
	for _, f := range r.Ledger().LossReport(p).Failovers {
		demoted = demoted || f.Source == c || f.Undone && f.Destination == c
		promoted = promoted || f.Destination == c
	}
	return demoted, promoted
}

// countsOn reports whether the category of e can have records on its cluster by now.
func (r *Review) countsOn(e format.ReportIs) bool {
	demoted, promoted := r.roles(e.TP)
	unmirrored, _, _ := r.neverMirror(e.TP)
	plain, _, _ := r.noTransaction(e.TP)
	switch e.Heading {
	case format.Lost, format.TakenAfter:
		return demoted
	case format.Discarded:
		return demoted && !unmirrored
	case format.CutByStop, format.Duplicates:
		return promoted
	case format.TurnedRound:
		return promoted && !plain
	case format.Trimmed, format.CopiedAgain, format.Followed:
		return !unmirrored
	case format.Unexplained:
		return demoted || !unmirrored
	case format.Hanging:
		return !plain
	case format.Faulted:
		return r.faultRemovedData()
	}
	return true
}

// checkOtherClusters warns of an expectation of no loss in a category, if another cluster has such losses and no line states them.
func (r *Review) checkOtherClusters(e *format.Expect) {
	whole, ok := e.Do.(format.ReportIs)
	if !ok || whole.N > 0 && !whole.AtMost || expect.BoundsRecords(whole) || expect.IsBound(whole) && !r.Losses().Final {
		return
	}
	for _, x := range format.PerPartition(whole, r.Checked()) {
		count, _ := x.(format.ReportIs)
		if demoted, promoted := r.roles(count.TP); demoted && promoted && r.countsOn(count) {
			continue // the cluster has had both roles, so it cannot be the wrong one
		}
		for _, cluster := range r.Layout().Scenario.Clusters {
			other := count.TP
			other.Cluster = cluster.Name
			stated := func(x format.ReportIs) bool { return x.Heading == count.Heading && x.TP == other }
			if n := r.Checked().Listed(count.Heading, other); n > 0 && !expectsOfPartition(r, stated) {
				r.overlooks(e, fmt.Sprintf("checks nothing: the count is %d on %s", n, cluster.Name),
					fmt.Sprintf("expect `%v` of %v", count.Heading, other))
			}
		}
	}
}

// written reports whether the scenario has put records into the partition, on any cluster.
func (r *Review) written(tp format.TP) bool {
	same := func(o format.TP) bool { return o.Topic == tp.Topic && o.Partition == tp.Partition }
	return layout.HasStep(r, func(a *format.Produce) bool { return same(a.To) }) ||
		slices.ContainsFunc(r.Layout().Scenario.Initial.Logs, func(l format.InitialLog) bool { return same(l.TP) && len(l.Batches) > 0 }) ||
		layout.HasStep(r, func(a *format.Process) bool { return slices.Contains(a.To, tp.Topic) })
}

// vacuousLossBound reports whether a bound on lost records allows for every record that the scenario has written.
func (r *Review) vacuousLossBound(e format.ReportIs) (vacuous bool, why, remedy string) {
	written := r.recordsWritten(e.TP)
	if lost := r.recordsLost(e.TP); r.isRunbook() && e.N > 0 && (lost == 0 || lost >= e.N) {
		return false, "", "" // it was not needed, or all of it was
	}
	if written == 0 {
		return true, "no record has been written to " + e.TP.String(), "put `produce` before it"
	}
	return written <= e.N, fmt.Sprintf("the scenario writes only %s there", ledger.Several(written, "record", "records")),
		"lower the bound, or produce more"
}

// recordsWritten returns an upper limit for the records that the scenario has put into a partition or topic, on any cluster.
func (r *Review) recordsWritten(tp format.TP) (n int64) {
	covered := func(o format.TP) bool {
		return r.Layout().Scenario.Covers(tp, o.Topic, o.Partition)
	}
	for _, due := range r.Begun() {
		if a, ok := due.Step.Do.(*format.Produce); ok && covered(a.To) {
			n += int64(a.Count)
		}
	}
	for _, log := range r.Layout().Scenario.Initial.Logs {
		if covered(log.TP) && len(log.Batches) > 0 {
			n += log.Batches[len(log.Batches)-1].Last - log.Batches[0].First + 1
		}
	}
	return max(n, r.recordsPromised(tp))
}

// recordsPromised counts the committed records of a topic or partition. They include a processor's results, which no step counts.
func (r *Review) recordsPromised(tp format.TP) (n int64) {
	for _, report := range r.Losses().Reports(format.NoLoss{TP: tp}) {
		n += int64(report.Promised)
	}
	return n
}

// recordsLost counts the records of a topic or partition that production lacks.
func (r *Review) recordsLost(tp format.TP) (n int64) {
	for _, report := range r.Losses().Reports(format.NoLoss{TP: tp}) {
		n += int64(len(report.Owed))
	}
	return n
}

// checkTopicsLeftBehind warns of the topics that a runbook's failover has left behind unmirrored. If it has a no-loss expectation, that
// says which topics matter. A production step says that a topic is meant to stay.
func (r *Review) checkTopicsLeftBehind() {
	if r.expectsNoLoss() {
		return
	}
	for _, topic := range r.leftBehind(format.NoLoss{}) {
		r.untested(CannotFail, 0, topic.String(), "was never mirrored, although another topic failed over",
			fmt.Sprintf("mirror it or, if it is meant to stay, end with `production %s on %s`", topic.Topic, topic.Cluster))
	}
}

// leftBehind returns the topics of e that were never mirrored, except those that a production step keeps where they are.
func (r *Review) leftBehind(e format.NoLoss) []expect.TopicOn {
	return slices.DeleteFunc(r.Losses().LeftBehind(e), func(x expect.TopicOn) bool {
		return r.isRunbook() &&
			layout.HasStep(r, func(a *format.Production) bool { return a.On == x.Cluster && slices.Contains(a.Topics, x.Topic) })
	})
}
