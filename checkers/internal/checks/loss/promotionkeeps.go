package loss

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// promotionKeeps checks that a cluster that becomes writable serves every record that it has ever committed. A record is committed
// once the high watermark has passed it and, in a transaction, its COMMIT marker. The exceptions are a closed list:
//
//  1. A failover left it behind: the cluster dropped it as a mirror, and its source did not owe it under this same rule.
//  2. It was deleted on purpose, here or on that source.
//  3. It was compacted, and the cluster has a newer committed record of its key.
//  4. It was damaged by a fault outside the fault model, or by a corrupt batch on the promoted leader.
//
// This file keeps the list of owed records, which applies the first two. promotioncheck.go applies the others at each promotion, and
// electablekeeps.go to the replicas that could be elected instead of the leader.
type promotionKeeps struct {
	checks.Defaults
	checks.PerCluster[owedList]
}

func (*promotionKeeps) Properties() []property.ID {
	return []property.ID{property.PromotionKeeps, property.ElectableComplete}
}

func (*promotionKeeps) Kinds() []event.Kind {
	return []event.Kind{event.HighWatermark, event.BecameLeader, event.Truncated, event.StartMoved, event.Compacted, event.TopicRemoved,
		event.WritableChanged, event.BecameFollower, event.Recovered, event.Corrupted, event.PartitionChanged, event.MirrorFetchStarted}
}

func (c *promotionKeeps) Clone() checks.Checker {
	d := &promotionKeeps{PerCluster: c.Copy()}
	for i := range d.Rows {
		d.Rows[i] = d.Rows[i].Clone()
	}
	return d
}

func (c *promotionKeeps) AppendState(dst []byte) []byte {
	for i := range c.Rows {
		if digest := c.Rows[i].digest(); digest != 0 {
			dst = ledger.Words(dst, uint64(i), digest)
		}
	}
	return dst
}

// replicaEvent is an event about one replica, with what the ledger knows of that replica afterwards.
type replicaEvent struct {
	*event.Event
	ledger  *ledger.Ledger
	part    *ledger.Part
	cluster id.Cluster
	log     *ledger.Shadow
}

func (e replicaEvent) place() depend.Place { return depend.At(e.cluster, e.part.ID) }

// standing reports whether the replica's log is the cluster's: no other leader has taken over, even if the leader epoch has moved on.
func (e replicaEvent) standing() bool {
	return e.part.In[e.cluster].Current(e.Node, e.log) || e.ledger.Logs.OfCluster(e.part, e.cluster) == e.log
}

// initial reports whether the replica has never led or followed, so that its log is the one that the run starts with.
func (e replicaEvent) initial() bool { return e.log.Role == ledger.NoRole && e.log.LeaderEpoch < 0 }

func (c *promotionKeeps) Observe(l *ledger.Ledger, raw *event.Event, r *checks.Reporter) {
	if raw.Kind == event.TopicRemoved {
		c.topicDeleted(l, raw.Partition.Topic, l.Cluster(raw.Node))
		return
	}
	pt := l.Seek(raw.Partition)
	e := replicaEvent{raw, l, pt, l.Cluster(raw.Node), pt.Replicas[raw.Node]}
	if l.Topic(pt).Internal || e.cluster == ledger.NoCluster {
		return
	}
	if e.log != nil && !e.log.Outlived() {
		c.replicaChanged(e, r)
	}
	switch e.Kind {
	case event.PartitionChanged, event.BecameLeader, event.Truncated, event.WritableChanged:
		c.checkElectable(e, 0, r)
	case event.HighWatermark:
		if e.log.Role == ledger.Leading {
			c.checkElectable(e, firstCommitted(e.log, l.Was.HW), r)
		}
	}
}

// replicaChanged updates the list of owed records, and checks a promotion.
func (c *promotionKeeps) replicaChanged(e replicaEvent, r *checks.Reporter) {
	switch {
	case e.Kind == event.Corrupted:
		c.corrupted(e)
	case e.Kind == event.MirrorFetchStarted:
		c.list(e).Sources |= book.Only(e.ledger.Cluster(typed.AsMirrorFetchStarted(e.Event).Source))
	case e.Kind == event.Compacted:
		cleaned := typed.AsCompacted(e.Event)
		c.replaced(e, cleaned)
		c.compacted(e, cleaned)
		c.tombstonesExpired(e, cleaned)
	case e.Kind == event.BecameFollower, e.Kind == event.Recovered,
		e.Kind == event.WritableChanged && !typed.AsWritableChanged(e.Event).Writable:
		c.list(e).Unchecked = c.list(e).Unchecked.Without(e.Node)
	case e.log.Role != ledger.Leading && !e.initial():
	case e.Kind == event.HighWatermark:
		c.commit(e, e.ledger.Was.HW)
	case e.Kind == event.StartMoved:
		c.startMoved(e)
	case e.initial():
	case e.Kind == event.Truncated:
		c.list(e).reuse(e.log.End)
		c.truncated(e)
	case e.Kind == event.BecameLeader:
		c.list(e).reuse(e.log.End)
		c.startInherited(e)
		c.elected(e, r)
	case e.Kind == event.WritableChanged && e.standing():
		c.checkPromotion(e, r)
	case e.Kind == event.WritableChanged:
		c.list(e).Unchecked = c.list(e).Unchecked.With(e.Node)
	}
}

