package mirror

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/point"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// stateStore is the leader's side of the partition's entry in __mirror_state.
type stateStore struct {
	epoch  int32                // the state epoch last read or written, for the coordinator's compare-and-set
	fenced bool                 // storing the state that was read again would fence no further write
	queue  []record.MirrorState // states entered but not yet stored, under persist-order=act-first
	wait   wait                 // for the write of queue[0]

	alignedEnd int64 // no rule reads it; it is stored so that files from earlier releases replay with the same hash
}

// transition is the activity that stores a state and then enters it. The fetcher keeps running meanwhile.
type transition struct {
	to     record.State
	stored bool
	resume activity // if set, it continues afterwards and the state is not entered
}

func (l leader) transitionTo(to record.State) { l.startTransition(&transition{to: to}) }

func (l leader) startTransition(t *transition) {
	if l.state == record.Unknown || l.state == record.Stopped {
		l.run.intact = l.Config.KeepsLocalTransactions()
	}
	if t.to == record.Preparing && t.resume == nil {
		l.offsets.firstRun = l.offsets.firstRun || l.run.number == 0
		sameLog := l.state == record.Preparing || l.state == record.Failed
		l.run = mirrorRun{number: l.run.number + 1, intact: l.run.intact, verified: l.run.verified && sameLog, lme: kip1279.NoLME(),
			sourceEpoch: l.run.sourceEpoch}
	}
	if resetsFailures(l.Config, l.state, t.to) {
		l.failure.reset()
	}
	l.checkRecord(transition{to: t.to})
	if l.Config.PersistsFirst() {
		l.setActivity(t)
		l.yield(point.StateChosen)
		return
	}
	l.wait.done(l)
	l.store.queue = append(l.store.queue, t.record(l))
	if len(l.store.queue) == 1 {
		l.writeQueued()
	}
	t.apply(l)
}

func (t *transition) run(l leader) {
	if t.stored {
		t.apply(l)
	} else {
		l.writeState(t.record(l), l.request(l.coordinator()))
	}
}

func (t *transition) written(l leader, res *wire.WriteMirrorStatesResponse) {
	if !l.stateWritten(t.to, res) {
		l.writeFailed(res.Code)
		return
	}
	l.wait.done(l)
	t.stored = true
	l.yield(point.StateStored)
}

// apply makes the new state current.
func (t *transition) apply(l leader) {
	from := l.state
	l.setActivity(nil)
	l.state, l.failure.retryDue = t.to, false
	if t.to != from {
		l.source.timeouts, l.source.noTopic, l.source.missedSyncs = 0, 0, 0
		if t.to == record.Failed {
			l.failure.from = from
		}
		if from == record.Preparing {
			l.stopFetcher() // it was only verifying the log
		}
	}
	if t.resume != nil {
		l.start(t.resume.clone()) // forks share t.resume
		return
	}
	l.enter(from)
	l.reconcile() // the desired state may have changed during the write
}

// storing reports whether a state write is in flight or about to be sent.
func (p *partition) storing() bool {
	t, ok := p.activity.(*transition)
	return ok && !t.stored && p.wait.on != onBackOff
}

// leaving reports whether a different state has been chosen but not yet stored.
func (p *partition) leaving() bool {
	t, ok := p.activity.(*transition)
	return ok && !t.stored && t.to != p.state
}

// newRecord returns a record with the fields that state and LME records share.
func (l leader) newRecord() record.MirrorState {
	return record.MirrorState{
		Mirror: l.mirror, Partition: l.id, Life: l.Image.Life(l.mirror, l.id.Topic), LeaderEpoch: l.epoch(), StateEpoch: l.store.epoch,
		Run: l.run.number, Agreed: l.run.aligned, SourceCreatedAt: l.run.sourceCreatedAt, Aligned: l.store.alignedEnd,
		SourceEpoch: l.run.sourceEpoch,
	}
}

