package group

import (
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// Lower lowers the offsets of a partition that stand above a cut of its log, for the leader that has cut it (D31). Where
// members' offsets are lowered too, the member of an active group that may read the partition is put out of its generation: its
// position may stand above the cut, and would be committed again. It joins anew and goes on from the committed offset. The
// answer says that no such offset above the cut is left.
func (c *Coordinator) Lower(from id.Node, req *wire.LowerOffsetsRequest, r *replica.Replica, env *replica.Env) {
	to := reply{from, req}
	s, code := c.shards.Serving(req.Groups)
	if code != wire.OK {
		to.answer(code, env)
		return
	}
	order := s.compareFence(req.Partition, req.CreatedAt, req.Token)
	if order < 0 || !env.Config.FencesOffsets() && fencedByStop(req, env) {
		to.answer(wire.TopicNotInClusterMirror, env)
		return
	}
	var list []record.GroupRecord
	if order > 0 { // a duplicate must not lower offsets that were committed since
		for i := range s.groups {
			g := &s.groups[i]
			list = g.lowered(list, req, s.highestInTransactions(g, req.Partition), env)
		}
		if env.Config.FencesOffsets() {
			list = append(list, record.GroupRecord{Kind: record.OffsetFence, Partition: req.Partition, Offset: req.Token, CreatedAt: req.CreatedAt})
		}
	}
	switch {
	case len(list) > 0:
		s.store(list, to, r, env)
	case len(s.pending) > 0: // what was lowered for a request of which the answer is lost may not be stored yet
		s.pending = append(s.pending, write{end: s.pending[len(s.pending)-1].end, reply: to})
	default:
		to.answer(wire.OK, env)
	}
}

// fencedByStop reports whether offset-after-stop=fenced refuses the request: the topic has been stopped since it was sent, so the
// offsets above the truncation may be of new records. A stop that truncates by itself sends such requests on purpose.
func fencedByStop(req *wire.LowerOffsetsRequest, env *replica.Env) bool {
	t := env.Image.Topic(req.Partition.Topic)
	return env.Config.OffsetsAfterStop() == protocol.SyncFenced && env.Config.OpenTransactionsAtStop() != protocol.TruncateToLSO &&
		t != nil && t.Desired == record.WantStopped
}

// lowered appends the records that lower the group's offset for the request's partition. After a truncation its member has to
// rejoin in any case, because its position may be too high. A stop without a truncation disturbs only a group that it lowers.
//
// inTransaction is the highest offset that an open transaction has stored, or -1. If it is too high, a later record supersedes it.
func (g *group) lowered(list []record.GroupRecord, req *wire.LowerOffsetsRequest, inTransaction int64,
	env *replica.Env) []record.GroupRecord {
	newest := &g.of(req.Partition).newest
	x := newest.record
	fences := env.Config.FencesOffsets()
	lowers := newest.lives(env) && x.Offset > req.Offset && (req.All || fences || x.Origin == record.CommitMirror)
	supersedes := inTransaction > req.Offset && (req.All || fences)
	if g.member != 0 && (supersedes || fences && lowers || req.All && (newest.lives(env) || g.reads.may(req.Partition))) {
		list = append(list, g.membership(g.generation+1, g.member)...)
	}
	switch {
	case lowers:
	case supersedes && newest.lives(env):
		x.Origin, x.Generation, x.Mirror = record.CommitLower, -1, req.Mirror
		return append(list, x)
	case supersedes: // the transaction may yet be aborted, so only offset 0 is sure to skip nothing
		return append(list, record.GroupRecord{Kind: record.OffsetCommit, Group: g.id, Partition: req.Partition, Generation: -1, Epoch: -1,
			Origin: record.CommitLower, Mirror: req.Mirror, CreatedAt: req.CreatedAt, Synced: newest.synced(env)})
	default:
		return list
	}
	epoch := req.Epoch
	if x.Epoch >= 0 { // an older epoch means that the group read a log that diverged earlier, and lets its consumer find out where
		epoch = min(epoch, x.Epoch)
	}
	return append(list, record.GroupRecord{Kind: record.OffsetCommit, Group: g.id, Partition: req.Partition, Generation: -1,
		Offset: req.Offset, Epoch: epoch, Origin: record.CommitLower, Mirror: req.Mirror, CreatedAt: x.CreatedAt, Synced: x.Synced})
}

// tombstone is the record that deletes the group's offset of p.
func (g *group) tombstone(p id.Partition) record.GroupRecord {
	return record.GroupRecord{Kind: record.OffsetCommit, Group: g.id, Partition: p, Tombstone: true, Generation: -1, Offset: -1, Epoch: -1}
}

// Removed tells the coordinator that a topic is gone from its broker's image. find answers the replica of a partition of
// __consumer_offsets here.
func (c *Coordinator) Removed(find func(id.Partition) *replica.Replica, env *replica.Env) {
	for _, s := range c.shards {
		s.stale = true
		c.sweep(s, find(s.Partition), env)
	}
}

// sweep stores a tombstone for every offset of a topic that was deleted, be it that another has its id now, as Kafka's
// coordinator does. It runs when the image loses a topic and when a new coordinator has loaded; while an append with acks=all is
// refused it is tried again.
func (c *Coordinator) sweep(s *shard, r *replica.Replica, env *replica.Env) {
	if !s.stale || !s.Loaded {
		return
	}
	list := s.outlived(env)
	if s.stale = len(list) > 0; !s.stale {
		return
	}
	if r.Refusal(env) != wire.OK {
		env.Out.Arm(sweepTimer(s), env.Settings.RetryBackoffMax, 0)
		return
	}
	s.stale = false
	s.store(list, noReply, r, env)
}

func sweepTimer(s *shard) node.Timer { return node.Timer{Kind: TimerSweep, Partition: s.Partition} }

// SweepAgain tries to remove what could not be removed from the partition of __consumer_offsets that r is.
func (c *Coordinator) SweepAgain(r *replica.Replica, env *replica.Env) {
	if s := c.shards.Find(r.ID()); s != nil {
		c.sweep(s, r, env)
	}
}

// outlived are the tombstones of the offsets whose topic is gone. With recreated-topic=fenced the group's member has to
// join again, so that it cannot commit its old position in a new topic of that id.
func (s *shard) outlived(env *replica.Env) []record.GroupRecord {
	var list []record.GroupRecord
	for i := range s.groups {
		g, before := &s.groups[i], len(list)
		for k := range g.offsets {
			if o := &g.offsets[k]; o.newest.exists() && !o.newest.lives(env) {
				list = append(list, g.tombstone(o.partition))
			}
		}
		if len(list) > before && g.member != 0 && env.Config.FencesRecreatedTopic() {
			list = append(list, g.membership(g.generation+1, g.member)...)
		}
	}
	return list
}
