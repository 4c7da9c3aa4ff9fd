package group

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// txnOffset is an offset whose transaction has no marker in the log yet. Its version is that of its own record, not of the marker.
type txnOffset struct {
	committed
	producerID int64
}

// CommitInTransaction stores an offset that takes effect when its transaction commits. The caller has verified that the transaction
// includes r, which is nil unless this broker has the group's partition of __consumer_offsets.
func (c *Coordinator) CommitInTransaction(from id.Node, req *wire.TxnOffsetCommitRequest, r *replica.Replica, env *replica.Env) {
	to := reply{from, req}
	s, code := c.route(req.Group, env)
	if code == wire.OK {
		code = s.checkTxnCommit(req, r, env)
	}
	if code != wire.OK {
		to.answer(code, env)
		return
	}
	g := s.find(req.Group)
	x := record.GroupRecord{
		Kind:       record.OffsetCommit,
		Group:      req.Group,
		Partition:  req.Partition,
		Generation: req.Generation,
		Offset:     req.Offset,
		Epoch:      req.Epoch,
		Origin:     record.CommitMember,
		CreatedAt:  env.Image.Topic(req.Partition.Topic).CreatedAt,
		Synced:     g.of(req.Partition).newest.synced(env),
	}
	b := record.NewGroups([]record.GroupRecord{x})
	b.ProducerID, b.ProducerEpoch, b.BaseSequence = req.ProducerID, req.ProducerEpoch, 0 // a coordinator's sequences are not checked
	b = r.AppendOwn(b.InTransaction(), event.FromInternal, env)
	s.replay(b)
	emitStored(x, b.Last+1, r.LeaderEpoch(), env)
	s.pending = append(s.pending, write{end: b.Last + 1, reply: to})
}

// checkTxnCommit returns the error with which the request is refused, or OK.
func (s *shard) checkTxnCommit(req *wire.TxnOffsetCommitRequest, r *replica.Replica, env *replica.Env) wire.Code {
	g := s.find(req.Group)
	if code := g.admits(req.Member, req.Generation); code != wire.OK {
		return code
	}
	producers := r.Log.ProducerState()
	switch known := producers.Find(req.ProducerID); {
	case known != nil && req.ProducerEpoch < known.Epoch:
		return wire.InvalidProducerEpoch
	case env.Image.Partition(req.Partition) == nil:
		return wire.UnknownTopicOrPartition
	case g.reads.another(req.Partition, env.Image.Topic(req.Partition.Topic).CreatedAt):
		return wire.IllegalGeneration
	case r.Refusal(env) != wire.OK:
		return wire.CoordinatorNotAvailable
	}
	return wire.OK
}

// WriteMarker appends a transaction's marker to r, a partition of __consumer_offsets, and ends the transaction's offsets. A
// coordinator that is still loading refuses it.
func (c *Coordinator) WriteMarker(from id.Node, req *wire.WriteTxnMarkersRequest, r *replica.Replica, env *replica.Env) {
	s, code := c.shards.Serving(r.ID())
	if code != wire.OK {
		env.Out.Send(from, &wire.WriteTxnMarkersResponse{Partition: req.Partition, Code: code, Correlation: req.Correlation})
		return
	}
	before := r.Log.End()
	r.WriteMarker(from, req, env)
	if r.Log.End() == before {
		return
	}
	s.pending = append(s.pending, write{end: r.Log.End(), offsets: s.endTransaction(req.ProducerID, req.Commit), reply: noReply})
	s.stale = true // the topic of an offset may have been deleted while its transaction was open
}

// endTransaction drops the offsets of a producer's open transaction, and returns those that take effect. An offset does not if a later
// record has its key, because compaction would keep that one.
func (s *shard) endTransaction(producerID int64, commit bool) (applied []committed) {
	for _, x := range s.inTransactions {
		if x.producerID != producerID || !commit {
			continue
		}
		if o := s.find(x.record.Group).of(x.record.Partition); x.version > o.newest.version {
			o.newest = x.committed
			applied = append(applied, x.committed)
		}
	}
	s.inTransactions = slices.DeleteFunc(s.inTransactions, func(x txnOffset) bool { return x.producerID == producerID })
	return applied
}

// highestInTransactions returns the highest offset of p that an open transaction has stored for the group, or -1.
func (s *shard) highestInTransactions(g *group, p id.Partition) int64 {
	highest := int64(-1)
	for _, x := range s.inTransactions {
		if x.record.Group == g.id && x.record.Partition == p {
			highest = max(highest, x.record.Offset)
		}
	}
	return highest
}

// isStable reports whether the group's offset of p is final: no transaction has one open, and the newest is below the high watermark.
func (s *shard) isStable(g *group, p id.Partition) bool {
	o := g.of(p)
	return s.highestInTransactions(g, p) < 0 && o.newest.version == o.stored.version
}
