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

// reviewKept warns of the first transaction marker that keep= omits and that stays, although its transaction has no record left.
func (r *Execution) reviewKept(a *format.Compact) {
	log := r.leaderLog(a.Partition)
	if r.review == nil || a.Keep == nil || a.KeepMarkers || log == nil {
		return
	}
	hasRecords := func(b *record.Batch) bool { return b.Size() > 0 }
	for _, b := range log.Batches() {
		omitted := b.Transactional && !b.IsData() && !slices.Contains(a.Keep, b.Base)
		if omitted && !slices.ContainsFunc(log.BatchesEndedBy(b), hasRecords) {
			r.warnStep(fmt.Sprintf("cannot remove the marker at offset %d, because %s", b.Base, whyKept(log, b)), "add it to keep=")
			return
		}
	}
}

func whyKept(log *checkers.Shadow, marker *record.Batch) string {
	switch {
	case marker == log.Newest():
		return "the newest batch is never cleaned"
	case marker.Last >= log.LastStable():
		return "cleaning ends at the last stable offset"
	case len(log.BatchesEndedBy(marker)) > 0:
		return "its producer's last batch stays, without records"
	}
	return "the leader's cleaner did not get that far"
}

// holdsFailoverValue reports whether failover-compaction=between is all that keeps a record of the leader's log from being compacted.
// A compaction that removes nothing has then tested that option.
func (r *Execution) holdsFailoverValue(tp format.TP) bool {
	log := r.leaderLog(tp)
	if log == nil || !r.Options.Protocol.KeepsFailoverValues() {
		return false
	}
	written := map[uint64]int64{} // the offset of each key's last record
	reset := int64(-1)
	for _, b := range log.Batches() {
		if b.Control == record.MirrorPidReset {
			reset = b.Base
		}
		for _, x := range b.Records {
			if offset, ok := written[x.Key]; ok && offset < reset && b != log.Newest() {
				return true
			}
			written[x.Key] = b.Base
		}
	}
	return false
}

func (r *Execution) leaderLog(tp format.TP) *checkers.Shadow {
	c, p := r.partition(tp)
	leader, _ := r.Ledger().Leader(c, p)
	return r.Ledger().Log(leader, p)
}
