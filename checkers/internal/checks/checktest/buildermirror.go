package checktest

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// Intent is a request of an admin, up to the moment at which every broker has seen it.
func (b *Builder) Intent(c id.Cluster, want record.Desired) {
	b.Ops++
	admin := [2]id.Node{AAdmin, BAdmin}[c]
	op := event.OpOf(uint8(admin), b.Ops)
	action := wire.StartMirrorTopics
	if want == record.WantStopped {
		action = wire.StopMirrorTopics
	}
	b.On(admin, typed.AdminCalled{Topic: TopicT, Mirror: MirrorM, Op: op, Cluster: c, Request: event.AdminRequest(action)})
	b.desired[c] = want
	b.On(LogOf(c), typed.IntentChanged{Topic: TopicT, Mirror: MirrorM, Desired: want})
	b.On(admin, typed.AdminReturned{Topic: TopicT, Mirror: MirrorM, Op: op, Cluster: c})
	for _, n := range Brokers(c) {
		b.On(n, typed.IntentSeen{Topic: TopicT, Mirror: MirrorM, Desired: want})
		if n == b.Leader[c] && b.State[c] == record.Stopped && want != record.WantStopped {
			b.On(n, typed.WritableChanged{Mirror: MirrorM, LeaderEpoch: b.Epoch[c], Run: b.Run[c]})
		}
	}
}

// Store is a write of a state by the leader, from its call to its answer. The coordinator is the other broker.
func (b *Builder) Store(c id.Cluster, to record.State) {
	n := b.Leader[c]
	coordinator := b.Other(n)
	if to == record.Preparing {
		b.Run[c]++
		b.agreed[c] = false
	}
	b.Ops++
	b.Version[c]++
	op := event.OpOf(uint8(n), b.Ops)
	b.On(n, typed.StateWriteCalled{Mirror: MirrorM, Op: op, State: to, LeaderEpoch: b.Epoch[c], Run: b.Run[c]})
	stored := typed.StateStored{
		Mirror:      MirrorM,
		Writer:      n,
		Op:          op,
		Before:      b.State[c],
		State:       to,
		LeaderEpoch: b.Epoch[c],
		StateEpoch:  b.Version[c],
		Run:         b.Run[c],
	}
	b.On(coordinator, stored)
	committed := StateCommitted(stored)
	// The builder keeps no log of __mirror_state, so each commit names a made-up partition of its own.
	committed.StoredIn = id.Partition{Topic: id.Topic(op >> 16), Index: uint16(op)}
	b.On(coordinator, committed)
	b.On(n, typed.StateWriteReturned{Mirror: MirrorM, Op: op, State: to, StateEpoch: b.Version[c]})
	b.On(n, typed.StateEntered{Mirror: MirrorM, Before: b.State[c], State: to, LeaderEpoch: b.Epoch[c], Run: b.Run[c]})
	b.State[c] = to
}

// Read is a read of the state by broker n.
func (b *Builder) Read(n id.Node) {
	c := clusterOf(n)
	b.Ops++
	op := event.OpOf(uint8(n), b.Ops)
	b.On(n, typed.StateReadCalled{Mirror: MirrorM, Op: op, LeaderEpoch: b.Epoch[c]})
	b.On(n, typed.StateReadReturned{Mirror: MirrorM, Op: op, State: b.State[c], StateEpoch: b.Version[c], Run: b.Run[c]})
}

// Position stores an LME for cluster c, at its leader's log end offset.
func (b *Builder) Position(c id.Cluster, epoch int32) {
	n := b.Leader[c]
	stored := typed.PositionStored{
		Mirror:      MirrorM,
		Writer:      n,
		Epoch:       epoch,
		Offset:      b.End(n),
		LeaderEpoch: b.Epoch[c],
		Run:         b.Run[c],
	}
	b.On(b.Other(n), stored)
	b.On(b.Other(n), PositionCommitted(stored))
}

