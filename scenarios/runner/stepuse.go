package runner

import "mirrorsim/scenarios/format"

// warnStep warns that the current step had no effect.
func (r *Execution) warnStep(problem, remedy string) {
	if r.review != nil && !r.injected(r.doing) {
		r.review.warn(StepUnused, r.doing.Line, r.doing.String(), problem, remedy)
	}
}

// cleaning sums what retention and compaction have removed from the replicas of a partition.
type cleaning struct{ logStarts, compacted int64 }

func (r *Execution) cleaned(tp format.TP) (sum cleaning) {
	if r.review == nil {
		return sum
	}
	c, p := r.partition(tp)
	for _, n := range r.brokersOf(c) {
		log := r.Ledger().Log(n, p)
		if log == nil {
			continue
		}
		sum.logStarts += log.Start
		for _, e := range log.Log {
			if sum.compacted += int64(e.Batch.Size()); e.Now != nil {
				sum.compacted -= int64(e.Now.Size())
			}
		}
	}
	return sum
}

func (r *Execution) reviewCleaning(tp format.TP, before cleaning, remedy string) {
	if r.cleaned(tp) == before {
		r.warnStep("removed nothing", remedy)
	}
}
