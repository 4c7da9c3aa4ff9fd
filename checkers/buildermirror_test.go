package checkers

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// intent is a request of an admin, up to the moment at which every broker has seen it.
func (b *builder) intent(c id.Cluster, want record.Desired) {
	b.ops++
	admin := [2]id.Node{aAdmin, bAdmin}[c]
	op := event.OpOf(uint8(admin), b.ops)
	action := wire.StartMirrorTopics
	if want == record.WantStopped {
		action = wire.StopMirrorTopics
	}
	b.on(admin, typed.AdminCalled{Topic: topicT, Mirror: mirrorM, Op: op, Cluster: c, Request: event.AdminRequest(action)})
	b.desired[c] = want
	b.on(logOf(c), typed.IntentChanged{Topic: topicT, Mirror: mirrorM, Desired: want})
	b.on(admin, typed.AdminReturned{Topic: topicT, Mirror: mirrorM, Op: op, Cluster: c})
	for _, n := range brokers(c) {
		b.on(n, typed.IntentSeen{Topic: topicT, Mirror: mirrorM, Desired: want})
		if n == b.leader[c] && b.state[c] == record.Stopped && want != record.WantStopped {
			b.on(n, typed.WritableChanged{Mirror: mirrorM, LeaderEpoch: b.epoch[c], Run: b.run[c]})
		}
	}
}

// store is a write of a state by the leader, from its call to its answer. The coordinator is the other broker.
func (b *builder) store(c id.Cluster, to record.State) {
	n := b.leader[c]
	coordinator := b.other(n)
	if to == record.Preparing {
		b.run[c]++
		b.agreed[c] = false
	}
	b.ops++
	b.version[c]++
	op := event.OpOf(uint8(n), b.ops)
	b.on(n, typed.StateWriteCalled{Mirror: mirrorM, Op: op, State: to, LeaderEpoch: b.epoch[c], Run: b.run[c]})
	stored := typed.StateStored{
		Mirror:      mirrorM,
		Writer:      n,
		Op:          op,
		Before:      b.state[c],
		State:       to,
		LeaderEpoch: b.epoch[c],
		StateEpoch:  b.version[c],
		Run:         b.run[c],
	}
	b.on(coordinator, stored)
	committed := stateCommitted(stored)
	// The builder keeps no log of __mirror_state, so each commit names a made-up partition of its own.
	committed.StoredIn = id.Partition{Topic: id.Topic(op >> 16), Index: uint16(op)}
	b.on(coordinator, committed)
	b.on(n, typed.StateWriteReturned{Mirror: mirrorM, Op: op, State: to, StateEpoch: b.version[c]})
	b.on(n, typed.StateEntered{Mirror: mirrorM, Before: b.state[c], State: to, LeaderEpoch: b.epoch[c], Run: b.run[c]})
	b.state[c] = to
}

// read is a read of the state by broker n.
func (b *builder) read(n id.Node) {
	c := clusterOf(n)
	b.ops++
	op := event.OpOf(uint8(n), b.ops)
	b.on(n, typed.StateReadCalled{Mirror: mirrorM, Op: op, LeaderEpoch: b.epoch[c]})
	b.on(n, typed.StateReadReturned{Mirror: mirrorM, Op: op, State: b.state[c], StateEpoch: b.version[c], Run: b.run[c]})
}

func (b *builder) position(c id.Cluster, epoch int32) {
	n := b.leader[c]
	stored := typed.PositionStored{
		Mirror:      mirrorM,
		Writer:      n,
		Epoch:       epoch,
		Offset:      b.end(n),
		LeaderEpoch: b.epoch[c],
		Run:         b.run[c],
	}
	b.on(b.other(n), stored)
	b.on(b.other(n), positionCommitted(stored))
}

