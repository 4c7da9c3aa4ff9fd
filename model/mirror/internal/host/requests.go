package host

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/internal/plain"
	"mirrorsim/model/leader"
	"mirrorsim/model/mirror/internal/metasync"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// attempt tries a request once. A request that the revision's brokers do not support succeeds at once, with no effect.
func (p partition) attempt(c *call) {
	timeout := p.Settings.FetchTimeout
	switch c.Kind {
	case leader.ReadState:
		p.readState(c)
	case leader.WriteState, leader.WriteLME:
		p.write(c)
	case leader.LookUpOwn:
		p.lookUpOwn(c)
	case leader.LookUp:
		c.pending = metasync.PendingLookup{}
		to := p.nextSourceBroker()
		p.send(to, &wire.LastMirroredPositionRequest{Asker: p.Cluster, Mirror: p.mirror, Partition: p.id, Correlation: p.expect(c, to, timeout)})
	case leader.FindSource:
		to := p.nextSourceBroker()
		p.send(to, &wire.MetadataRequest{Partition: p.id, Confirm: p.Config.ConfirmsMissing(), Correlation: p.expect(c, to, timeout)})
	case leader.Fetch:
		p.fetch(c)
	case leader.Refill:
		p.refill(c, p.fetched)
	case leader.AppendMarkers:
		p.appendMarkers(c)
	case leader.Bump:
		p.send(p.Controller, p.replica.BumpRequest(c.Epoch, p.expect(c, p.Controller, timeout), p.Env.Env))
	case leader.LowerOffsets:
		p.lowerOffsets(c)
	case leader.Sleep:
		delay := id.Duration(c.Millis) * id.Millisecond
		c.inFlight = true
		p.Out.Arm(p.timerOf(c), delay, delay/5)
	default: // Await. The timer polls, because the broker does not report every change of a condition
		if !p.replication().Meets(c.Until) {
			p.backOff(c)
		}
	}
}

func (p partition) readState(c *call) {
	n := p.expect(c, p.coordinator(), p.Settings.FetchTimeout)
	p.Out.Report(typed.StateReadCalled{Partition: p.id, Mirror: p.mirror, Op: p.op(n), LeaderEpoch: p.replica.LeaderEpoch()}.Pack())
	p.send(p.coordinator(), &wire.ReadMirrorStatesRequest{Mirror: p.mirror, Partition: p.id, Life: p.Image.Life(p.mirror, p.id.Topic),
		Barrier: c.Barrier && p.Config.ReadRule() == protocol.ReadAfterBarrier, Correlation: n})
}

func (p partition) write(c *call) {
	n := p.expect(c, p.coordinator(), p.Settings.FetchTimeout)
	var r record.MirrorState
	if c.Kind == leader.WriteState {
		r = p.stateRecord(c.Record)
		p.Out.Report(typed.StateWriteCalled{
			Partition:   p.id,
			Mirror:      p.mirror,
			Op:          p.op(n),
			State:       r.State,
			LeaderEpoch: r.LeaderEpoch,
			Run:         r.Run,
		}.Pack())
	} else {
		r = p.lmeRecord(c.Record, *c.LME)
		p.Out.Report(typed.PositionWriteCalled{
			Partition:   p.id,
			Mirror:      p.mirror,
			Op:          p.op(n),
			Epoch:       r.Epoch,
			Offset:      r.Offset,
			LeaderEpoch: r.LeaderEpoch,
			Run:         r.Run,
		}.Pack())
	}
	p.send(p.coordinator(), &wire.WriteMirrorStatesRequest{Record: r, KeepFirst: c.KeepFirst, Correlation: n})
}

func (p partition) coordinator() id.Node {
	if at, ok := p.Image.CoordinatorOf(p.mirror, p.id); ok {
		return p.leaderOf(at)
	}
	return id.None
}

func (p partition) leaderOf(x id.Partition) id.Node {
	if reg := p.Image.Partition(x); reg != nil {
		return reg.Leader
	}
	return id.None
}

func (p partition) lookUpOwn(c *call) {
	if p.Config.LookupOver() != protocol.LookupOwnToo {
		p.answer(leader.Input{Kind: c.Kind})
		return
	}
	n := p.expect(c, p.Self, p.Settings.FetchTimeout)
	if m := p.Image.Mirror(p.mirror); m != nil {
		p.send(p.Self, &wire.LastMirroredPositionRequest{Asker: m.Source, Mirror: p.mirror, Partition: p.id, Own: true, Correlation: n})
	}
}

func (p partition) appendMarkers(c *call) {
	if p.replica.Refusal(p.Env.Env) != wire.OK { // the ISR is too small or the disk is full
		p.backOff(c)
		return
	}
	for _, m := range c.Markers {
		p.replica.AppendOwn(plain.Marker(m), event.FromStop, p.Env.Env)
		p.markerAppended(m.Type)
	}
	p.answer(leader.Input{Kind: c.Kind})
}

// lowerOffsets asks each group coordinator that has not yet succeeded. All attempts share one correlation id and one token.
func (p partition) lowerOffsets(c *call) {
	enabled, all := p.Config.LowersOffsets()
	groups := p.Image.GroupTopic
	if !enabled || groups == nil || !c.Lower && !p.Config.FencesOffsets() {
		p.answer(leader.Input{Kind: c.Kind})
		return
	}
	if !c.inFlight {
		c.inFlight, c.correlation = true, p.NextCorrelation()
		if p.Config.FencesOffsets() {
			c.token = p.RaiseFence(p.replica)
		}
	}
	p.Out.Arm(p.timerOf(c), p.Settings.RetryBackoffMax, 0)
	log, topic := p.replica.Log, p.Image.Topic(p.id.Topic)
	if topic == nil {
		return
	}
	end, lastEpoch := log.End(), int32(record.NoPosition)
	if c.Lower {
		end = StableEnd(log)
	}
	if log.Start() < end {
		lastEpoch = log.EpochAt(end - 1)
	}
	for i := range uint16(groups.Partitions) {
		if at := (id.Partition{Topic: groups.Topic, Index: i}); c.acked&(1<<i) == 0 {
			p.send(p.leaderOf(at), &wire.LowerOffsetsRequest{Groups: at, Mirror: p.mirror, Partition: p.id, Offset: end,
				Epoch: lastEpoch, All: all && c.Lower, Correlation: c.correlation, Token: c.token, CreatedAt: topic.CreatedAt})
		}
	}
}
