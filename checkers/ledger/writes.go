package ledger

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/processing"
	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/checkers/internal/facts/retention"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// bookkeeper applies events to the book of records of one partition. An audit turns the book into fates.
type bookkeeper struct {
	*Ledger
	pt *Part
}

func (rs *Records) bookkeeper(pt *Part) bookkeeper { return bookkeeper{rs.ledger, pt} }

// openWrite is an acknowledged batch of a transaction that its client has not ended yet.
type openWrite struct {
	client  id.Node
	cluster id.Cluster
	slot    int32
	batch   *record.Batch
}

// foldBatchSent keeps the records of a pending produce, which no broker may ever append.
func (rs *Records) foldBatchSent(sent typed.BatchSent) {
	for _, cp := range rs.ledger.addPart(sent.Partition).In {
		cp.built(sent.Op, sent.Batch)
	}
}

// acknowledged notes that cluster c has acknowledged o at offset base. That promises the records, unless they are in a transaction.
// Another cluster may have appended them: a promoted one recognizes the retry of a batch that it has mirrored. No cluster has if
// the broker took them for the retry of another producer's batch with the same ID, epoch and sequence.
func (k bookkeeper) acknowledged(c id.Cluster, o *Op, base int64, e *event.Event) {
	if o.Acks == 0 {
		return
	}
	appended, _ := o.StoredAt(base, nil)
	b := cmp.Or(appended, k.pt.book.BatchAt(base, o.Crc))
	if b == nil && o.built != nil && base >= k.pt.In[c].highestStart { // the book forgets deleted records
		b = o.built.At(base, k.pt.In[c].LeaderEpoch)
		k.pt.book.AddUnstored(b, k.Production.actOf(c), e)
	}
	if b == nil {
		return
	}
	for w := range k.pt.book.Of(b) {
		if w.Acknowledged = true; appended != nil {
			w.Cluster = c
		}
		w.LeaderOnly = int8(o.Acks) != wire.AcksAll && !k.pt.In[c].committedOnce(b)
		if !b.Transactional {
			k.pt.book.Promise(w)
		}
	}
	if b.Transactional {
		k.Records.openWrites = append(slices.Clip(k.Records.openWrites), openWrite{o.Client, c, k.pt.Slot, b})
		k.Records.atomicity.Acknowledged(o.Client, c, k.pt.ID, b)
	}
}

func (cp *ClusterPart) committedOnce(b *record.Batch) bool {
	x := cp.History.Find(b)
	return x != nil && x.Committed > 0
}

// bookCommitted notes that a high watermark has passed batch b.
func (pt *Part) bookCommitted(b *record.Batch) {
	for w := range pt.book.Of(b) {
		w.LeaderOnly = false
	}
}

// bookInitialLogs counts the committed records of the initial logs as promised by the first writable cluster that has them. A record
// that only a mirror has was deleted or truncated on its source before the history began.
func (rs *Records) bookInitialLogs() {
	for _, pt := range rs.ledger.Parts {
		for c, cp := range pt.In {
			log := rs.ledger.Logs.OfCluster(pt, id.Cluster(c))
			for i := 0; !cp.Mirrored && log != nil && i < len(log.Log); i++ {
				for w := range pt.book.Of(log.Log[i].Now) {
					if !w.Promised && log.Start <= w.Offset && w.Offset < log.HighWatermark {
						w.Cluster = id.Cluster(c)
						pt.book.Promise(w)
					}
				}
			}
		}
	}
}

// bookTransactionEnded promises the records of a transaction that its client has committed. The client's earlier transactions are over.
func (rs *Records) bookTransactionEnded(client id.Node, result typed.TransactionReturned) {
	var others []openWrite
	for _, x := range rs.openWrites {
		same := x.batch.ProducerID == result.ProducerID && int32(x.batch.ProducerEpoch) == result.ProducerEpoch
		switch {
		case x.client != client || x.cluster != result.Cluster:
			others = append(others, x)
		case same && result.Commit:
			book := &rs.ledger.Parts[x.slot].book
			for w := range book.Of(x.batch) {
				book.Promise(w)
			}
		}
	}
	rs.openWrites = others
}

