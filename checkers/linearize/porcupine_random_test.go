package linearize_test

import (
	"math/rand/v2"
	"slices"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// flight is a produce that has not returned.
type flight struct {
	client   id.Node
	op       uint32
	batch    *record.Batch
	acks     int8
	appended bool
}

// randomHistory writes a history of concurrent produces and reads on cluster A and of reads and writes of B's mirror
// state, as a correct system would: every operation goes through its phases, and the next phase of any of them may come
// next. One corruption may be put in.
type randomHistory struct {
	*Builder
	rng       *rand.Rand
	open      []*flight
	sequence  int32
	next      int64 // the consumer's position
	states    []*record.Batch
	value     record.MirrorState // committed last
	corrupt   string
	corrupted bool
}

func newRandomHistory(seed uint64, corrupt string) *randomHistory {
	h := &randomHistory{Builder: &Builder{}, rng: rand.New(rand.NewPCG(seed, 1)), corrupt: corrupt}
	h.Boot()
	home := id.Partition{Topic: StateTopic}
	h.On(BLog, typed.TopicCreated{Topic: StateTopic, Partitions: 1, MinISR: 1, Flags: event.MirrorStateTopic})
	h.On(BLog, typed.PartitionChanged{Partition: home, Leader: B1, ISR: id.SetOf(B1), Replicas: id.SetOf(B1)})
	h.On(B1, typed.BecameLeader{Partition: home})
	for range 120 {
		h.step()
	}
	for len(h.open) > 0 {
		h.finish()
	}
	h.Replicate(ClusterA)
	h.consumeMore()
	return h
}

// corruptedHistory is the first history from that seed on in which there was a moment for the corruption.
func corruptedHistory(seed uint64, what string) *randomHistory {
	for {
		if h := newRandomHistory(seed, what); h.corrupted {
			return h
		}
		seed++
	}
}

func (h *randomHistory) step() {
	switch h.rng.IntN(10) {
	case 0, 1:
		h.callProduce()
	case 2, 3:
		h.appendOne()
	case 4:
		h.Replicate(ClusterA)
	case 5:
		h.finish()
	case 6:
		h.consumeMore()
	case 7:
		h.writeState()
	case 8:
		h.readState()
	case 9:
		if h.rng.IntN(4) == 0 {
			h.retain()
		}
		if h.rng.IntN(4) == 0 {
			h.Replicate(ClusterA)
			h.Elect(ClusterA, h.Other(h.Leader[ClusterA]), event.CleanElection)
		} else {
			h.spoil()
		}
	}
}

// retain has retention delete a few of the oldest batches that the consumer has read.
func (h *randomHistory) retain() {
	h.Replicate(ClusterA)
	if log := h.Logs[h.Leader[ClusterA]]; len(log) > 4 && log[2].Base <= h.next {
		h.Trim(ClusterA, log[2].Base)
	}
}

func (h *randomHistory) callProduce() {
	if len(h.open) >= 6 {
		return
	}
	f := &flight{client: []id.Node{P1, P2}[h.rng.IntN(2)], acks: wire.AcksAll}
	n := 1 + h.rng.IntN(2)
	if f.client == P1 {
		f.batch = h.Data(P1, n, 7, h.sequence)
		h.sequence += int32(n)
	} else {
		f.batch = h.Data(P2, n, -1, -1)
		if h.rng.IntN(4) == 0 {
			f.acks = 1
		}
	}
	f.op = h.Call(f.client, ClusterA, f.batch, f.acks)
	h.open = append(h.open, f)
}

// appendOne appends the oldest batch of a client: sequences come in order. A plain producer's may come twice.
func (h *randomHistory) appendOne() {
	client := []id.Node{P1, P2}[h.rng.IntN(2)]
	for _, f := range h.open {
		if f.client != client || f.appended {
			continue
		}
		f.appended = true
		f.batch = h.Append(h.Leader[ClusterA], f.batch, event.FromClient)
		if client == P2 && h.rng.IntN(8) == 0 {
			h.Append(h.Leader[ClusterA], f.batch.At(h.End(h.Leader[ClusterA]), h.Epoch[ClusterA]), event.FromClient)
		}
		return
	}
}

// finish returns an operation: acknowledged where that is right, otherwise, at times, with a time-out.
func (h *randomHistory) finish() {
	if len(h.open) == 0 {
		return
	}
	i := h.rng.IntN(len(h.open))
	f := h.open[i]
	n := h.Leader[ClusterA]
	switch {
	case f.appended && (f.acks == 1 || f.batch.Last < h.Hw[n]):
		h.Returned(f.client, ClusterA, f.op, f.batch.Base, wire.OK)
	case h.rng.IntN(3) == 0:
		h.Returned(f.client, ClusterA, f.op, -1, wire.RequestTimedOut)
		if !f.appended && f.client == P2 && h.rng.IntN(2) == 0 {
			h.Append(n, f.batch, event.FromClient) // the request arrives after its client has given up
		}
	default:
		return
	}
	h.open = slices.Delete(h.open, i, i+1)
}

func (h *randomHistory) consumeMore() {
	n := h.Leader[ClusterA]
	if h.next >= h.Hw[n] {
		return
	}
	h.On(n, typed.FetchAnswered{
		To:          R1,
		LeaderEpoch: h.Epoch[ClusterA],
		FetchOffset: h.next,
		End:         h.End(n),
		Fetcher:     event.Consumer,
	})
	to := h.Hw[n]
	batches := slices.DeleteFunc(slices.Clone(h.Logs[n]), func(b *record.Batch) bool { return b.Last < h.next || b.Base >= to })
	if h.wants("two records swapped in a read") && len(batches) > 1 {
		batches[0], batches[1] = batches[1], batches[0]
		h.corrupted = true
	}
	if h.wants("a record left out of a read") && len(batches) > 1 {
		i := h.rng.IntN(len(batches))
		batches = slices.Delete(batches, i, i+1)
		h.corrupted = true
	}
	if h.wants("a record read that was never committed") {
		b := batches[len(batches)-1]
		batches[len(batches)-1] = h.Data(P2, int(b.Count()), -1, -1).At(b.Base, b.LeaderEpoch)
		h.corrupted = true
	}
	if more := h.Logs[n]; h.wants("a read of more than is committed") && h.End(n) > to {
		to = h.End(n)
		batches = slices.DeleteFunc(slices.Clone(more), func(b *record.Batch) bool { return b.Last < h.next })
		h.corrupted = true
	}
	var digest uint64
	for _, b := range batches {
		digest = event.MixBatch(digest, b)
	}
	h.On(R1, typed.ConsumerRead{Broker: n, Cluster: ClusterA, From: h.next, To: to, Digest: digest})
	h.next = to
	if h.corrupted && h.corrupt == "a read of more than is committed" {
		h.Truncate(n, h.Hw[n], event.Diverged) // and it never is
	}
}

func (h *randomHistory) wants(what string) bool {
	return h.corrupt == what && !h.corrupted && len(h.Events) > 60
}

// spoil puts in the corruption if now is a moment for it.
func (h *randomHistory) spoil() {
	n := h.Leader[ClusterA]
	log := h.Logs[n]
	switch {
	case h.wants("an append doubled"):
		for i := len(log) - 1; i >= 0 && !h.corrupted; i-- {
			if h.corrupted = log[i].HasProducer(); h.corrupted {
				h.Append(n, log[i].At(h.End(n), h.Epoch[ClusterA]), event.FromClient)
				h.Replicate(ClusterA)
			}
		}
	case h.wants("an append acknowledged and never made"):
		h.Replicate(ClusterA)
		op := h.Call(P2, ClusterA, h.Data(P2, 1, -1, -1), wire.AcksAll)
		h.Returned(P2, ClusterA, op, h.End(n), wire.OK)
		h.corrupted = true
		h.Produce(P2, ClusterA, h.Data(P2, 1, -1, -1))
	case h.wants("an append acknowledged at an offset of another") && len(log) > 0:
		h.Replicate(ClusterA)
		op := h.Call(P2, ClusterA, h.Data(P2, 1, -1, -1), wire.AcksAll)
		h.Returned(P2, ClusterA, op, h.End(n)-1, wire.OK)
		h.corrupted = true
	case h.wants("an append acknowledged below one that came before") && len(log) > 3:
		x := h.Data(P2, 1, -1, -1)
		op := h.Call(P2, ClusterA, x, wire.AcksAll)
		h.Append(n, x, event.FromClient)
		h.Replicate(ClusterA)
		h.Returned(P2, ClusterA, op, log[1].Base, wire.OK)
		h.corrupted = true
	case h.wants("an acknowledged append lost"):
		h.Replicate(ClusterA)
		base := h.End(n)
		h.Produce(P2, ClusterA, h.Data(P2, 1, -1, -1))
		h.Truncate(h.Other(n), base, event.Diverged)
		h.Elect(ClusterA, h.Other(n), event.CleanElection)
		h.Truncate(n, base, event.Diverged)
		h.corrupted = true
	}
}

// put appends a record to __mirror_state, and commits it: that is its ISR's only member.
func (h *randomHistory) put(rec record.MirrorState, op uint32, writer id.Node) {
	home := id.Partition{Topic: StateTopic}
	b := record.NewStates([]record.MirrorState{rec}).At(int64(len(h.states)), 0)
	h.states = append(h.states, b)
	h.On(B1, typed.Appended{
		Partition:    home,
		BaseOffset:   b.Base,
		LogEnd:       b.Last + 1,
		Origin:       event.FromInternal,
		Batch:        b,
		ProducerID:   -1,
		BaseSequence: -1,
	})
	var stored, committed typed.Event
	if rec.Kind == record.LastMirroredEpochs {
		position := typed.PositionStored{
			Mirror:      MirrorM,
			Writer:      writer,
			Op:          op,
			Epoch:       rec.Epoch,
			Offset:      rec.Offset,
			LeaderEpoch: rec.LeaderEpoch,
			Run:         rec.Run,
			StoredAt:    b.Base,
		}
		stored, committed = position, PositionCommitted(position)
	} else {
		state := typed.StateStored{
			Mirror:      MirrorM,
			Writer:      writer,
			Op:          op,
			Before:      h.value.State,
			State:       rec.State,
			LeaderEpoch: rec.LeaderEpoch,
			StateEpoch:  rec.StateEpoch,
			Run:         rec.Run,
			StoredAt:    b.Base,
		}
		stored, committed = state, StateCommitted(state)
	}
	early := h.rng.IntN(2) == 0
	highWatermark := func() {
		h.On(B1, typed.HighWatermark{Partition: home, HighWatermark: b.Last + 1, LogEnd: b.Last + 1})
	}
	if early {
		highWatermark()
	}
	h.On(B1, stored)
	if !early {
		highWatermark()
	}
	h.On(B1, committed)
	if rec.Kind == record.MirrorPartitionState {
		h.value = rec
	}
}

// follows is a legal successor of each state of the histories here; PREPARING begins another run.
var follows = map[record.State]record.State{record.Unknown: record.Preparing, record.Preparing: record.Mirroring,
	record.Mirroring: record.Stopping, record.Stopping: record.Stopped, record.Stopped: record.Preparing}

// writeState is a write of the next state, or of the same again. Some are stored and their writer never hears of it; some are
// read by the leader of B while they are under way.
func (h *randomHistory) writeState() {
	if h.rng.IntN(5) == 0 {
		h.Elect(ClusterB, h.Leader[ClusterB], event.EpochBump)
	}
	rec := record.MirrorState{Kind: record.MirrorPartitionState, Mirror: MirrorM, Partition: T0, State: follows[h.value.State],
		Run: h.value.Run, StateEpoch: h.value.StateEpoch + 1, LeaderEpoch: h.Epoch[ClusterB]}
	if h.rng.IntN(4) == 0 && h.value.State != record.Unknown {
		rec.State = h.value.State
	}
	if rec.State == record.Preparing && h.value.State != record.Preparing {
		rec.Run++
	}
	low := h.Epoch[ClusterB] > 0 && h.value.LeaderEpoch == h.Epoch[ClusterB]
	if low && h.wants("a write of a lower leader epoch") {
		rec.LeaderEpoch--
		h.corrupted = true
	}
	h.write(rec)
	if low && h.wants("a position of a lower leader epoch") {
		h.write(record.MirrorState{Kind: record.LastMirroredEpochs, Mirror: MirrorM, Partition: T0, Epoch: 3, Run: h.value.Run,
			LeaderEpoch: h.Epoch[ClusterB] - 1})
		h.corrupted = true
	}
}

func (h *randomHistory) write(rec record.MirrorState) {
	h.Ops++
	writer := h.Other(h.Leader[ClusterB])
	op := event.OpOf(uint8(writer), h.Ops)
	var called, returned typed.Event
	if rec.Kind == record.LastMirroredEpochs {
		called = typed.PositionWriteCalled{Mirror: MirrorM, Op: op, LeaderEpoch: rec.LeaderEpoch, Offset: int64(rec.Run)}
		returned = typed.PositionWriteReturned{Mirror: MirrorM, Op: op}
	} else {
		called = typed.StateWriteCalled{Mirror: MirrorM, Op: op, State: rec.State, LeaderEpoch: rec.LeaderEpoch, Run: rec.Run}
		returned = typed.StateWriteReturned{Mirror: MirrorM, Op: op, State: rec.State, StateEpoch: rec.StateEpoch}
	}
	h.On(writer, called)
	before := h.value
	answer := h.readCalled(h.Leader[ClusterB])
	h.put(rec, op, writer)
	if h.rng.IntN(2) == 0 {
		before = h.value
	}
	answer(before)
	if h.rng.IntN(6) > 0 {
		h.On(writer, returned)
	}
}

// readCalled begins a read; what it answers ends it.
func (h *randomHistory) readCalled(n id.Node) func(record.MirrorState) {
	h.Ops++
	op := event.OpOf(uint8(n), h.Ops)
	h.On(n, typed.StateReadCalled{Mirror: MirrorM, Op: op, LeaderEpoch: h.Epoch[ClusterB]})
	return func(v record.MirrorState) {
		h.On(n, typed.StateReadReturned{Mirror: MirrorM, Op: op, State: v.State, StateEpoch: v.StateEpoch, Run: v.Run})
	}
}

func (h *randomHistory) readState() {
	before := h.value
	if h.wants("a stale read of the state") && before.State != record.Unknown {
		h.writeState()
		h.readCalled(h.Leader[ClusterB])(before)
		h.corrupted = true
		return
	}
	h.readCalled(h.Leader[ClusterB])(h.value)
}
