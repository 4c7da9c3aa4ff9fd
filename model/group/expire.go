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
	newest := &g.of(cmd.Partition).newest
	if g.member != 0 && !cmd.Unsubscribed || !newest.lives(env) {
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
	if synced := newest.synced(env); synced != (record.SourceVersion{}) { // an older sync is refused for as long as the tombstone stays
		tombstone.Synced, tombstone.CreatedAt = synced, newest.record.CreatedAt
	}
	s.store([]record.GroupRecord{tombstone}, noReply, r, env)
}
