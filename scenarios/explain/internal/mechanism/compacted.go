package mechanism

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// logRecord is one record of the violated partition, on whichever cluster.
type logRecord struct {
	record.Record
	offset int64
}

// forEachNamedRecord requires a statement about the record that the violation names. If the violation counts further records, the
// statement must hold for that many.
func forEachNamedRecord(holds func(*scene, logRecord) bool) fact {
	return func(s *scene) bool {
		matching := slices.DeleteFunc(s.records(), func(x logRecord) bool { return !holds(s, x) })
		named := func(x logRecord) bool {
			return x.offset == s.facts.Offset && int64(x.Key) == s.facts.Key
		}
		return slices.ContainsFunc(matching, named) && len(matching) >= s.facts.Records
	}
}

// records returns every record that the violated cluster has appended.
func (s *scene) records() (list []logRecord) {
	for _, e := range s.here.where(kind(event.Appended)) {
		for _, x := range recordsOf(typed.AsAppended(&e).Batch) {
			if !slices.Contains(list, x) {
				list = append(list, x)
			}
		}
	}
	return list
}

// recordsOf returns the records of b, which may be nil.
func recordsOf(b *record.Batch) (list []logRecord) {
	if b == nil {
		return nil
	}
	for i, r := range b.Records {
		list = append(list, logRecord{r, b.OffsetOf(i)})
	}
	return list
}

// stores selects the appends and refills that put a matching record into a log.
func stores(matches func(logRecord) bool) test {
	return func(e *event.Event) bool {
		switch e.Kind {
		case event.Appended:
			return slices.ContainsFunc(recordsOf(typed.AsAppended(e).Batch), matches)
		case event.Refilled:
			return slices.ContainsFunc(recordsOf(typed.AsRefilled(e).Batch), matches)
		}
		return false
	}
}

func (x logRecord) equals(y logRecord) bool { return x == y }

func (x logRecord) isOlderThan(y logRecord) bool { return x.Key == y.Key && x.offset < y.offset }

// compactionIn returns the last compaction among one cluster's events that removed x from a log while the cluster had a newer record of
// its key, or nil.
func (x logRecord) compactionIn(h events) *event.Event {
	return h.last(compactionOf(x.offset), func(e *event.Event) bool {
		earlier := h.before(e)
		stored := earlier.last(by(e.Node), stores(x.equals))
		first := !earlier.after(stored).has(by(e.Node), compactionOf(x.offset), x.isGoneAfter)
		return x.isGoneAfter(e) && stored != nil && first && earlier.has(stores(x.isOlderThan))
	})
}

// isGoneAfter reports whether the compaction of x's batch has left it without x.
func (x logRecord) isGoneAfter(e *event.Event) bool {
	return !slices.Contains(recordsOf(typed.AsCompacted(e).Batch), x)
}

// failbackAfterCompacting returns the lookup of an alignment in which cluster c truncated its log after it had compacted x, or nil.
func (s *scene) failbackAfterCompacting(c id.Cluster, x logRecord) *event.Event {
	h := s.on(c)
	cut := h.after(h.first(compactionOf(x.offset))).last(removal)
	if x.compactionIn(h.before(cut)) == nil {
		return nil
	}
	return h.before(cut).last(answeredLookup)
}

// compactedOnBothClusters: x has expired on both clusters, or a newer record of its key has, which had replaced x on both.
func (s *scene) compactedOnBothClusters(x logRecord) bool {
	return slices.ContainsFunc(s.records(), func(y logRecord) bool { return (x.equals(y) || x.isOlderThan(y)) && s.expiredOnBothClusters(y) })
}

// expiredOnBothClusters: a cluster compacted x and was aligned again, and its source had compacted x in favour of a record that the
// violated cluster has not committed. The cluster that was aligned is the violated one, or one that it follows.
func (s *scene) expiredOnBothClusters(x logRecord) bool {
	for c := range id.Cluster(s.ledger.Clusters) {
		lookup := s.failbackAfterCompacting(c, x)
		if lookup == nil || c != s.cluster && !s.followedTruncation(c, x) {
			continue
		}
		source := s.on(s.sourceOf(lookup))
		if x.compactionIn(source) != nil && x.keptUntilExpiry(source) && x.keptUntilExpiry(s.on(c)) && !s.copiedSuccessor(x, source) {
			return true
		}
	}
	return false
}

