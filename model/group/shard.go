package group

import (
	"slices"
	"sort"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/internal/lifecycle"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// shard is one partition of __consumer_offsets that this broker leads.
type shard struct {
	lifecycle.Shard
	stale   bool                 // a topic was deleted: tombstones may be missing
	groups  []group              // ordered by client
	pending []write              // appended, and not below the high watermark yet, in their order
	fences  []record.GroupRecord // the last OffsetFence of each partition

	inTransactions []txnOffset // oldest first
}

// group is what the coordinator knows of one group. Membership is what was appended last: a request is judged by it, as
// Kafka's coordinator does, and its answer waits until it is below the high watermark.
type group struct {
	id         record.Group
	generation int32
	member     uint32   // 0: the group is empty
	successor  uint32   // the new member that waits for the member's session, or 0; it is not stored, because it keeps asking
	offsets    []offset // ordered by partition
	reads      reads    // what the member reads
}

// offset is what a group has committed of one partition: appended last, and below the high watermark.
type offset struct {
	partition      id.Partition
	newest, stored committed
}

// committed is a record with the end of its place in __consumer_offsets, which is its version; 0: there is none.
type committed struct {
	record  record.GroupRecord
	version int64
}

// exists tells whether there is an offset, and no tombstone of one.
func (c *committed) exists() bool { return c.version > 0 && !c.record.Tombstone }

// lives tells whether there is an offset, of the topic that the image has now, and of none that had its id before.
func (c *committed) lives(env *replica.Env) bool {
	t := env.Image.Topic(c.record.Partition.Topic)
	return c.exists() && t != nil && t.CreatedAt == c.record.CreatedAt
}

// synced returns the source commit that a mirror copied last, even if the offset has expired since. A re-created topic starts over.
func (c *committed) synced(env *replica.Env) record.SourceVersion {
	if t := env.Image.Topic(c.record.Partition.Topic); t == nil || t.CreatedAt != c.record.CreatedAt {
		return record.SourceVersion{}
	}
	return c.record.Synced
}

// write is one appended batch.
type write struct {
	end     int64       // offset after it
	offsets []committed // that take effect with it
	reply   reply
}

// reply is an answer that is owed; to is id.None when nobody waits.
type reply struct {
	to   id.Node
	body wire.Body // the request
}

var noReply = reply{to: id.None}

// find is the entry of a group, made when there is none.
func (s *shard) find(g record.Group) *group {
	i := sort.Search(len(s.groups), func(i int) bool { return s.groups[i].id.Client >= g.Client })
	if i == len(s.groups) || s.groups[i].id.Client != g.Client {
		s.groups = slices.Insert(s.groups, i, group{id: g})
	}
	return &s.groups[i]
}

// of is what the group has committed of p, made when there is nothing.
func (g *group) of(p id.Partition) *offset {
	i := sort.Search(len(g.offsets), func(i int) bool { return !g.offsets[i].partition.Less(p) })
	if i == len(g.offsets) || g.offsets[i].partition != p {
		g.offsets = slices.Insert(g.offsets, i, offset{partition: p})
	}
	return &g.offsets[i]
}

func sessionTimer(s *shard, g *group) node.Timer {
	return node.Timer{Kind: TimerSession, Partition: s.Partition, Peer: g.id.Client}
}

func (s *shard) clone() *shard {
	c := *s
	c.groups = append([]group(nil), s.groups...)
	for i := range c.groups {
		c.groups[i].offsets = append([]offset(nil), s.groups[i].offsets...)
		c.groups[i].reads.partitions = append([]readOf(nil), s.groups[i].reads.partitions...)
	}
	c.fences = append([]record.GroupRecord(nil), s.fences...)
	c.inTransactions = slices.Clone(s.inTransactions)
	c.pending = append([]write(nil), s.pending...)
	return &c
}

// take applies an appended record, of which version is the offset after it.
func (s *shard) take(r record.GroupRecord, version int64) {
	if r.Kind == record.OffsetFence {
		s.setFence(r)
		return
	}
	g := s.find(r.Group)
	if r.Kind == record.GroupMetadata {
		g.generation, g.member = r.Generation, r.Member
		return
	}
	g.of(r.Partition).newest = committed{r, version}
}

// replay applies a batch of the shard's log.
func (s *shard) replay(b *record.Batch) {
	if !b.IsData() {
		s.endTransaction(b.ProducerID, b.Control == record.Commit)
	}
	for i, x := range b.Groups {
		if version := b.OffsetOf(i) + 1; b.Transactional {
			s.inTransactions = append(s.inTransactions, txnOffset{committed{x, version}, b.ProducerID})
		} else {
			s.take(x, version)
		}
	}
}

// Elected begins to coordinate the partition of __consumer_offsets that r is. An election of the same broker (a new leader
// epoch) loads again: what was on its way may not have survived.
func (c *Coordinator) Elected(r *replica.Replica, env *replica.Env) {
	c.Resigned(r.ID(), env)
	c.shards.Elect(&shard{}, r, TimerLoad, env.Out)
}

// Resigned ends the coordination of p, also while it is loading. Requests under way have an unknown outcome; who asked asks
// the next coordinator.
func (c *Coordinator) Resigned(p id.Partition, env *replica.Env) {
	s := c.shards.Resign(p, TimerLoad, env.Out)
	if s == nil {
		return
	}
	env.Out.Cancel(sweepTimer(s))
	for j := range s.groups {
		env.Out.Cancel(sessionTimer(s, &s.groups[j]))
	}
	for _, w := range s.pending {
		w.reply.answer(wire.NotCoordinator, env)
	}
}

// Load replays the partition from its start. It is loaded once the high watermark has reached the log end that it had at
// the election: what an earlier coordinator answered is below that.
func (c *Coordinator) Load(r *replica.Replica, env *replica.Env) {
	s := c.shards.Find(r.ID())
	if s == nil || s.Replayed {
		return
	}
	s.Replay(r, s.replay)
	c.Advanced(r, env)
}

// Advanced takes up what the high watermark has passed: a load that is complete, and records, whose requests are answered.
// A member that an earlier coordinator had begins its session anew.
func (c *Coordinator) Advanced(r *replica.Replica, env *replica.Env) {
	s := c.shards.Find(r.ID())
	if s == nil || !s.Replayed {
		return
	}
	hw := r.Log.HighWatermark()
	if s.FinishLoad(r) {
		s.stale = true
		for i := range s.groups {
			g := &s.groups[i]
			for k := range g.offsets {
				o := &g.offsets[k]
				if o.stored = o.newest; o.stored.version > 0 {
					emitCommitted(o.stored.record, o.stored.version, env)
				}
			}
			if g.member != 0 {
				env.Out.Arm(sessionTimer(s, g), env.Settings.GroupSession, 0)
			}
		}
	}
	for len(s.pending) > 0 && s.pending[0].end <= hw {
		w := s.pending[0]
		s.pending = s.pending[1:]
		if fetch, held := w.reply.body.(*wire.OffsetFetchRequest); held {
			c.Fetch(w.reply.to, fetch, env)
			continue
		}
		w.commit(s, env)
	}
	s.checkReload(r, env)
	c.sweep(s, r, env)
}

// commit takes over a batch that is below the high watermark, and answers its request.
func (w *write) commit(s *shard, env *replica.Env) {
	for _, x := range w.offsets {
		s.find(x.record.Group).of(x.record.Partition).stored = x
		emitCommitted(x.record, x.version, env)
	}
	if join, ok := w.reply.body.(*joined); ok {
		s.restartSession(join, env)
	}
	w.reply.answer(wire.OK, env)
}

// store appends records as one batch, and keeps the reply until it is below the high watermark. It is false, and the reply
// is given, when an append with acks=all is refused: the ISR is too small, or the disk is full.
func (s *shard) store(records []record.GroupRecord, to reply, r *replica.Replica, env *replica.Env) bool {
	if r.Refusal(env) != wire.OK {
		to.answer(wire.CoordinatorNotAvailable, env)
		return false
	}
	b := r.AppendOwn(record.NewGroups(records), event.FromInternal, env)
	w := write{end: b.Last + 1, reply: to}
	for i, x := range records {
		version := b.Base + int64(i) + 1
		s.take(x, version)
		if x.Kind == record.OffsetFence {
			continue
		}
		if x.Kind == record.OffsetCommit {
			w.offsets = append(w.offsets, committed{x, version})
			emitStored(x, version, r.LeaderEpoch(), env)
			continue
		}
		env.Out.Report(typed.GroupStored{
			Group:            x.Group.Client,
			Generation:       x.Generation,
			Active:           x.Member != 0,
			CoordinatorEpoch: r.LeaderEpoch(),
		}.Pack())
	}
	s.pending = append(s.pending, w)
	return true
}

// emitStored reports that the record of a group's offset was appended to __consumer_offsets.
func emitStored(r record.GroupRecord, version int64, coordinatorEpoch int32, env *replica.Env) {
	env.Out.Report(typed.OffsetStored{
		Partition:        r.Partition,
		Group:            r.Group.Client,
		Mirror:           r.Mirror,
		Offset:           r.Offset,
		Epoch:            r.Epoch,
		Generation:       r.Generation,
		Origin:           r.Origin,
		Tombstone:        r.Tombstone,
		StoredEnd:        version,
		CoordinatorEpoch: coordinatorEpoch,
	}.Pack())
}

// emitCommitted reports that the record of a group's offset is below the high watermark.
func emitCommitted(r record.GroupRecord, version int64, env *replica.Env) {
	env.Out.Report(typed.OffsetCommitted{
		Partition:  r.Partition,
		Group:      r.Group.Client,
		Mirror:     r.Mirror,
		Offset:     r.Offset,
		Epoch:      r.Epoch,
		Generation: r.Generation,
		Origin:     r.Origin,
		Tombstone:  r.Tombstone,
		StoredEnd:  version,
	}.Pack())
}

// answer gives the reply, if anybody waits for it. That of a join is given with what it has stored.
func (p reply) answer(code wire.Code, env *replica.Env) {
	if p.to == id.None {
		return
	}
	switch req := p.body.(type) {
	case *wire.JoinGroupRequest:
		env.Out.Send(p.to, &wire.JoinGroupResponse{Group: req.Group, Code: code, Generation: -1, Correlation: req.Correlation})
	case *joined:
		res := &wire.JoinGroupResponse{Group: req.Group, Code: code, Generation: -1, Correlation: req.Correlation}
		if code == wire.OK {
			res.Member, res.Generation = req.Member, req.generation
		}
		env.Out.Send(p.to, res)
	case *wire.HeartbeatRequest:
		env.Out.Send(p.to, &wire.HeartbeatResponse{Group: req.Group, Code: code, Correlation: req.Correlation})
	case *wire.LeaveGroupRequest:
		env.Out.Send(p.to, &wire.LeaveGroupResponse{Group: req.Group, Code: code, Correlation: req.Correlation})
	case *wire.OffsetCommitRequest:
		env.Out.Send(p.to, &wire.OffsetCommitResponse{Group: req.Group, Partition: req.Partition, Code: code, Correlation: req.Correlation})
	case *wire.OffsetFetchRequest: // only a refusal
		res := &wire.OffsetFetchResponse{Group: req.Group, Partition: req.Partition, Code: code, Offset: -1, Epoch: -1}
		res.Correlation = req.Correlation
		env.Out.Send(p.to, res)
	case *wire.TxnOffsetCommitRequest:
		env.Out.Send(p.to, &wire.TxnOffsetCommitResponse{Partition: req.Partition, Code: code, Correlation: req.Correlation})
	case *wire.LowerOffsetsRequest:
		env.Out.Send(p.to, &wire.LowerOffsetsResponse{Groups: req.Groups, Partition: req.Partition, Code: code, Correlation: req.Correlation})
	}
}

// joined is a join with what it came to.
type joined struct {
	*wire.JoinGroupRequest
	generation int32
}