func (c *promotionKeeps) list(e replicaEvent) *owedList { return c.At(e.ledger, e.part, e.cluster) }

// elected adds the records below the first leader's high watermark. It also checks the leaders that are writable without saying so: those
// of a topic whose mirror was deleted, and those that became writable while they were deposed.
func (c *promotionKeeps) elected(e replicaEvent, r *checks.Reporter) {
	if len(c.list(e).All()) == 0 {
		c.commit(e, 0)
	}
	inMirror := e.ledger.Topic(e.part).Desired[e.cluster] != record.WantNone
	writable := e.part.In[e.cluster].Stop.Active && !inMirror || c.list(e).Unchecked.Has(e.Node)
	if writable && e.standing() {
		c.checkPromotion(e, r)
	}
}

// commit adds the records that the leader has committed by raising its high watermark from the given offset.
func (c *promotionKeeps) commit(e replicaEvent, from int64) {
	entries := e.log.Log
	for i := e.log.Position(from); i < len(entries) && entries[i].Batch.Last < e.log.HighWatermark; i++ {
		switch b := entries[i].Batch; {
		case b.Control == record.Commit:
			c.commitTransaction(e, entries[:i], b)
		case b.Transactional:
			c.add(e, &entries[i], statusReleased, nil) // not owed before its marker, but it can be deleted before that
		default:
			c.add(e, &entries[i], statusOwed, nil)
		}
	}
}

// commitTransaction adds the producer's batches since its previous marker. before is the log below the COMMIT marker.
func (c *promotionKeeps) commitTransaction(e replicaEvent, before []ledger.Entry, marker *record.Batch) {
	for i := len(before) - 1; i >= 0; i-- {
		switch b := before[i].Batch; {
		case b.ProducerID != marker.ProducerID || !b.Transactional:
		case !b.IsData() && before[i].Now != nil:
			return
		case !e.log.Hidden(b):
			c.add(e, &before[i], statusOwed, marker)
		}
	}
}

// add adds the records that the entry still holds. A deposed leader cannot make the cluster owe a record a second time. It can commit
// one that its successor has already dropped, which then counts as dropped.
func (c *promotionKeeps) add(e replicaEvent, entry *ledger.Entry, status owedStatus, marker *record.Batch) {
	if entry.Now == nil {
		return
	}
	list := c.list(e)
	for i, r := range entry.Now.Records {
		fresh := owedRecord{Record: r, Offset: entry.Now.OffsetOf(i), Batch: entry.Batch, Committed: e.Index, Status: status, Marker: marker}
		switch known := list.Find(fresh.Offset, r); {
		case fresh.Offset < e.log.Start:
		case known == nil:
			if status == statusOwed && droppedBySuccessor(e, entry.Batch) {
				c.dropped(e, &fresh, dropBy(e))
			}
			list.Add(fresh)
		case status == statusOwed && known.Status != statusDeleted && e.standing():
			fresh.ReplacedBy = known.ReplacedBy
			*known = fresh
		}
	}
}

// droppedBySuccessor reports whether the replica has been deposed by a leader that had b, and no longer has it.
func droppedBySuccessor(e replicaEvent, b *record.Batch) bool {
	cp := e.part.In[e.cluster]
	x := cp.History.Find(b)
	return !e.standing() && x != nil && !x.Held && x.Replicas.Has(cp.Leader)
}

// truncated accounts for every owed record that the leader cannot serve after its truncation. That includes a record whose COMMIT
// marker was truncated, and one that was compacted in favour of a truncated record.
func (c *promotionKeeps) truncated(e replicaEvent) {
	cut := typed.AsTruncated(e.Event)
	if cut.LogEnd == cut.LogEndBefore && cut.Cause != event.RestartedAt {
		return
	}
	drop := dropBy(e)
	byStoredState := cut.Cause == event.AlignedToLME || cut.Cause == event.CutToLastStable // only these depend on __mirror_state
	records := c.list(e).All()
	for i := range records {
		x := &records[i]
		if x.Status != statusOwed || serves(e.log, x) {
			continue
		}
		if byStoredState {
			drop.Excuse = e.ledger.Histories.DamageTo(depend.Since(e.place().MirrorStates(), x.Committed))
		}
		c.dropped(e, x, drop)
	}
}

