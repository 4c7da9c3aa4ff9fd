package runner

import (
	"slices"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/loss"
	"mirrorsim/scenarios/runner/internal/settle"
)

func (r *Execution) losses() loss.Counter { return loss.Counter{Run: handle{r}, Final: r.At.complete} }

// Losses describes what the partitions of e have lost so far.
func (v view) Losses(e format.NoLoss) []string { return v.losses().Losses(e, v.Suite().Verdicts) }

// OtherLosses counts and describes the lost records of e's partitions that no bound counts in its own category.
func (v view) OtherLosses(e format.ReportIs) (n int64, losses []string) {
	if !loss.BoundsRecords(e) {
		return 0, nil
	}
	inForce := format.PerPartition(e, v)
	for _, other := range v.Scenario.Expect {
		if x, ok := other.Do.(format.ReportIs); ok && x != e && loss.BoundsRecords(x) && (!other.Calm || !v.perturbed()) {
			inForce = append(inForce, format.PerPartition(x, v)...)
		}
	}
	var bounds []format.ReportIs
	for _, x := range inForce {
		bounds = append(bounds, x.(format.ReportIs))
	}
	return v.losses().OtherLosses(e, bounds)
}

// SkippedByReset returns how many unread records a group has skipped through its reset policy.
func (v view) SkippedByReset(group string, tp format.TP) int64 {
	c, p := v.partition(tp)
	return v.Ledger().SkippedByReset(v.Node[group], c, p)
}

// settleReaders goes on after the last step until every group has shown where it reads, for at most settle.Limit.
func (r *Execution) settleReaders() {
	if r.doing != nil && r.doing.Do.Keyword() == "consume" && r.watch().settles { // its group has not received the command yet
		for r.World.NextUntil(r.World.Now()) {
		}
	}
	settled := func(r *Execution) (string, bool) { return "", len(r.watch().readers.Unsettled()) == 0 }
	if _, ok := settled(r); ok || r.InLivenessPhase() { // that phase has waited for them already
		return
	}
	r.until(settled, r.World.Now()+settle.Limit)
	for _, x := range r.watch().readers.Unsettled() {
		r.review.Unsettled(x)
	}
}

// judgeLossesAtEnd checks each no-loss expectation and each bound again, because a loss can happen or become known after its line.
func (r *Execution) judgeLossesAtEnd() {
	if !r.At.complete {
		return
	}
	for i := range r.Scenario.Expect {
		e := &r.Scenario.Expect[i]
		failed := func(f Failure) bool { return f.Line == e.Line && f.Text == e.String() }
		if loss.IsCheckedAtEnd(*e) && !slices.ContainsFunc(r.Result.Failures, failed) {
			r.judge([]*format.Expect{e})
		}
	}
}
