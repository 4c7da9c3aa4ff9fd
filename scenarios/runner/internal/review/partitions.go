package review

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/env"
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
			r.warn(PartitionFailed, 0, l.Where(pt, c), "ends FAILED, and is not retried: "+reason.String(),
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
