package mirror

import (
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// stateRead is the activity that reads the stored state: on a new leader, after the coordinator moved, and after a rejected write.
type stateRead struct {
	invalidate bool // the cached state is wrong, so nothing may act on it meanwhile
}

func (r *stateRead) run(l leader) {
	if r.invalidate {
		l.stopFetcher()
		l.known = false
	}
	l.entered = false
	l.dropQueued()
	n := l.request(l.coordinator())
	l.Out.Report(typed.StateReadCalled{Partition: l.id, Mirror: l.mirror, Op: l.op(n), LeaderEpoch: l.epoch()}.Pack())
	// A barrier waits for the uncommitted write that caused the rejection. Until then the next write would be rejected too.
	l.send(l.coordinator(), &wire.ReadMirrorStatesRequest{Mirror: l.mirror, Partition: l.id, Life: l.Image.Life(l.mirror, l.id.Topic),
		Barrier: r.invalidate && l.Config.ReadRule() == protocol.ReadAfterBarrier, Correlation: n})
}

// Read handles the coordinator's response to a read.
func (m *Manager) Read(res *wire.ReadMirrorStatesResponse, env *replica.Env) {
	if m.gathered(res, env) || m.respondHosted(id.None, res.Partition, res.Correlation, res, env) {
		return
	}
	_, l, ok := awaiting[*stateRead](m, res.Partition, res.Correlation, env)
	if !ok {
		return
	}
	returned := typed.StateReadReturned{Partition: l.id, Mirror: l.mirror, Op: l.op(res.Correlation), Code: res.Code}
	if res.Code == wire.OK {
		returned.State = res.State.State
		returned.StateEpoch = res.State.StateEpoch
		returned.Run = res.State.Run
	}
	l.Out.Report(returned.Pack())
	if res.Code != wire.OK {
		l.wait.backOff(l)
		return
	}
	l.wait.done(l)
	l.setActivity(nil)
	l.load(res)
	l.last = *res
	if l.state != record.Stopped {
		l.setWritable(false)
	}
	if l.state != record.Mirroring && l.state != record.Stopping {
		l.stopFetcher()
	}
	l.reconcile()
}

// load replaces the cached state with the coordinator's.
func (l leader) load(res *wire.ReadMirrorStatesResponse) {
	s, cached := &res.State, l.run
	l.state, l.known = s.State, true
	ownWrite := s.LeaderEpoch == l.epoch()
	// Under compare-and-set, storing the state again also fences this leader's own writes that are still in flight.
	l.store.epoch, l.store.fenced = s.StateEpoch, ownWrite && l.Config.WriteFence() != protocol.FenceCompareAndSet
	l.failure = failure{from: s.Previous, reason: s.Reason, count: max(s.Attempts, 0), recovery: s.Recovery}
	l.run = mirrorRun{number: s.Run, verified: s.Agreed, aligned: s.Agreed, lme: kip1279.NoLME()}
	l.run.sourceCreatedAt, l.run.sourceEpoch = s.SourceCreatedAt, s.SourceEpoch
	l.run.intact = s.LogIntact || cached.intact && ownWrite
	if res.HasPosition && res.Position.Run == s.Run {
		l.run.lme, l.run.hasLME = kip1279.LME{Epoch: res.Position.Epoch, Offset: res.Position.Offset}, true
	}
	if l.store.alignedEnd = s.Aligned; s.State == record.Unknown {
		l.store.alignedEnd = record.NoPosition
	} else if cached.number >= s.Run { // what this leader did to its own log holds, even if the write that said so was lost
		l.run.aligned = l.run.aligned || cached.aligned
		l.run.verified = l.run.aligned || cached.verified
	}
}

func (l leader) coordinator() id.Node { return coordinatorOf(l.mirror, l.id, l.Env) }

// coordinatorOf returns the coordinator of p according to this broker's metadata, or id.None.
func coordinatorOf(x id.Mirror, p id.Partition, env *replica.Env) id.Node {
	if at, ok := env.Image.CoordinatorOf(x, p); ok {
		if reg := env.Image.Partition(at); reg != nil {
			return reg.Leader
		}
	}
	return id.None
}
