package group

import (
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// Expire deletes a committed offset that has outlived offsets.retention.minutes. It does nothing unless this broker coordinates the
// group, and the group is still empty or does not subscribe to the topic.
func (c *Coordinator) Expire(cmd *wire.OffsetRetentionCommand, r *replica.Replica, env *replica.Env) {
	s, code := c.route(cmd.Group, env)
	if code != wire.OK {
		return
	}
	g := s.find(cmd.Group)
	if g.member != 0 && !cmd.Unsubscribed || !g.of(cmd.Partition).newest.lives(env) {
		return
	}
	tombstone := record.GroupRecord{
		Kind:       record.OffsetCommit,
		Group:      cmd.Group,
		Partition:  cmd.Partition,
		Tombstone:  true,
		Origin:     record.CommitAdmin, // tells it from the tombstone of a deleted topic
		Generation: -1,
		Offset:     -1,
		Epoch:      -1,
	}
	s.store([]record.GroupRecord{tombstone}, noReply, r, env)
}
