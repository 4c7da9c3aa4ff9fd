package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// cleaningStep is what a retention or compact step has found before it ran.
type cleaningStep struct {
	before     cleaning
	mustRemove bool // false if a retention check has left it nothing to do
}

func (r *Review) beginCompaction(a *format.Compact) {
	c, p := r.Partition(a.Partition)
	r.cleaning = cleaningStep{r.cleaned(a.Partition), !r.compacted[place{c, p}] && (a.Keep != nil || !r.holdsFailoverValue(a.Partition))}
}

// checkCleaning warns of a retention or compact step that has removed nothing, or has kept a marker that it was asked to remove.
func (r *Review) checkCleaning(act format.Act) {
	switch a := act.(type) {
	case *format.Retention:
		if r.cleaned(a.Partition) == r.cleaning.before {
			r.StepUnused("removed nothing", "it needs a writable leader and a whole committed batch below before=")
		}
	case *format.Compact:
		c, p := r.Partition(a.Partition)
		delete(r.compacted, place{c, p})
		r.checkKeptMarkers(a)
		if r.cleaning.mustRemove && r.cleaned(a.Partition) == r.cleaning.before {
			r.StepUnused("removed nothing", "the newest batch is never cleaned, so overwrite a key and then produce once more")
		}
	}
}

// place is a partition on one cluster.
type place struct {
	cluster   id.Cluster
	partition id.Partition
}

func (r *Review) observeCompaction(e *event.Event) {
	if e.Kind == event.Compacted {
		r.compacted[place{r.Layout().Cluster[e.Node], e.Partition}] = true
	}
}

// cleaning sums what retention and compaction have removed from the replicas of a partition.
type cleaning struct{ logStarts, compacted int64 }

func (r *Review) cleaned(tp format.TP) (sum cleaning) {
	c, p := r.Partition(tp)
	for _, n := range r.Layout().BrokersOf(c) {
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

// checkKeptMarkers warns of the first transaction marker that keep= omits and that stays, although its transaction has no record left.
func (r *Review) checkKeptMarkers(a *format.Compact) {
	log := r.leaderLog(a.Partition)
	if a.Keep == nil || a.KeepMarkers || log == nil {
		return
	}
	hasRecords := func(b *record.Batch) bool { return b.Size() > 0 }
	for _, b := range log.Batches() {
		omitted := b.Transactional && !b.IsData() && !slices.Contains(a.Keep, b.Base)
		if omitted && !slices.ContainsFunc(log.BatchesEndedBy(b), hasRecords) {
			r.StepUnused(fmt.Sprintf("cannot remove the marker at offset %d, because %s", b.Base, whyKept(log, b)), "add it to keep=")
			return
		}
	}
}

func whyKept(log *ledger.Shadow, marker *record.Batch) string {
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
func (r *Review) holdsFailoverValue(tp format.TP) bool {
	log := r.leaderLog(tp)
	if log == nil || !r.Layout().Protocol.KeepsFailoverValues() {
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

func (r *Review) leaderLog(tp format.TP) *ledger.Shadow {
	c, p := r.Partition(tp)
	leader, _ := r.Ledger().Leader(c, p)
	return r.Ledger().Log(leader, p)
}