// startMoved accounts for the records that the leader's log start offset has passed. A writable leader deletes them on purpose, and
// so does a mirror on which they have outlived retention.ms.
func (c *promotionKeeps) startMoved(e replicaEvent) {
	list, moved := c.list(e), typed.AsStartMoved(e.Event)
	records := list.between(moved.LogStartBefore, moved.LogStart)
	inMirror := e.ledger.Topic(e.part).Seen[e.Node] != record.WantNone
	readOnly := inMirror && e.log.Knows && e.log.Known != record.Stopped
	drop := dropBy(e)
	for i := range records {
		switch x := &records[i]; {
		case !readOnly || e.ledger.Expired:
			x.Status = statusDeleted
		case x.Status == statusOwed:
			c.dropped(e, x, drop)
		case drop.Source != ledger.NoCluster && c.onSource(e, x, drop.Source).Status == statusDeleted: // before its COMMIT marker
			x.Status = statusDeleted
		}
	}
	list.forget(min(e.log.Start, lowestStart(e, e.cluster)))
}

// startInherited accounts for the records below the log start offset of a mirror's new leader. It may have followed a deletion on the
// source that its predecessor never heard of.
func (c *promotionKeeps) startInherited(e replicaEvent) {
	source := e.ledger.Mirrors.RunningFrom(e.part.In[e.cluster], e.cluster)
	if source == ledger.NoCluster || !e.standing() {
		return
	}
	records := c.list(e).between(0, e.log.Start)
	for i := range records {
		if x := &records[i]; x.Status == statusOwed && c.onSource(e, x, source).Status == statusDeleted {
			x.Status = statusDeleted
		}
	}
}

// lowestStart returns the lowest log start offset in a cluster, or 0 if it has no log. Every replica has deleted the records below it.
func lowestStart(e replicaEvent, cluster id.Cluster) int64 {
	var ofEmpty, ofOthers []int64
	for n, s := range e.part.Replicas {
		switch {
		case s == nil || e.ledger.Cluster(id.Node(n)) != cluster:
		case len(s.Log) == 0: // it has nothing to bring back
			ofEmpty = append(ofEmpty, s.Start)
		default:
			ofOthers = append(ofOthers, s.Start)
		}
	}
	if len(ofOthers) > 0 {
		return slices.Min(ofOthers)
	}
	return slices.Max(append(ofEmpty, 0))
}

// dropBy describes e as a removal of records.
func dropBy(e replicaEvent) *drop {
	source := e.ledger.Mirrors.RunningFrom(e.part.In[e.cluster], e.cluster)
	if topic := e.ledger.Topic(e.part); source == ledger.NoCluster && topic.Desired[e.cluster] != record.WantNone {
		source = e.ledger.Metadata.SourceCluster(e.cluster, topic.Mirror[e.cluster])
	}
	return &drop{Index: e.Index, Leader: e.Node, Source: source}
}

// dropped gives x the status that it has on the source. If that is Owed, or there is no source, the cluster has to get x back.
func (c *promotionKeeps) dropped(e replicaEvent, x *owedRecord, drop *drop) {
	if x.Dropped == nil {
		x.Dropped = drop
	}
	if drop.Source == ledger.NoCluster {
		return
	}
	theirs := c.onSource(e, x, drop.Source)
	x.Status = theirs.Status
	if theirs.Batch != nil {
		x.InGap = theirs.Dropped != nil && (len(theirs.ReplacedBy) > 0 || theirs.InGap)
	}
}

// onSource returns the source's entry for x. If its list has none, the result has only a status.
func (c *promotionKeeps) onSource(e replicaEvent, x *owedRecord, source id.Cluster) owedRecord {
	theirs := c.At(e.ledger, e.part, source).Find(x.Offset, x.Record)
	switch {
	case theirs != nil && e.ledger.Topology.Mirrors(theirs.Batch, x.Batch): // and not a retry of the batch that got the same offset there
		return *theirs
	case x.Offset < lowestStart(e, source): // the source's list has forgotten these offsets
		return owedRecord{Status: statusDeleted}
	}
	return owedRecord{Status: statusReleased}
}

// replaced records in favour of which record a cleaner has removed each record of a batch.
func (c *promotionKeeps) replaced(e replicaEvent, cleaned typed.Compacted) {
	if len(e.ledger.Cut) == 0 || e.ledger.Cut[0].Now == nil {
		return
	}
	before, left := e.ledger.Cut[0].Now, ledger.Entry{Now: cleaned.Batch}
	for i, r := range before.Records {
		if x := c.list(e).Find(before.OffsetOf(i), r); x != nil && !left.HoldsAt(x.Offset) {
			if next, ok := nextOfKey(e.log, x); ok {
				x.Replace(next)
			}
		}
	}
}