// Start brings the mirror on cluster c from a request to MIRRORING. The log is cut to end first, if end is below its own.
func (b *Builder) Start(c id.Cluster, found bool, end int64, cause event.TruncateCause) {
	b.Intent(c, record.WantMirroring)
	n := b.Leader[c]
	b.Read(n)
	b.Store(c, record.Preparing)
	b.On(n, typed.LookupReturned{Mirror: MirrorM, Source: b.Leader[1-c], Found: found, Epoch: 0})
	if cause == event.AlignedToLME {
		b.Cut(c, end, cause)
	} else {
		b.Truncate(n, b.End(n), event.AlignedToLME) // it keeps all
	}
	b.On(n, typed.Aligned{Mirror: MirrorM, LeaderEpoch: b.Epoch[c], LogEnd: b.End(n)})
	b.Store(c, record.Mirroring)
	b.On(n, typed.MirrorFetchStarted{
		Mirror:      MirrorM,
		Source:      b.Leader[1-c],
		FetchOffset: b.End(n),
		LeaderEpoch: b.Epoch[c],
		SourceEpoch: b.Epoch[1-c],
	})
	if cause != event.AlignedToLME && end < b.End(n) {
		b.Fetch(c, true)
		b.Cut(c, end, cause)
	}
}

// Cut truncates the leader, and the follower follows.
func (b *Builder) Cut(c id.Cluster, end int64, cause event.TruncateCause) {
	n := b.Leader[c]
	b.Truncate(n, end, cause)
	b.Truncate(b.Other(n), end, event.Diverged)
	b.Follow(n, b.Other(n))
}

// Fetch is one mirror fetch that brings nothing.
func (b *Builder) Fetch(c id.Cluster, diverging bool) {
	b.agreed[c] = b.agreed[c] || !diverging
	n, s := b.Leader[c], b.Leader[1-c]
	b.On(s, typed.FetchAnswered{
		To:               n,
		LeaderEpoch:      b.Epoch[1-c],
		LastFetchedEpoch: b.lastEpoch(n),
		FetchOffset:      b.End(n),
		End:              b.End(s),
		Fetcher:          event.MirrorFetcher,
		Diverging:        diverging,
	})
	b.On(n, typed.MirrorFetched{
		Mirror:              MirrorM,
		Source:              s,
		FetchOffset:         b.End(n),
		SourceHighWatermark: b.Hw[s],
		LeaderEpoch:         b.Epoch[c],
		SourceEpoch:         b.Epoch[1-c],
		Diverging:           diverging,
	})
}

// CatchUp mirrors all that the source has.
func (b *Builder) CatchUp(c id.Cluster) {
	n, s := b.Leader[c], b.Leader[1-c]
	b.Fetch(c, false)
	for _, x := range b.Logs[s] {
		if x.Base >= b.End(n) && x.Last < b.Hw[s] {
			b.Append(n, x, event.FromMirror)
		}
	}
	b.Replicate(c)
	b.Fetch(c, false)
}

// StopMirror is the whole stop sequence in the newer order.
func (b *Builder) StopMirror(c id.Cluster) { b.StopWith(c, func() {}) }

// StopWith is the stop sequence with what its step for transactions does.
func (b *Builder) StopWith(c id.Cluster, transactions func()) {
	b.Intent(c, record.WantStopped)
	b.Store(c, record.Stopping)
	n := b.Leader[c]
	step := func(k protocol.Step) {
		b.On(n, typed.StopStepDone{Mirror: MirrorM, Step: k, LeaderEpoch: b.Epoch[c], LogEnd: b.End(n)})
	}
	b.On(n, typed.MirrorFetchStopped{Mirror: MirrorM, LeaderEpoch: b.Epoch[c], LogEnd: b.End(n)})
	step(protocol.StepFetchers)
	if k := len(b.Logs[n]); k > 0 && b.agreed[c] {
		b.Position(c, b.Logs[n][k-1].LeaderEpoch)
	}
	step(protocol.StepRecord)
	b.Epoch[c] = max(b.Epoch[c], b.lastEpoch(n))
	b.Elect(c, n, event.EpochBump)
	step(protocol.StepBump)
	transactions()
	step(protocol.StepTransactions)
	b.Append(n, record.NewReset(), event.FromStop)
	b.Replicate(c)
	step(protocol.StepReset)
	b.Store(c, record.Stopped)
	b.On(n, typed.WritableChanged{Mirror: MirrorM, LeaderEpoch: b.Epoch[c], Writable: true, Run: b.Run[c]})
	b.Report(event.ReportStopped, Brokers(c)...)
}