// startMoving notes the records that a leader is about to delete by moving the start of its log s. A read-only leader deletes
// records of its own accord only if they have outlived its retention.ms. Otherwise it follows its source.
func (k bookkeeper) startMoving(broker id.Node, s *Shadow, start int64) {
	c, log := k.Cluster(broker), searchable{Shadow: s}
	var removed []*book.Write
	k.Expired = s.Role == Leading && start <= s.End
	for below, i := k.pt.book.Between(s.Start, start), 0; s.Role == Leading && i < len(below); i++ {
		if found, _ := log.find(&below[i]); found != absent {
			removed = append(removed, &below[i])
			k.Expired = k.Expired && (found == cleaned || k.outlived(c, s, &below[i]))
		}
	}
	readOnly := k.Topic(k.pt).Seen[broker] != record.WantNone && s.Knows && s.Known != record.Stopped
	byRetention := k.Expired && !readOnly && len(k.pt.In[c].deleting) == 0
	for _, w := range removed {
		if !readOnly || k.outlived(c, s, w) {
			deletion := k.deletionOf(c, w)
			deletion.Unintended = byRetention && !k.Topic(k.pt).intendedPolicy(c).Deletes(k.Now-w.Timestamp)
			k.ExpiredEarly = k.ExpiredEarly || deletion.Unintended
			deletion.Marker, deletion.Unmarked = k.unmarkedCopies(c, s, w)
			deletion.Outcome = log.outcomeOf(w)
			w.Delete(deletion)
		}
	}
	if s.Role == Leading {
		s.setRetentionCheck(retention.Check{})
	}
}

// compacting notes the records that the cleaner of log s is about to remove from a batch. A writable cluster that removes the newest
// record of a key, as "compact keep=" and the expiry of a tombstone do, deletes the key on purpose.
func (k bookkeeper) compacting(c id.Cluster, s *Shadow, compacted typed.Compacted) {
	entry := s.At(compacted.BaseOffset)
	if entry == nil {
		return
	}
	log, left := searchable{Shadow: s}, Entry{Now: compacted.Batch}
	topic := k.Topic(k.pt)
	unintended := !k.pt.In[c].Mirrored && topic.policy(c).Compacts() && !topic.intendedPolicy(c).Compacts()
	for w := range k.pt.book.Of(entry.Now) {
		switch {
		case left.HoldsAt(w.Offset):
		case unintended && w.Promised:
			w.Compacted, w.KeptByProduction = true, true
			w.Delete(book.Deletion{Act: k.Production.actOf(c), Unintended: true})
		case compacted.ByKey || log.supersedes(w):
			w.Supersede(k.Production.actOf(c))
			if k.compactsUnlikeProduction(c) {
				w.KeptByProduction = true
				w.RemovedBy |= book.Only(c)
			}
		case k.pt.In[c].Mirrored: // which settles nothing, because the source still has to serve it
			w.Compacted = true
			w.RemovedBy |= book.Only(c)
		case w.Tombstone(): // only a mirror that has a value of the key needs it
			deletion := k.deletionOf(c, w)
			deletion.ByCleaner = true
			deletion.AwaitedBy &= k.pt.book.CopiesOfOlderValues(w)
			w.Delete(deletion)
		default:
			w.Delete(k.deletionOf(c, w))
		}
	}
}

// deletionOf describes the deletion of w that the writable cluster c makes now.
func (k bookkeeper) deletionOf(c id.Cluster, w *book.Write) book.Deletion {
	return book.Deletion{Act: k.Production.actOf(c), AwaitedBy: k.runningMirrors(c, w.Offset)}
}

// unmarkedCopies returns the offset of the COMMIT marker of w in s, a log of cluster c, and the running mirrors that have copied w and
// not that marker. They cannot serve w yet.
func (k bookkeeper) unmarkedCopies(c id.Cluster, s *Shadow, w *book.Write) (marker int64, copies book.Clusters) {
	if !w.Batch.Transactional {
		return 0, 0
	}
	x := s.TransactionOf(w.Batch)
	if x == nil || x.How != committedTxn {
		return 0, 0
	}
	for other := range (k.runningMirrors(c, x.marker) & w.Copies).All() {
		if log := k.Logs.OfCluster(k.pt, other); log != nil && log.End <= x.marker {
			copies |= book.Only(other)
		}
	}
	return x.marker, copies
}

// bookMarker notes that cluster c has appended a COMMIT marker, whose records another cluster may have deleted.
func (pt *Part) bookMarker(c id.Cluster, marker *record.Batch) {
	var deletedBelow int64
	for _, cp := range pt.In {
		deletedBelow = max(deletedBelow, cp.highestStart)
	}
	deleted := pt.book.Below(deletedBelow)
	for i := range deleted {
		deleted[i].MarkerCopied(c, marker)
	}
}

