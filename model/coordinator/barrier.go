package coordinator

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// ReadAfterBarrier is Read, delayed until a batch without records has been committed to state, the local replica of __mirror_state.
// A deposed coordinator cannot commit one, so the response reflects every write acknowledged before the request.
func (c *Coordinator) ReadAfterBarrier(from id.Node, req *wire.ReadMirrorStatesRequest, state *replica.Replica, env *replica.Env) {
	w := write{read: req, to: from}
	s, code := c.route(req.Mirror, req.Partition, req.Life, env)
	switch {
	case code != wire.OK:
		c.Read(from, req, env)
	case state.Refusal(env) != wire.OK:
		answer(w, wire.CoordinatorNotAvailable, env)
	default:
		barrier := record.NewStates(make([]record.MirrorState, 1)).Compact(func(int) bool { return false })
		w.end = state.AppendOwn(barrier, event.FromInternal, env).Last + 1
		s.pending = append(s.pending, w)
	}
}
