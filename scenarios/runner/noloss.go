package runner

import (
	"slices"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/expect"
)

func (r *Execution) losses() expect.Counter {
	return expect.Counter{Run: View{r}, Final: r.At.complete}
}

// Losses describes what the partitions of e have lost so far.
func (v view) Losses(e format.NoLoss) []string { return v.LossesExcept(format.NoLossExcept{NoLoss: e}) }

// LossesExcept describes what the partitions of e have lost so far, beyond its allowances.
func (v view) LossesExcept(e format.NoLossExcept) []string {
	return v.losses().Losses(e, v.Suite().Verdicts)
}

// OtherLosses counts and describes the lost records of e's partitions that no bound counts in its own category.
func (v view) OtherLosses(e format.ReportIs) (n int64, losses []string) {
	if !expect.BoundsRecords(e) {
		return 0, nil
	}
	inForce := format.PerPartition(e, v)
	for _, other := range v.Scenario.Expect {
		if x, ok := other.Do.(format.ReportIs); ok && x != e && expect.BoundsRecords(x) && (!other.Calm || !v.perturbed()) {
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

// countsSkips reports whether the outcome of the run depends on the records that its readers skip.
func (r *Execution) countsSkips() bool {
	return r.Settings.Settle == 1 || slices.ContainsFunc(r.Scenario.Expect, expect.IsCheckedAtEnd) || hasSeek(r.Scenario)
}

// hasSeek reports whether a consume step has from=.
func hasSeek(s *format.Scenario) bool {
	return slices.ContainsFunc(s.Steps, func(step format.Step) bool {
		a, ok := step.Do.(*format.Consume)
		return ok && a.Seeks
	})
}

// settleReaders goes on after the last step until every group, and every consumer with from=, has shown where it reads. It waits for at
// most expect.SettleLimit.
func (r *Execution) settleReaders() {
	settled := func(r *Execution) (string, bool) { return "", len(r.watch().readers.Unsettled()) == 0 }
	if !r.watch().settles || r.InLivenessPhase() { // that phase has waited for them already
		return
	}
	if hasSeek(r.Scenario) || slices.ContainsFunc(r.Scenario.Clients, func(c format.Client) bool { return c.Kind.HasGroup() }) {
		r.until(never, r.World.Now()) // a consume step completes before its client has received the command
	}
	r.until(settled, r.World.Now()+expect.SettleLimit)
	for _, x := range r.watch().readers.Unsettled() {
		r.audience.tell(ReaderUnsettled{x})
	}
}

// doubtedFailure is a failure of a loss expectation, with what it relied on.
type doubtedFailure struct {
	Failure
	doubt expect.Doubt
}

// doubtLastFailure notes the basis of the failure that e has just had, if a later step can change where production was.
func (r *Execution) doubtLastFailure(e *format.Expect) {
	if n := len(r.Result.Failures); n > 0 && !r.At.complete && expect.IsCheckedAtEnd(*e) {
		r.doubted = append(slices.Clip(r.doubted), doubtedFailure{r.Result.Failures[n-1], r.losses().Doubt(e.Do)})
	}
}

// withdrawRefutedFailures removes the failures that took a drill for a failover.
func (r *Execution) withdrawRefutedFailures() {
	for _, x := range r.doubted {
		if i := slices.IndexFunc(r.Result.Failures, x.Is); i >= 0 && r.losses().Refutes(x.doubt) {
			r.Result.Failures = slices.Delete(r.Result.Failures, i, i+1)
		}
	}
	r.doubted = nil
}

// judgeLossesAtEnd checks no-loss, exactly-once and each bound again, because a loss can happen or become known after its line.
func (r *Execution) judgeLossesAtEnd() {
	if !r.At.complete {
		return
	}
	r.withdrawRefutedFailures()
	for i := range r.Scenario.Expect {
		e := &r.Scenario.Expect[i]
		if (expect.IsCheckedAtEnd(*e) || isExactlyOnce(*e)) && !r.Result.HasFailed(e) {
			r.judge([]*format.Expect{e})
		}
	}
}
