package runner

import (
	"fmt"
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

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
			} else if !e.Batch.IsData() {
				sum.compacted++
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

// reviewKept warns of the first offset that keep= omits and that the leader's cleaner could not remove.
func (r *Execution) reviewKept(a *format.Compact) {
	if r.review == nil || a.Keep == nil {
		return
	}
	c, p := r.partition(a.Partition)
	leader, _ := r.Ledger().Leader(c, p)
	log := r.Ledger().Log(leader, p)
	if log == nil {
		return
	}
	for _, b := range log.Batches() {
		if offset, found := firstOmitted(a, b, log.Start); found {
			r.warnStep(fmt.Sprintf("cannot remove offset %d, because %s", offset, whyKept(log, b)), "add it to keep=")
			return
		}
	}
}

// firstOmitted returns the first offset of b, from start on, that a does not ask to keep.
func firstOmitted(a *format.Compact, b *record.Batch, start int64) (offset int64, found bool) {
	if !b.IsData() {
		return b.Base, !a.KeepMarkers && !slices.Contains(a.Keep, b.Base)
	}
	for i := range b.Size() {
		if offset = b.OffsetOf(i); offset >= start && !slices.Contains(a.Keep, offset) {
			return offset, true
		}
	}
	return 0, false
}

func whyKept(log *checkers.Shadow, b *record.Batch) string {
	switch {
	case b == log.Newest():
		return "the newest batch is never cleaned"
	case b.Control == record.MirrorPidReset:
		return "a reset marker never expires"
	case b.Last >= log.LastStable():
		return "cleaning ends at the last stable offset"
	case !b.IsData() && len(log.BatchesEndedBy(b)) > 0:
		return "a marker stays as long as a batch of its transaction does"
	}
	return "the leader's cleaner did not get that far"
}
