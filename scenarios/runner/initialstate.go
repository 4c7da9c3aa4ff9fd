package runner

import (
	"math"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/protocol"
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
		op := p.nextOp(n)
		p.addPast(n, typed.AdminCalled{
			Op:      op,
			Cluster: c,
			Request: event.AdminRequest(actionFor[d]),
			Topic:   t,
			Mirror:  m,
			Client:  id.None,
		}.Pack())
		r := &record.MirrorTopicRecord{Topic: t, Mirror: m, Desired: d}
		if rules := p.config.MirrorNameRules(); rules.InConfig {
			r.MirrorName = new(rules.Format(p.Names.Mirror(m), kip1279.Desired(d.String())))
		}
		p.appendMetadata(c, r)
		p.addPast(n, typed.AdminReturned{Op: op, Cluster: c, Topic: t, Mirror: m, Code: wire.OK}.Pack())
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
	p.out.Report(typed.BecameLeader{
		Partition:     part,
		LeaderEpoch:   reg.LeaderEpoch,
		LogEnd:        log.End(),
		HighWatermark: log.HighWatermark(),
	}.Pack())
	p.flush(leader)
	r := record.MirrorState{Kind: record.MirrorPartitionState, Mirror: m, Partition: part, Run: 1, Life: p.images[c].Life(m, part.Topic),
		LeaderEpoch: reg.LeaderEpoch, Aligned: record.NoPosition}
	for _, s := range pathTo(x.State) {
		r.Previous, r.State, r.StateEpoch, r.Agreed = r.State, s, r.StateEpoch+1, s != record.Preparing
		switch s {
		case record.Mirroring:
			p.out.Report(typed.Aligned{Partition: part, Mirror: m, LeaderEpoch: reg.LeaderEpoch, LogEnd: log.End(), Initial: true}.Pack())
			p.flush(leader)
		case record.Failed:
			if r.Reason, r.Attempts = x.Reason, 1; x.Exhausted {
				r.Attempts = int16(min(p.Settings.FailureAttempts+1, math.MaxInt16))
			}
		case record.Stopped:
			p.writeStop(x, r, leader)
		}
		p.storeState(c, r, leader)
	}
}

// writeStop records the last mirrored epoch and offset, as far as the revision stores them.
func (p *preload) writeStop(x *format.InitialState, state record.MirrorState, leader id.Node) {
	p.out.Report(typed.StopStepDone{
		Partition:      state.Partition,
		Mirror:         state.Mirror,
		Step:           protocol.StepFetchers,
		LeaderEpoch:    state.LeaderEpoch,
		LogEnd:         x.Failover,
		LastBatchEpoch: x.Epoch,
	}.Pack())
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
		p.storePosition(p.Cluster[leader], r, leader)
	}
}

// storeState commits a mirror state to __mirror_state, with the events that its writer and its coordinator would emit.
func (p *preload) storeState(c id.Cluster, r record.MirrorState, writer id.Node) {
	at, _ := p.images[c].CoordinatorOf(r.Mirror, r.Partition)
	op := p.nextOp(writer)
	p.addPast(writer, typed.StateWriteCalled{
		Partition:   r.Partition,
		Mirror:      r.Mirror,
		Op:          op,
		State:       r.State,
		LeaderEpoch: r.LeaderEpoch,
		Run:         r.Run,
	}.Pack())
	coordinator, offset := p.appendInternal(c, at, record.NewStates([]record.MirrorState{r}))
	p.addPast(coordinator, typed.StateStored{
		Partition:   r.Partition,
		Mirror:      r.Mirror,
		Writer:      writer,
		Op:          op,
		Before:      r.Previous,
		State:       r.State,
		LeaderEpoch: r.LeaderEpoch,
		StateEpoch:  r.StateEpoch,
		Run:         r.Run,
		StoredAt:    offset,
		Reason:      r.Reason,
		Attempts:    r.Attempts,
	}.Pack())
	p.addPast(coordinator, typed.StateCommitted{
		Partition:   r.Partition,
		Mirror:      r.Mirror,
		StoredIn:    at,
		State:       r.State,
		LeaderEpoch: r.LeaderEpoch,
		StateEpoch:  r.StateEpoch,
		Run:         r.Run,
	}.Pack())
	p.addPast(writer, typed.StateWriteReturned{
		Partition:  r.Partition,
		Mirror:     r.Mirror,
		Op:         op,
		State:      r.State,
		StateEpoch: r.StateEpoch,
		Code:       wire.OK,
	}.Pack())
}

// storePosition is storeState for a last mirrored epoch and offset.
func (p *preload) storePosition(c id.Cluster, r record.MirrorState, writer id.Node) {
	at, _ := p.images[c].CoordinatorOf(r.Mirror, r.Partition)
	op := p.nextOp(writer)
	p.addPast(writer, typed.PositionWriteCalled{
		Partition:   r.Partition,
		Mirror:      r.Mirror,
		Op:          op,
		Epoch:       r.Epoch,
		Offset:      r.Offset,
		LeaderEpoch: r.LeaderEpoch,
		Run:         r.Run,
	}.Pack())
	coordinator, offset := p.appendInternal(c, at, record.NewStates([]record.MirrorState{r}))
	p.addPast(coordinator, typed.PositionStored{
		Partition:   r.Partition,
		Mirror:      r.Mirror,
		Writer:      writer,
		Op:          op,
		Epoch:       r.Epoch,
		Offset:      r.Offset,
		LeaderEpoch: r.LeaderEpoch,
		Run:         r.Run,
		StoredAt:    offset,
	}.Pack())
	p.addPast(coordinator, typed.PositionCommitted{
		Partition:   r.Partition,
		Mirror:      r.Mirror,
		StoredIn:    at,
		Epoch:       r.Epoch,
		Offset:      r.Offset,
		LeaderEpoch: r.LeaderEpoch,
		Run:         r.Run,
	}.Pack())
	p.addPast(writer, typed.PositionWriteReturned{Partition: r.Partition, Mirror: r.Mirror, Op: op, Code: wire.OK}.Pack())
}
