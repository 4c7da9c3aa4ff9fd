package txn

import (
	"mirrorsim/model/internal/lifecycle"
	"mirrorsim/model/internal/reload"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
)

// checkReload asserts that a new coordinator would load s from its log.
func (s *shard) checkReload(r *replica.Replica, env *replica.Env) {
	if r, env = s.Scratch(r, env); r != nil {
		var c Coordinator
		c.Elected(r, env)
		c.Load(r, env)
		for i := range s.entries {
			e := c.shards[0].find(s.entries[i].client) // a request leaves an empty entry
			ongoing := e.stored.State == record.TransactionOngoing
			lifecycle.CheckTimer("a new transaction coordinator starts each timeout", ongoing, s.timer(TimerExpire, e.client), env)
		}
		reload.Same("a new transaction coordinator loads the same state", s, c.shards[0], "Shard.goal",
			"entry.markers", "entry.dropped", "entry.seen", // it sends all markers again, with its own metadata offset
			"entry.began",              // only a load reads it
			"entry.next", "entry.last") // neither is part of the stored record
	}
}