func (t *transition) record(l leader) record.MirrorState {
	r := l.newRecord()
	r.Kind, r.State, r.Attempts, r.Recovery = record.MirrorPartitionState, t.to, l.failure.count, l.failure.recovery
	_, truncatesNext := t.resume.(*alignment)
	r.LogIntact = l.run.intact && !truncatesNext
	if t.to == record.Failed {
		r.Reason = l.failure.reason
		if !r.Reason.Retryable() {
			r.Attempts = record.NotRetryable
		}
	}
	return r
}

func (l leader) writeState(r record.MirrorState, correlation uint32) {
	r.LeaderEpoch, r.StateEpoch = l.epoch(), l.store.epoch // a queued record has older ones
	l.Out.Report(typed.StateWriteCalled{
		Partition:   l.id,
		Mirror:      l.mirror,
		Op:          l.op(correlation),
		State:       r.State,
		LeaderEpoch: r.LeaderEpoch,
		Run:         r.Run,
	}.Pack())
	l.send(l.coordinator(), &wire.WriteMirrorStatesRequest{Record: r, Correlation: correlation})
}

// Wrote handles the coordinator's response to a write of a state or an LME.
func (m *Manager) Wrote(res *wire.WriteMirrorStatesResponse, env *replica.Env) {
	if m.respondHosted(id.None, res.Partition, res.Correlation, res, env) {
		return
	}
	if t, l, ok := awaiting[*transition](m, res.Partition, res.Correlation, env); ok {
		t.written(l, res)
	} else if s, l, ok := awaiting[*stop](m, res.Partition, res.Correlation, env); ok {
		s.lmeWritten(l, res)
	} else if l, ok := m.leader(res.Partition, env); ok && l.store.wait.awaits(res.Correlation) {
		l.queuedWritten(res)
	} else {
		m.strayResponse(id.None, res.Partition, res.Correlation, res.Code, res, env)
	}
}

// stateWritten notes the response to a state write and reports whether the write succeeded.
func (l leader) stateWritten(state record.State, res *wire.WriteMirrorStatesResponse) bool {
	l.Out.Report(typed.StateWriteReturned{
		Partition:  l.id,
		Mirror:     l.mirror,
		Op:         l.op(res.Correlation),
		State:      state,
		StateEpoch: res.Stored.StateEpoch,
		Code:       res.Code,
	}.Pack())
	if res.Code == wire.OK {
		l.store.epoch = res.Stored.StateEpoch
		l.last.State = res.Stored
	}
	return res.Code == wire.OK
}

// writeFailed retries the activity's write. A rejected write means that the cached state is stale, so the leader starts over.
func (l leader) writeFailed(code wire.Code) {
	if rejected(code) {
		l.setActivity(&stateRead{invalidate: true})
		if l.Config.WriteFence() == protocol.FenceCompareAndSet {
			l.stopFetcher() // or it could keep replacing the read with transitions that are rejected too
		}
	}
	l.wait.backOff(l)
}

func rejected(code wire.Code) bool { return !code.Retriable() || code == wire.FencedLeaderEpoch }

func (l leader) writeQueued() {
	if len(l.store.queue) > 0 {
		l.writeState(l.store.queue[0], l.store.wait.request(l, l.coordinator(), l.Settings.FetchTimeout))
	}
}

func (l leader) queuedWritten(res *wire.WriteMirrorStatesResponse) {
	switch {
	case l.stateWritten(l.store.queue[0].State, res):
		l.store.queue = slices.Delete(l.store.queue, 0, 1)
		l.store.wait.done(l)
		l.writeQueued()
	case rejected(res.Code):
		l.dropQueued()
		l.writeFailed(res.Code)
	default:
		l.store.wait.sleep(l, l.Settings.RetryBackoff)
	}
}

func (l leader) dropQueued() {
	if len(l.store.queue) > 0 {
		l.store.queue = nil
		l.store.wait.done(l)
	}
}
