package review

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/env"
	"mirrorsim/scenarios/runner/internal/loss"
)

// checkFailedPartitions warns of a partition that ends FAILED without further retries, unless the scenario expects a failure there.
// No property is violated if the failure has a cause, but the copy no longer follows its source.
func (r *Review) checkFailedPartitions() {
	l := r.Ledger()
	for _, pt := range l.Parts {
		for i := range pt.In {
			c := id.Cluster(i)
			reason, attempts := l.Failure(c, pt.ID)
			if l.State(c, pt.ID) != record.Failed || attempts != record.NotRetryable || r.expectsFailure(c, pt.ID) {
				continue
			}
			r.harm(PartitionFailed, 0, l.Where(pt, c), "ends FAILED, and is not retried: "+reason.String(),
				"remove the cause and `recover` it, or accept it with `expect state`")
		}
	}
}

// expectsFailure reports whether an expectation or a wait names the partition's FAILED state or the reason for it.
func (r *Review) expectsFailure(c id.Cluster, p id.Partition) bool {
	here := func(tp format.TP) bool {
		cluster, partition := r.Partition(tp)
		return cluster == c && partition == p
	}
	failed := func(e format.Now) bool {
		is, ok := e.Condition.(format.StateIs)
		return ok && is.State == record.Failed && here(is.TP)
	}
	awaitsFailure := func(a *format.Until) bool {
		return slices.ContainsFunc(format.PerPartition(format.Now{Condition: a.Cond}, r.View()), func(e format.Expectation) bool {
			now, ok := e.(format.Now)
			return ok && failed(now)
		})
	}
	return expectsOfPartition(r, failed) || env.HasStep(r, awaitsFailure) ||
		expectsOfPartition(r, func(e format.ReasonIs) bool { return e.Reason != record.NoReason && here(e.TP) })
}

// checkPromotedPartitions warns at a no-loss expectation if a topic has failed over, and one of its partitions takes no writes there.
// That loses no record, but the producers of that partition are blocked.
func (r *Review) checkPromotedPartitions() {
	for _, e := range r.Layout().Scenario.Expect {
		noLoss, ok := loss.AsNoLoss(e.Do)
		if !ok {
			continue
		}
		if where := r.partitionNotPromoted(r.Losses().Reports(noLoss.NoLoss)); where != "" {
			r.overlooks(&e, "does not notice that "+where+" is missing or read-only, although production ends there",
				"add partitions on the source, two minutes or more before a `stop`; for those added later, see the finding grown-and-stopped")
		}
	}
}

// partitionNotPromoted names the first partition that takes no writes on the cluster that another one of its topic has failed over to.
// It returns "" if there is none.
func (r *Review) partitionNotPromoted(reports []ledger.LossReport) string {
	l := r.Ledger()
	for _, report := range reports {
		c, promoted := report.Authority, l.Seek(report.Partition)
		if len(report.Failovers) == 0 || c == ledger.NoCluster || !l.PartWritable(promoted, c) {
			continue
		}
		for p := (id.Partition{Topic: report.Partition.Topic}); l.Seek(p) != nil; p.Index++ {
			if pt := l.Seek(p); !l.PartWritable(pt, c) {
				return l.Where(pt, c)
			}
		}
	}
	return ""
}