// runningMirrors returns the clusters that mirror pt from cluster c, directly or through a chain. A mirror whose log starts above the
// offset is not going to copy it, or to pass it on.
func (k bookkeeper) runningMirrors(c id.Cluster, offset int64) book.Clusters {
	topic, reached := k.Topic(k.pt), book.Only(c)
	for range k.Clusters { // each round follows the chains one mirror further
		for other, desired := range topic.Desired {
			running := mirrors(desired) || k.pt.In[other].Mirrored
			source := k.Metadata.SourceCluster(id.Cluster(other), topic.Mirror[other])
			if !running || source == NoCluster || !reached.Has(source) {
				continue
			}
			if log := k.Logs.OfCluster(k.pt, id.Cluster(other)); log == nil || log.deleted || log.Start <= offset {
				reached |= book.Only(id.Cluster(other))
			}
		}
	}
	return reached &^ book.Only(c)
}

// topicDeleting notes the records that cluster c is about to delete with their topic.
func (k bookkeeper) topicDeleting(c id.Cluster) {
	log, all := searchable{Shadow: k.Logs.OfCluster(k.pt, c)}, k.pt.book.All()
	for i := range all {
		if found, _ := log.find(&all[i]); found != absent {
			all[i].TopicDeleted |= book.Only(c)
		}
	}
}

// activated notes where each record stands as cluster c becomes active. It has copied nothing since the event began.
func (k bookkeeper) activated(c id.Cluster, began uint64) {
	log, all := searchable{Shadow: k.Logs.OfCluster(k.pt, c)}, k.pt.book.All()
	for i := range all {
		w := &all[i]
		found, _ := log.find(w)
		sight := production.Sight{
			Held:       found == held,
			BelowStart: log.Shadow != nil && !log.deleted && w.Offset < log.Start,
			Late:       w.Handover().IsLate(c, began),
			Deleted:    w.RemovedBy.Has(c),
		}
		sight.OlderValue = (found == cleaned || found == absent && w.Compacted) && log.servesOlderValue(w)
		if found == cleaned || sight.BelowStart && w.Compacted {
			sight.Redundant = !w.KeptByProduction && (w.Tombstone() || log.supersedes(w)) && !sight.OlderValue
		}
		w.Trail = w.Trail.With(k.Production.actOf(c), sight.Standing())
		if found == cleaned && w.Tombstone() && w.Promised && log.servesOlderValue(w) {
			w.Undeletions = append(slices.Clip(w.Undeletions), k.Production.actOf(c))
		}
	}
}

// forget drops the records below every log start offset that no report can list any more. The report on a processor needs all records
// of its topics. A batch that spans that offset stays whole, because a replica can copy all of its records again.
func (k bookkeeper) forget(low int64) {
	if len(k.pt.book.Below(low)) == 0 || k.isProcessed() {
		return
	}
	timeline := k.Production.productionOf(k.pt)
	k.pt.book.Forget(low, func(w *book.Write) bool {
		deleted := slices.ContainsFunc(w.Deletions, func(d book.Deletion) bool { return timeline.Final(d.Act) }) && !w.Contested()
		unpromised := !w.Promised && (!w.Acknowledged || w.RemovedBy != 0)
		unread := len(w.Deletions) > 0 && !w.Compacted && k.Groups.lackedByAGroup(k.pt, w)
		return w.Batch.Last < low && (deleted || unpromised) && !unread && !k.pt.Loss.mentions(w) && !k.skipped(w)
	})
	k.Records.atomicity.Forget(k.Accounting.knows)
}

// isProcessed reports whether a processor reads or writes the topic.
func (k bookkeeper) isProcessed() bool {
	topic := k.pt.ID.Topic
	return slices.ContainsFunc(k.Records.apps, func(app processing.App) bool { return app.Uses(topic, k.Topology.Names.BaseName(topic)) })
}

// skipped reports whether a group has skipped w.
func (k bookkeeper) skipped(w *book.Write) bool {
	for g := range k.Groups.groupsOf(k.pt) {
		if g.delivery.Skipped(w.ID()) {
			return true
		}
	}
	return false
}

// mentions reports whether a truncation, a fault or a failover is on record for w.
func (x *Losses) mentions(w *book.Write) bool {
	return x.reverses(w) || slices.ContainsFunc(x.lists(), func(list *LossList) bool {
		return list != &x.Recopied && list.Named(w.Batch)
	})
}

// reverses reports whether a stop has aborted the committed transaction of w.
func (x *Losses) reverses(w *book.Write) bool {
	return w.Batch.Transactional && slices.ContainsFunc(x.turned, func(y turned) bool {
		return y.committed && y.producer == w.Batch.ProducerID && y.first <= w.Offset && w.Offset < y.marker && !x.inDrill(&y)
	})
}
