package ledger

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// DamageTo describes a fault outside the fault model that has damaged one of the dependencies, or returns "". Damage counts only if it can
// have reached the dependency's cluster by the time of the observation.
func (hs *Histories) DamageTo(dependencies ...depend.Dependency) string {
	if !hs.damaged {
		return ""
	}
	for _, dependency := range dependencies {
		d := depend.SelectorOf(dependency)
		if d.Kind != depend.OnLog && hs.internalDamage == "" {
			continue
		}
		pt := hs.ledger.Seek(d.Partition)
		if d.SinceReader {
			d.Began = firstEventOf(hs.ledger, d.Reader)
		}
		if d.Kind == depend.OnMirrorState && d.Batches != nil {
			d.Began = max(d.Began, pt.firstCommit(d.Batches))
		}
		for i, until := range pt.reach(hs.ledger.Clusters, d.Cluster, cmp.Or(d.Observed, ongoing)) {
			if c := id.Cluster(i); until > 0 && d.HasCluster(c) {
				if why := hs.damageOn(c, until, pt, d); why != "" {
					return why
				}
			}
		}
	}
	return ""
}

// damageOn describes the damage to d on cluster c alone, up to the event until. pt is the partition of d, or nil if the history has none.
func (hs *Histories) damageOn(c id.Cluster, until uint64, pt *Part, d depend.Selector) string {
	if d.Kind == depend.OnLog {
		if pt == nil {
			return ""
		}
		return committed.FaultBetween(&pt.In[c].History, d.Began, until, d.Batches)
	}
	var why string
	for _, internal := range hs.ledger.Parts {
		if !hs.ledger.Topic(internal).Internal {
			continue
		}
		stored := &internal.In[c].History
		hasTransaction := func(t record.Transaction) bool { return dependsOnTransaction(d, t, stored, pt, c) }
		selects := func(b *record.Batch) bool {
			return slices.ContainsFunc(b.States, d.HasState) ||
				slices.ContainsFunc(b.Groups, d.HasGroupRecord) ||
				decidesGroupRecord(d, b, stored) ||
				slices.ContainsFunc(b.Transactions, hasTransaction)
		}
		restored := func(b *record.Batch, damaged uint64) bool { return storedAgain(d, b, stored, damaged) }
		why = cmp.Or(why, committed.LastingFault(stored, d.Began, until, selects, restored))
	}
	return why
}

// firstEventOf returns the event at which a consumer or its group first had anything to do with a partition, or 0.
func firstEventOf(l *Ledger, consumer id.Node) uint64 {
	if i := slices.IndexFunc(l.Groups.reads, func(g GroupReads) bool { return g.group == consumer }); i >= 0 {
		return l.Groups.reads[i].began
	}
	return 0
}

// firstCommit returns the earliest event that committed a selected batch on any cluster, or 0. pt may be nil.
func (pt *Part) firstCommit(selected committed.Evidence) (first uint64) {
	if pt == nil {
		return 0
	}
	for _, cp := range pt.In {
		if index := committed.FirstCommit(&cp.History, selected); index > 0 && (first == 0 || index < first) {
			first = index
		}
	}
	return first
}

// storedAgain reports whether every key of d in the lost batch was committed again between the event damaged and d.Began.
func storedAgain(d depend.Selector, lost *record.Batch, stored *committed.History, damaged uint64) bool {
	replaced := func(hasKey func(*record.Batch) bool) bool {
		return slices.ContainsFunc(stored.Batches, func(b committed.Batch) bool {
			return damaged < b.Committed && b.Committed <= d.Began && hasKey(b.Batch)
		})
	}
	for _, s := range lost.States {
		if d.HasState(s) && !replaced(func(b *record.Batch) bool { return replacesState(b, s, stored) }) {
			return false
		}
	}
	for _, g := range lost.Groups {
		sameKey := func(x record.GroupRecord) bool {
			return x.Kind == g.Kind && x.Group == g.Group && x.Partition == g.Partition
		}
		if d.HasGroupRecord(g) && !replaced(func(b *record.Batch) bool { return slices.ContainsFunc(b.Groups, sameKey) }) {
			return false
		}
	}
	return len(lost.States)+len(lost.Groups) > 0
}

// replacesState reports whether b takes the place of a lost record of __mirror_state. A tombstone does not if it deletes the entry of an
// earlier mirror or topic of that name, which the loss has uncovered.
func replacesState(b *record.Batch, lost record.MirrorState, stored *committed.History) bool {
	sameKey := func(x record.MirrorState) bool {
		return x.Kind == lost.Kind && x.Mirror == lost.Mirror && x.Partition == lost.Partition
	}
	i := slices.IndexFunc(b.States, sameKey)
	if i < 0 {
		return false
	}
	if !b.States[i].Tombstone || lost.Tombstone {
		return true
	}
	for _, earlier := range slices.Backward(stored.Below(b.Base)) {
		if k := slices.IndexFunc(earlier.States, sameKey); k >= 0 && earlier.Held {
			return earlier.States[k].Life >= lost.Life
		}
	}
	return true
}

// decidesGroupRecord reports whether b is a marker of a producer that has written a group record of d in a transaction.
func decidesGroupRecord(d depend.Selector, b *record.Batch, stored *committed.History) bool {
	return !b.IsData() && slices.ContainsFunc(stored.Below(b.Base), func(x committed.Batch) bool {
		return x.Transactional && x.ProducerID == b.ProducerID && slices.ContainsFunc(x.Groups, d.HasGroupRecord)
	})
}

// dependsOnTransaction reports whether d includes the record t of __transaction_state on cluster c. stored is the history of its
// partition of that topic. An opaque record has no key, so it may belong to any transactional id.
func dependsOnTransaction(d depend.Selector, t record.Transaction, stored *committed.History, pt *Part, c id.Cluster) bool {
	var selects func(producerID int64) bool
	switch d.Kind {
	case depend.OnTransactionalID:
		return committed.Opaque(t) || t.Client == d.Client
	case depend.OnOffset:
		return t.Client == d.Client // a processor commits its offsets in its transactions
	case depend.OnProducer:
		selects = func(producerID int64) bool { return d.ProducerID == record.NoProducer || producerID == d.ProducerID }
	case depend.OnWriters:
		writers := pt.writers(c, d.Batches)
		if len(writers) == 0 {
			return false
		}
		selects = func(producerID int64) bool { return slices.Contains(writers, producerID) }
	default:
		return false
	}
	// t need not name the partition or the producer id. Another record of its transactional id does, even if that is lost too.
	added := func(x record.Transaction) bool {
		return x.Client == t.Client && slices.Contains(x.Partitions, d.Partition) && selects(x.ProducerID)
	}
	return committed.Opaque(t) ||
		slices.ContainsFunc(stored.Batches, func(b committed.Batch) bool { return slices.ContainsFunc(b.Transactions, added) })
}

// writers returns the producer ids of the selected transactional batches that cluster c did not get from a mirror. pt may be nil.
func (pt *Part) writers(c id.Cluster, selected committed.Evidence) (producerIDs []int64) {
	if pt == nil {
		return nil
	}
	for _, b := range pt.In[c].History.Batches {
		if b.Transactional && (b.Produced || b.Mirrored == 0) && selected(b.Batch) {
			producerIDs = append(producerIDs, b.ProducerID)
		}
	}
	return producerIDs
}
