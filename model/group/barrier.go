package group

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// HoldFetch delays a member's offset fetch until a batch without records has been committed to r, and reports whether it has taken the
// request (offset-reclamp=all-and-fence). A deposed coordinator cannot commit one, so it cannot return an offset that its successor has
// lowered.
//
// Only an offset without a leader epoch needs that. A consumer validates any other at the partition's leader.
func (c *Coordinator) HoldFetch(from id.Node, req *wire.OffsetFetchRequest, r *replica.Replica, env *replica.Env) bool {
	s, code := c.route(req.Group, env)
	if code != wire.OK || req.Member == 0 || !env.Config.FencesOffsets() {
		return false
	}
	if o := s.find(req.Group).of(req.Partition).fetch(env); o.Offset <= 0 || o.Epoch >= 0 {
		return false
	}
	to := reply{from, req}
	if r.Refusal(env) != wire.OK {
		to.answer(wire.CoordinatorNotAvailable, env)
		return true
	}
	barrier := record.NewGroups(make([]record.GroupRecord, 1)).Compact(func(int) bool { return false })
	s.pending = append(s.pending, write{end: r.AppendOwn(barrier, event.FromInternal, env).Last + 1, reply: to})
	env.Out.Report(typed.OffsetFetchHeld{Partition: req.Partition, Group: req.Group.Client}.Pack())
	return true
}