// keptUntilExpiry reports whether a cluster kept x for as long as hardened promises. A cleaner that chooses by key keeps the value that
// a key had at a failover to that cluster. Only its expiry, which names the offsets, may remove it.
func (x logRecord) keptUntilExpiry(h events) bool {
	removal := x.compactionIn(h)
	earlier := h.before(removal)
	valueAtFailover := earlier.has(ownWrite, is(func(write typed.Appended) bool {
		if write.Batch == nil || write.Batch.Control != record.MirrorPidReset || write.BaseOffset < x.offset {
			return false
		}
		return !earlier.has(stores(func(y logRecord) bool { return x.isOlderThan(y) && y.offset < write.BaseOffset }))
	}))
	return !valueAtFailover || !typed.AsCompacted(removal).ByKey
}

// followedTruncation: cluster c truncated x, or offsets above it, and the violated cluster then did the same.
func (s *scene) followedTruncation(c id.Cluster, x logRecord) bool {
	return s.on(c).has(kind(event.Truncated), func(cut *event.Event) bool {
		removesFirst := truncationOf(max(x.offset, typed.AsTruncated(cut).LogEnd))
		return removesFirst(cut) && s.here.after(cut).has(removesFirst)
	})
}

// copiedSuccessor: the log that the violation names holds a committed record of x's key that the source wrote after x.
func (s *scene) copiedSuccessor(x logRecord, source events) bool {
	sourcesOwn := func(y logRecord) bool { return x.isOlderThan(y) && source.has(ownWrite, stores(y.equals)) }
	return s.here.has(s.byNamedNode, stores(sourcesOwn), kind(event.Appended), func(e *event.Event) bool {
		b, later := typed.AsAppended(e).Batch, s.here.after(e)
		commits := is(func(write typed.Appended) bool {
			return write.Batch.Control == record.Commit && write.ProducerID == b.ProducerID
		})
		return !later.has(by(e.Node), truncationOf(b.Last)) && (!b.Transactional || later.has(by(e.Node), commits))
	})
}

// compactedForLostSuccessor: the named broker compacted x away while it had a newer record of its key. An unclean election then chose
// another broker, which had x, and the named one truncated every such newer record.
func (s *scene) compactedForLostSuccessor(x logRecord) bool {
	compaction := x.compactionIn(s.here.where(s.byNamedNode))
	electsHolder := func(e *event.Event) bool {
		leaders := s.here.before(e).where(by(typed.AsPartitionChanged(e).Leader))
		return leaders.has(stores(x.equals)) && x.compactionIn(leaders) == nil
	}
	election := s.here.after(compaction).first(uncleanElection, electsHolder)
	if compaction == nil || election == nil {
		return false
	}
	own := s.here.where(by(compaction.Node))
	return !slices.ContainsFunc(s.records(), func(y logRecord) bool {
		write := own.before(compaction).last(stores(y.equals))
		return x.isOlderThan(y) && write != nil && !own.after(write).has(truncationOf(y.offset))
	})
}

// initialLogsShareNamedEpoch: the initial logs have different batches at the offset that the violation names, both in the named epoch.
func (s *scene) initialLogsShareNamedEpoch() bool {
	offset := s.offset()
	initial := s.history.where(appendedInEpoch(s.facts.Epoch), func(e *event.Event) bool {
		write := typed.AsAppended(e)
		return e.At == 0 && write.Partition == s.partition && write.BaseOffset <= offset && offset < write.LogEnd
	})
	return initial.has(func(e *event.Event) bool {
		return typed.AsAppended(e).Batch.CRC != typed.AsAppended(&initial[0]).Batch.CRC
	})
}
