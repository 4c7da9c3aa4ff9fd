package runner

import (
	"math"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// desiredIn returns the desired state under which a partition is in state s.
func desiredIn(s record.State) record.Desired {
	switch s {
	case record.Pausing, record.Paused:
		return record.WantPaused
	case record.Stopping, record.Stopped:
		return record.WantStopped
	}
	return record.WantMirroring
}

var actionFor = [...]wire.MirrorAction{record.WantMirroring: wire.StartMirrorTopics, record.WantPaused: wire.PauseMirrorTopics,
	record.WantStopped: wire.StopMirrorTopics}

// desire puts a topic into a mirror, unless an earlier statement has.
func (p *preload) desire(c id.Cluster, m id.Mirror, t id.Topic, desired record.Desired) {
	if p.images[c].Topic(t).Desired != record.WantNone {
		return
	}
	n := p.admin[c]
	for _, d := range slices.Compact([]record.Desired{record.WantMirroring, desired}) {
		e := event.Event{Kind: event.AdminCalled, Node: n, Peer: id.None, Partition: id.Partition{Topic: t}, Mirror: m, From: uint8(c),
			To: uint8(actionFor[d]), Op: p.nextOp(n)}
		p.past = append(p.past, e)
		p.appendMetadata(c, &record.MirrorTopicRecord{Topic: t, Mirror: m, Desired: d})
		e.Kind, e.To = event.AdminReturned, uint8(wire.OK)
		p.past = append(p.past, e)
	}
}

// nextOp returns an operation number above those that node n uses in the run.
func (p *preload) nextOp(n id.Node) uint32 { return event.OpOf(uint8(n), 1<<23|uint32(len(p.past))) }

// pathTo returns the shortest legal sequence of stored states that ends in s.
func pathTo(s record.State) []record.State {
	before := record.Mirroring
	switch s {
	case record.Unknown:
		return nil
	case record.Preparing:
		before = record.Unknown
	case record.Mirroring:
		before = record.Preparing
	case record.Paused:
		before = record.Pausing
	case record.Stopped:
		before = record.Stopping
	}
	return append(pathTo(before), s)
}

// stopOf returns the initial state of tp if that is STOPPED, and otherwise one whose failover offset is beyond any log.
func (p *preload) stopOf(tp format.TP) format.InitialState {
	for _, x := range p.Scenario.Initial.States {
		if x.TP == tp && x.State == record.Stopped {
			return x
		}
	}
	return format.InitialState{Failover: math.MaxInt64}
}

// writeStates stores the states that lead to an initial state in __mirror_state.
func (p *preload) writeStates(x *format.InitialState) {
	m, c := p.mirrorOf(x.Mirror)
	_, part := p.partition(x.TP)
	reg := p.images[c].Partition(part)
	leader := firstInSync(reg)
	log := p.log(leader, part, 0)
	e := p.out.Emit(event.BecameLeader, part)
	e.LeaderEpoch, e.Offset, e.End = reg.LeaderEpoch, log.End(), log.HighWatermark()
	p.flush(leader)
	r := record.MirrorState{Kind: record.MirrorPartitionState, Mirror: m, Partition: part, Run: 1, Life: p.images[c].Life(m, part.Topic),
		LeaderEpoch: reg.LeaderEpoch, Aligned: record.NoPosition}
	for _, s := range pathTo(x.State) {
		r.Previous, r.State, r.StateEpoch, r.Agreed = r.State, s, r.StateEpoch+1, s != record.Preparing
		switch s {
		case record.Mirroring:
			e := p.out.Emit(event.Aligned, part)
			e.Mirror, e.LeaderEpoch, e.Offset, e.Cause = m, reg.LeaderEpoch, log.End(), 1
			p.flush(leader)
		case record.Failed:
			if r.Reason, r.Attempts = x.Reason, 1; x.Exhausted {
				r.Attempts = int16(min(p.Settings.FailureAttempts+1, math.MaxInt16))
			}
		case record.Stopped:
			p.writeStop(x, r, leader)
		}
		p.store(c, r, leader)
	}
}

// writeStop records the last mirrored epoch and offset, as far as the revision stores them.
func (p *preload) writeStop(x *format.InitialState, state record.MirrorState, leader id.Node) {
	e := p.out.Emit(event.StopStepDone, state.Partition)
	e.Mirror, e.LeaderEpoch, e.Offset, e.BatchEpoch = state.Mirror, state.LeaderEpoch, x.Failover, x.Epoch
	p.flush(leader)
	r := record.MirrorState{Kind: record.LastMirroredEpochs, Mirror: state.Mirror, Partition: state.Partition, Run: state.Run,
		Life: state.Life, LeaderEpoch: state.LeaderEpoch, Epoch: record.NoPosition, Offset: record.NoPosition}
	byEpoch, byOffset := p.config.MarkerParts()
	if byEpoch {
		r.Epoch = x.Epoch
	}
	if byOffset && x.Epoch >= 0 {
		r.Offset = x.Failover
	}
	if recordsEmpty, _ := p.config.KeepsFirstPosition(); (byEpoch || byOffset) && (x.Epoch >= 0 || recordsEmpty) {
		p.store(p.Cluster[leader], r, leader)
	}
}

// store commits a record of __mirror_state, with the events that its writer and its coordinator would emit.
func (p *preload) store(c id.Cluster, r record.MirrorState, writer id.Node) {
	at, _ := p.images[c].CoordinatorOf(r.Mirror, r.Partition)
	base := event.Event{Node: writer, Peer: id.None, Partition: r.Partition, Mirror: r.Mirror, LeaderEpoch: r.LeaderEpoch, Op: p.nextOp(writer)}
	called, stored, committed, returned := base, base, base, base
	if r.Kind == record.LastMirroredEpochs {
		called.Kind, called.BatchEpoch, called.Offset, called.End = event.PositionWriteCalled, r.Epoch, r.Offset, int64(r.Run)
		stored.Kind, stored.BatchEpoch, stored.Offset, stored.Sequence = event.PositionStored, r.Epoch, r.Offset, r.Run
		committed.Kind, committed.BatchEpoch, committed.Offset, committed.Sequence = event.PositionCommitted, r.Epoch, r.Offset, r.Run
		returned.Kind = event.PositionWriteReturned
	} else {
		state, run := uint8(r.State), int64(r.Run)
		called.Kind, called.To, called.Offset = event.StateWriteCalled, state, run
		stored.Kind, stored.To, stored.Sequence, stored.Offset = event.StateStored, state, r.StateEpoch, run
		stored.From, stored.Cause, stored.Digest = uint8(r.Previous), uint8(r.Reason), uint64(r.Attempts)
		committed.Kind, committed.To, committed.Sequence, committed.Offset = event.StateCommitted, state, r.StateEpoch, run
		returned.Kind, returned.To, returned.Sequence = event.StateWriteReturned, state, r.StateEpoch
	}
	p.past = append(p.past, called)
	stored.Node, stored.End = p.appendInternal(c, at, record.NewStates([]record.MirrorState{r}))
	stored.Peer, committed.Node, committed.Op, returned.LeaderEpoch = writer, stored.Node, at.Word(), 0
	p.past = append(p.past, stored, committed, returned)
}