// nextOfKey returns the first record above x with its key that a read_committed consumer of the log gets.
func nextOfKey(log *ledger.Shadow, x *owedRecord) (successor, bool) {
	for k := log.Position(x.Offset); k < len(log.Log); k++ {
		entry := &log.Log[k]
		for i := 0; entry.Now != nil && i < len(entry.Now.Records); i++ {
			if r := entry.Now.Records[i]; r.Key == x.Key && entry.Now.OffsetOf(i) > x.Offset && !log.Hidden(entry.Batch) {
				return successor{Record: r, Offset: entry.Now.OffsetOf(i), Batch: entry.Batch}, true
			}
		}
	}
	return successor{}, false
}

// compacted follows "compact keep=", which may remove the newest record of a key, as the expiry of a tombstone does. That deletes the
// key on purpose. A record with a newer one below the high watermark is compacted as usual.
func (c *promotionKeeps) compacted(e replicaEvent, cleaned typed.Compacted) {
	if cleaned.ByKey || len(e.ledger.Cut) == 0 {
		return
	}
	before, newest := e.ledger.Cut[0], newestOfKeys(e.log, e.log.HighWatermark)
	if before.Now == nil || e.log.Hidden(before.Batch) {
		return
	}
	for i, r := range before.Now.Records {
		offset := before.Now.OffsetOf(i)
		if latest, stays := newest[r.Key]; stays && latest >= offset || c.keepsKey(e, r.Key, offset) {
			continue
		}
		older := c.list(e).between(0, offset+1)
		for k := range older {
			if older[k].Key == r.Key && !serves(e.log, &older[k]) {
				c.list(e).Purged.Add(&older[k])
			}
		}
	}
}

// tombstonesExpired settles a key up to each tombstone that has expired, even if a newer record of the key follows. A log that has no
// older value shows the key as deleted, so it needs neither the tombstone nor that newer record.
func (c *promotionKeeps) tombstonesExpired(e replicaEvent, cleaned typed.Compacted) {
	for _, tombstone := range expiredTombstones(e.ledger, e.part, e.Event, cleaned) {
		older := c.list(e).between(0, tombstone.Offset+1)
		served := func(x owedRecord) bool { return x.Key == tombstone.Key && serves(e.log, &x) }
		if slices.ContainsFunc(older, served) {
			continue
		}
		for i := range older {
			if older[i].Key == tombstone.Key && e.log.Mirrors(older[i].Batch) {
				c.list(e).Purged.Add(&older[i])
			}
		}
	}
}

// keepsKey reports whether the cluster serves a committed value of the key that the replica's removal of the record at offset does not
// delete: a newer one, or one that the replica has never had. A replica that lags or has diverged cannot tell which record is newest.
func (c *promotionKeeps) keepsKey(e replicaEvent, key uint64, offset int64) bool {
	log := e.ledger.Logs.OfCluster(e.part, e.cluster)
	return log != nil && log != e.log && slices.ContainsFunc(c.list(e).All(), func(x owedRecord) bool {
		return x.Key == key && x.Status == statusOwed && (x.Offset > offset || !e.log.Mirrors(x.Batch)) && serves(log, &x)
	})
}

// corrupted records that a batch on the replica's disk was corrupted or repaired.
func (c *promotionKeeps) corrupted(e replicaEvent) {
	list, flip := c.list(e), typed.AsCorrupted(e.Event)
	list.Corrupt = slices.DeleteFunc(slices.Clone(list.Corrupt), func(x corruption) bool {
		return x.Node == e.Node && x.Base == flip.BaseOffset
	})
	if entry := e.log.At(flip.BaseOffset); entry != nil && flip.Corrupt {
		list.Corrupt = append(list.Corrupt, corruption{Node: e.Node, Base: flip.BaseOffset, Appended: entry.Index})
	}
}

func (c *promotionKeeps) topicDeleted(l *ledger.Ledger, topic id.Topic, cluster id.Cluster) {
	for _, pt := range l.Parts {
		if pt.ID.Topic == topic && cluster != ledger.NoCluster {
			list := c.At(l, pt, cluster)
			*list = owedList{Purged: list.Purged}
		}
	}
}

// serves reports whether a read_committed consumer of the log gets x.
func serves(log *ledger.Shadow, x *owedRecord) bool {
	if x.Offset < log.Start || !log.Mirrors(x.Batch) {
		return false
	}
	entry := log.At(x.Batch.Base)
	return entry.HoldsAt(x.Offset) && !log.Hidden(entry.Batch)
}
