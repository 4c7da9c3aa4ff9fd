package ledger

import (
	"cmp"
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A log start offset is not replicated like a record. A failover or failback to a copy that missed a DeleteRecords, or the election of a
// replica that missed it, serves the deleted records again. The loss report lists them if the request had succeeded,
// unless another request has deleted them again before any consumer read them.

// deletion is a DeleteRecords request without a response.
type deletion struct {
	op      uint32
	before  int64 // negative: the high watermark
	reached int64 // the highest log start offset that a leader has had since the call
}

// foldDeletionCalled notes a DeleteRecords request on cluster c. Retention and compaction have no request, and promise nothing.
func (rs *Records) foldDeletionCalled(c id.Cluster, cleaned typed.LogCleaned) {
	pt := rs.ledger.Seek(cleaned.Partition)
	requested := cleaned.Op != 0
	if !requested || cleaned.Cleaning != event.DeleteBefore || pt == nil {
		return
	}
	d := deletion{op: cleaned.Op, before: cleaned.Before}
	if s := rs.ledger.Logs.OfCluster(pt, c); s != nil {
		d.reached = s.Start
	}
	pt.In[c].deletionCalled(d)
}

// foldDeletionReturned marks the records that a successful DeleteRecords has deleted. Other records may take their offsets later.
func (rs *Records) foldDeletionReturned(result typed.AdminReturned) {
	pt, c := rs.ledger.Seek(id.Partition{Topic: result.Topic, Index: result.Index}), result.Cluster
	if pt == nil {
		return
	}
	cp := pt.In[c]
	d, found := cp.deletionReturned(result.Op)
	if !found || result.Code != wire.OK {
		return
	}
	if d.before < 0 {
		d.before = d.reached
	}
	below := cp.History.Below(d.before)
	for k := range below {
		if x := &below[k]; x.Expired || x.Held {
			x.DeletedBelow = max(x.DeletedBelow, d.before)
		}
	}
	rs.noteDeletedAgain(pt, c, d.before)
	if s := rs.ledger.Logs.OfCluster(pt, c); s != nil && s.Role == Leading { // a deposed leader may have responded
		pt.noteReturned(c, s, 0)
	}
}

// noteDeletedAgain applies a successful DeleteRecords on cluster c to the records that had returned there, or on a mirror of c.
func (rs *Records) noteDeletedAgain(pt *Part, c id.Cluster, before int64) {
	for _, x := range pt.Loss.returned.All() {
		if b := x.Batch; x.Cluster == c || rs.ledger.Mirrors.Upstream(pt, x.Cluster) == c {
			pt.Loss.deletedAgain.Add(x.Cluster, b.Compact(func(k int) bool { return b.OffsetOf(k) < before }))
		}
	}
}

// noteReturnedRead lists the records of b, from an offset on, that a consumer on cluster c has received after they had returned.
func (pt *Part) noteReturnedRead(c id.Cluster, b *record.Batch, from int64) {
	overlaps := func(x Loss) bool { return x.Batch.Base <= b.Last && b.Base <= x.Batch.Last }
	if slices.ContainsFunc(pt.Loss.returned.Live, overlaps) || slices.ContainsFunc(pt.Loss.returned.Settled, overlaps) {
		pt.Loss.returnedRead.Add(c, b.Compact(func(k int) bool { return b.OffsetOf(k) >= from }))
	}
}

// returned returns the records that came back after a deletion. It leaves out those that were deleted again, are gone from the cluster's
// log, and were read on no cluster in between.
func (a *audit) returned() []LostRecord {
	x := &a.pt.Loss
	harmless := map[book.Key]book.Clusters{}
	for _, again := range x.deletedAgain.All() {
		log := a.Logs.OfCluster(a.pt, again.Cluster)
		for k := range book.KeysOf(again.Batch) {
			if log == nil || k.Offset < log.Start || !log.Mirrors(again.Batch) {
				harmless[k] |= book.Only(again.Cluster)
			}
		}
	}
	for _, read := range x.returnedRead.All() {
		for k := range book.KeysOf(read.Batch) {
			delete(harmless, k)
		}
	}
	return slices.DeleteFunc(distinct(a.records(x.returned.All())), func(r LostRecord) bool {
		return harmless[book.Key{Offset: r.Offset, Record: record.Record{Key: r.Key, Value: r.Value}}].Has(r.Cluster)
	})
}

// noteReturned lists the deleted records that the leader's log s serves at or above offset from. Only those that cluster c had dropped
// count: a mirror that has yet to learn of a deletion brings nothing back.
func (pt *Part) noteReturned(c id.Cluster, s *Shadow, from int64) {
	from, to := max(from, s.Start), min(s.HighWatermark, pt.In[c].highestStart)
	pt.listReturned(c, s, from, to, pt.In)
}

// notePromoted lists the records that cluster c has at its promotion, although they were deleted further up its chain of mirrors.
func (rs *Records) notePromoted(pt *Part, c id.Cluster) {
	l := rs.ledger
	s := l.Logs.OfCluster(pt, c)
	if s == nil {
		return
	}
	var sources []*ClusterPart
	for at := c; ; {
		at = l.Metadata.SourceCluster(at, l.Topic(pt).Mirror[at])
		if at == NoCluster || at == c || slices.Contains(sources, pt.In[at]) {
			break
		}
		sources = append(sources, pt.In[at])
	}
	pt.listReturned(c, s, s.Start, s.End, sources)
}

// listReturned lists the records of s in the offsets [from, to) that a successful DeleteRecords has deleted on one of the clusters.
// A record that returns once more no longer counts as deleted again.
func (pt *Part) listReturned(c id.Cluster, s *Shadow, from, to int64, clusters []*ClusterPart) {
	if from >= to {
		return
	}
	for _, x := range s.Log[s.Position(from):] {
		if x.Batch.Base >= to {
			break
		}
		if b := x.Now; b != nil {
			end := min(to, deletedBelow(clusters, b))
			if end <= b.Base {
				continue
			}
			pt.Loss.returned.Add(c, b.Compact(func(k int) bool { return from <= b.OffsetOf(k) && b.OffsetOf(k) < end }))
			pt.Loss.deletedAgain.Live = slices.DeleteFunc(slices.Clone(pt.Loss.deletedAgain.Live), func(again Loss) bool {
				return again.Cluster == c && again.Batch.Base == b.Base && again.Batch.OffsetOf(len(again.Batch.Records)-1) >= from
			})
		}
	}
}

// deletedBelow returns the offset below which a successful DeleteRecords on one of the clusters has deleted the records of b.
func deletedBelow(clusters []*ClusterPart, b *record.Batch) (offset int64) {
	for _, cp := range clusters {
		for _, x := range cp.History.At(b.Base) {
			if committed.SameRecords(x.Batch, b) {
				offset = max(offset, x.DeletedBelow)
			}
		}
	}
	return offset
}

// distinct orders records by cluster and offset, and drops repeats. Several replicas, or several elections, can show one record.
func distinct(records []LostRecord) []LostRecord {
	order := func(a, b LostRecord) int {
		return cmp.Or(cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(a.Offset, b.Offset),
			cmp.Compare(a.Key, b.Key), cmp.Compare(a.Value, b.Value))
	}
	slices.SortStableFunc(records, order)
	return slices.CompactFunc(records, func(a, b LostRecord) bool { return order(a, b) == 0 })
}
