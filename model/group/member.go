package group

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// Join admits a member in the next generation. While the group has another member, the new one waits for that one's session.
func (c *Coordinator) Join(from id.Node, req *wire.JoinGroupRequest, r *replica.Replica, env *replica.Env) {
	s, code := c.route(req.Group, env)
	if code != wire.OK {
		reply{from, req}.answer(code, env)
		return
	}
	g := s.find(req.Group)
	if g.member == 0 || g.member == req.Member {
		s.admit(g, req.Member, reply{from, &joined{req, g.generation + 1}}, r, env)
		return
	}
	if g.successor != 0 && g.successor != req.Member { // that one has gone without leaving too, so it has a session to wait for
		env.Out.Arm(sessionTimer(s, g), env.Settings.GroupSession, 0)
	}
	g.successor = req.Member
	reply{from, req}.answer(wire.RebalanceInProgress, env)
}

// admit stores the group's next generation with a member, and begins that member's session. It reports whether it could.
func (s *shard) admit(g *group, member uint32, to reply, r *replica.Replica, env *replica.Env) bool {
	if !s.store(g.membership(g.generation+1, member), to, r, env) {
		return false
	}
	g.reads, g.successor = reads{known: true}, 0
	env.Out.Arm(sessionTimer(s, g), env.Settings.GroupSession, 0)
	return true
}

// restartSession gives a member a whole session from the answer to its join, as Kafka does. The member sends no heartbeat before that.
func (s *shard) restartSession(join *joined, env *replica.Env) {
	if g := s.find(join.Group); g.member == join.Member {
		env.Out.Arm(sessionTimer(s, g), env.Settings.GroupSession, 0)
	}
}

// membership is the record of the group's generation and member.
func (g *group) membership(generation int32, member uint32) []record.GroupRecord {
	return []record.GroupRecord{{Kind: record.GroupMetadata, Group: g.id, Generation: generation, Member: member}}
}

// admits tells whether a request of a member in a generation is of the present ones.
func (g *group) admits(member uint32, generation int32) wire.Code {
	switch {
	case member == 0 || member != g.member:
		return wire.UnknownMemberId
	case generation != g.generation:
		return wire.IllegalGeneration
	}
	return wire.OK
}

// Heartbeat keeps the member in its group.
func (c *Coordinator) Heartbeat(from id.Node, req *wire.HeartbeatRequest, env *replica.Env) {
	s, code := c.route(req.Group, env)
	if code == wire.OK {
		g := s.find(req.Group)
		if code = g.admits(req.Member, req.Generation); code == wire.OK {
			env.Out.Arm(sessionTimer(s, g), env.Settings.GroupSession, 0)
		}
	}
	reply{from, req}.answer(code, env)
}

// Leave takes the member out of its group, which is empty then, in the same generation. A successor that leaves only stops waiting.
func (c *Coordinator) Leave(from id.Node, req *wire.LeaveGroupRequest, r *replica.Replica, env *replica.Env) {
	to := reply{from, req}
	s, code := c.route(req.Group, env)
	if code != wire.OK {
		to.answer(code, env)
		return
	}
	g := s.find(req.Group)
	switch code = g.admits(req.Member, g.generation); {
	case g.successor != 0 && g.successor == req.Member:
		g.successor = 0
		to.answer(wire.OK, env)
	case code != wire.OK:
		to.answer(code, env)
	case s.store(g.membership(g.generation, 0), to, r, env):
		g.successor = 0
		env.Out.Cancel(sessionTimer(s, g))
	}
}

// Expired takes a member out of its group that has sent no heartbeat for session.timeout.ms.
func (c *Coordinator) Expired(client id.Node, r *replica.Replica, env *replica.Env) {
	s := c.shards.Find(r.ID())
	if s == nil || !s.Loaded {
		return
	}
	for i := range s.groups {
		g := &s.groups[i]
		if g.id.Client == client && g.member != 0 && !s.evict(g, r, env) {
			env.Out.Arm(sessionTimer(s, g), env.Settings.RetryBackoffMax, 0)
		}
	}
}

// evict removes the member, and reports whether that could be stored. A successor takes its place at once, so that the group is never
// empty in between and takes no foreign commit.
func (s *shard) evict(g *group, r *replica.Replica, env *replica.Env) bool {
	if g.successor != 0 {
		return s.admit(g, g.successor, noReply, r, env)
	}
	return s.store(g.membership(g.generation, 0), noReply, r, env)
}