// start brings the mirror on cluster c from a request to MIRRORING. The log is cut to end first, if end is below its own.
func (b *builder) start(c id.Cluster, found bool, end int64, cause event.TruncateCause) {
	b.intent(c, record.WantMirroring)
	n := b.leader[c]
	b.read(n)
	b.store(c, record.Preparing)
	b.on(n, typed.LookupReturned{Mirror: mirrorM, Source: b.leader[1-c], Found: found, Epoch: 0})
	if cause == event.AlignedToLME {
		b.cut(c, end, cause)
	} else {
		b.truncate(n, b.end(n), event.AlignedToLME) // it keeps all
	}
	b.on(n, typed.Aligned{Mirror: mirrorM, LeaderEpoch: b.epoch[c], LogEnd: b.end(n)})
	b.store(c, record.Mirroring)
	b.on(n, typed.MirrorFetchStarted{
		Mirror:      mirrorM,
		Source:      b.leader[1-c],
		FetchOffset: b.end(n),
		LeaderEpoch: b.epoch[c],
		SourceEpoch: b.epoch[1-c],
	})
	if cause != event.AlignedToLME && end < b.end(n) {
		b.fetch(c, true)
		b.cut(c, end, cause)
	}
}

// cut truncates the leader, and the follower follows.
func (b *builder) cut(c id.Cluster, end int64, cause event.TruncateCause) {
	n := b.leader[c]
	b.truncate(n, end, cause)
	b.truncate(b.other(n), end, event.Diverged)
	b.follow(n, b.other(n))
}

// fetch is one mirror fetch that brings nothing.
func (b *builder) fetch(c id.Cluster, diverging bool) {
	b.agreed[c] = b.agreed[c] || !diverging
	n, s := b.leader[c], b.leader[1-c]
	b.on(s, typed.FetchAnswered{
		To:               n,
		LeaderEpoch:      b.epoch[1-c],
		LastFetchedEpoch: b.lastEpoch(n),
		FetchOffset:      b.end(n),
		End:              b.end(s),
		Fetcher:          event.MirrorFetcher,
		Diverging:        diverging,
	})
	b.on(n, typed.MirrorFetched{
		Mirror:              mirrorM,
		Source:              s,
		FetchOffset:         b.end(n),
		SourceHighWatermark: b.hw[s],
		LeaderEpoch:         b.epoch[c],
		SourceEpoch:         b.epoch[1-c],
		Diverging:           diverging,
	})
}

// catchUp mirrors all that the source has.
func (b *builder) catchUp(c id.Cluster) {
	n, s := b.leader[c], b.leader[1-c]
	b.fetch(c, false)
	for _, x := range b.logs[s] {
		if x.Base >= b.end(n) && x.Last < b.hw[s] {
			b.append(n, x, event.FromMirror)
		}
	}
	b.replicate(c)
	b.fetch(c, false)
}

// stopMirror is the whole stop sequence in the newer order.
func (b *builder) stopMirror(c id.Cluster) { b.stopWith(c, func() {}) }

// stopWith is the stop sequence with what its step for transactions does.
func (b *builder) stopWith(c id.Cluster, transactions func()) {
	b.intent(c, record.WantStopped)
	b.store(c, record.Stopping)
	n := b.leader[c]
	step := func(k protocol.Step) {
		b.on(n, typed.StopStepDone{Mirror: mirrorM, Step: k, LeaderEpoch: b.epoch[c], LogEnd: b.end(n)})
	}
	b.on(n, typed.MirrorFetchStopped{Mirror: mirrorM, LeaderEpoch: b.epoch[c], LogEnd: b.end(n)})
	step(protocol.StepFetchers)
	if k := len(b.logs[n]); k > 0 && b.agreed[c] {
		b.position(c, b.logs[n][k-1].LeaderEpoch)
	}
	step(protocol.StepRecord)
	b.epoch[c] = max(b.epoch[c], b.lastEpoch(n))
	b.elect(c, n, event.EpochBump)
	step(protocol.StepBump)
	transactions()
	step(protocol.StepTransactions)
	b.append(n, record.NewReset(), event.FromStop)
	b.replicate(c)
	step(protocol.StepReset)
	b.store(c, record.Stopped)
	b.on(n, typed.WritableChanged{Mirror: mirrorM, LeaderEpoch: b.epoch[c], Writable: true, Run: b.run[c]})
	b.report(event.ReportStopped, brokers(c)...)
}
