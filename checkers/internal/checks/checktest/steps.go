package checktest

import (
	"slices"
	"testing"

	"mirrorsim/checkers"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// LoseStates has cluster c's __mirror_state go beyond the budget of faults.
func (b *Builder) LoseStates(c id.Cluster) { b.LoseInternal(c, event.MirrorStateTopic) }

// LoseInternal has an unclean election on cluster c remove a record about t-0, or producer 7, from the internal topic of that kind.
func (b *Builder) LoseInternal(c id.Cluster, kind event.TopicFlags) {
	lost := record.NewStates([]record.MirrorState{{Kind: record.LastMirroredEpochs, Mirror: MirrorM, Partition: T0}})
	if kind != event.MirrorStateTopic {
		lost = record.NewTransactions([]record.Transaction{{Client: P1, ProducerID: 7, Partitions: []id.Partition{T0}}})
	}
	b.LoseBatch(c, kind, lost)
}

// LoseBatch has an unclean election on cluster c remove a committed batch from the internal topic of that kind.
func (b *Builder) LoseBatch(c id.Cluster, kind event.TopicFlags, lost *record.Batch) {
	old := Brokers(c)[1]
	b.On(LogOf(c), typed.TopicCreated{Topic: StatesP.Topic, Partitions: 1, MinISR: 1, Flags: kind})
	b.On(LogOf(c), typed.PartitionChanged{Partition: StatesP, Leader: old, ISR: id.SetOf(old)})
	b.On(old, typed.Appended{Partition: StatesP, LogEnd: 1, Origin: event.FromLeader, Batch: lost.At(0, 0)})
	b.On(old, typed.HighWatermark{Partition: StatesP, HighWatermark: 1, LogEnd: 1})
	b.On(LogOf(c), typed.PartitionChanged{
		Partition:   StatesP,
		Leader:      Brokers(c)[0],
		LeaderEpoch: 1,
		ISR:         id.SetOf(Brokers(c)[0]),
		Cause:       event.UncleanElection,
	})
}

// Verdict drives a history and answers the verdict on property.
func (b *Builder) Verdict(t *testing.T, with ledger.Topology, property property.ID) property.Verdict {
	t.Helper()
	s, err := checkers.NewSuite(with)
	if err != nil {
		t.Fatal(err)
	}
	for i := range b.Events {
		s.Observe(&b.Events[i])
	}
	s.Finish()
	return VerdictOf(t, s, property.String())
}

// Compact has the cleaner of n remove the batches at these offsets, or leave one record of each.
func (b *Builder) Compact(n id.Node, leave int, offsets ...int64) {
	for _, o := range offsets {
		i := slices.IndexFunc(b.Logs[n], func(x *record.Batch) bool { return x.Base == o })
		x := b.Logs[n][i]
		left := x.Compact(func(i int) bool { return i < leave })
		b.Logs[n] = slices.Clone(b.Logs[n])
		if b.Logs[n][i] = left; leave == 0 {
			b.Logs[n], left = slices.Delete(b.Logs[n], i, i+1), nil
		}
		compacted := typed.Compacted{BaseOffset: o, End: x.Last + 1, Batch: left}
		if left != nil {
			compacted.RecordsLeft = int32(left.Size())
		}
		b.On(n, compacted)
	}
}

// CommitStored has cluster c's coordinator store a commit for group r1.
func (b *Builder) CommitStored(c id.Cluster, origin record.CommitOrigin, offset int64, epoch int32) {
	stored := typed.OffsetStored{
		Group:      R1,
		Offset:     offset,
		Epoch:      epoch,
		Generation: -1,
		Origin:     origin,
		StoredEnd:  1,
	}
	if origin == record.CommitMirror || origin == record.CommitLower {
		stored.Mirror = MirrorM
	}
	b.On(Brokers(c)[0], stored)
	b.On(Brokers(c)[0], OffsetCommitted(stored))
}

// Resume has r1, the member of its group on cluster c, go on from a committed offset and read to the high watermark.
func (b *Builder) Resume(c id.Cluster, offset int64) {
	b.Emit(R1, typed.GroupJoined{Cluster: c, Generation: 1})
	b.On(R1, typed.OffsetFetched{Cluster: c, Offset: offset})
	b.On(R1, typed.ConsumerMoved{Cluster: c, Position: max(offset, 0), Epoch: -1})
	b.Consume(R1, c, max(offset, 0))
}

// OffsetsLog has b0 append a record of __consumer_offsets-i on B, and b0 and b1 hold it up to the high watermark to.
func (b *Builder) OffsetsLog(i uint16, base, to int64) {
	p := id.Partition{Topic: TopicOffsets, Index: i}
	group := record.Group{Client: []id.Node{P1, R1}[i], Name: "g"}
	x := record.NewGroups([]record.GroupRecord{{Kind: record.OffsetCommit, Group: group}}).At(base, 0)
	b.On(B0, typed.Appended{
		Partition:    p,
		BaseOffset:   base,
		LogEnd:       base + 1,
		ProducerID:   -1,
		BaseSequence: -1,
		Origin:       event.FromInternal,
		Batch:        x,
	})
	if to > 0 {
		b.On(B0, typed.HighWatermark{Partition: p, HighWatermark: to, LogEnd: base + 1})
	}
}

// MirrorOne takes one more record on A, and b0 appends it from its mirror.
func (b *Builder) MirrorOne() {
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, int32(len(b.Logs[A0]))))
	x := b.Logs[A0][len(b.Logs[A0])-1]
	b.Append(b.Leader[ClusterB], x.At(b.End(b.Leader[ClusterB]), x.LeaderEpoch), event.FromMirror)
}

// Later moves what follows in the history.
func (b *Builder) Later(d id.Duration, then func()) {
	n := len(b.Events)
	then()
	for i := n; i < len(b.Events); i++ {
		b.Events[i].At += d
	}
}

// StopIn is a stop up to STOPPING.
func (b *Builder) StopIn() {
	b.Intent(ClusterB, record.WantStopped)
	b.Store(ClusterB, record.Stopping)
}

// Want has the controller of c want something of topic t in mirror m.
func (b *Builder) Want(c id.Cluster, d record.Desired) {
	b.On(LogOf(c), typed.IntentChanged{Mirror: MirrorM, Desired: d})
}

// MirrorRequest writes a call of B's admin that is about the mirror, not about a topic, and what returns it.
func (b *Builder) MirrorRequest(kind event.AdminRequest) (returned func(code wire.Code)) {
	b.Ops++
	op := event.OpOf(uint8(BAdmin), b.Ops)
	b.Emit(BAdmin, typed.AdminCalled{Mirror: MirrorM, Op: op, Cluster: ClusterB, Request: kind})
	return func(code wire.Code) {
		b.Emit(BAdmin, typed.AdminReturned{Mirror: MirrorM, Op: op, Cluster: ClusterB, Code: code})
	}
}

// Desires writes a desired state of t into B's metadata log.
func (b *Builder) Desires(d record.Desired, recoveries int32) {
	b.On(BLog, typed.IntentChanged{Topic: TopicT, Mirror: MirrorM, Desired: d, Recoveries: recoveries})
}

// Discovers writes into B's metadata log that mirror-wide work has started t.
func (b *Builder) Discovers() {
	b.On(BLog, typed.IntentChanged{Topic: TopicT, Mirror: MirrorM, Desired: record.WantMirroring, Discovered: true})
}

// Removes deletes the topic in the cluster of the given metadata log.
func (b *Builder) Removes(log id.Node) {
	b.On(log, typed.TopicRemoved{Topic: TopicT})
}

// Plain produces one record to A without a producer id.
func (b *Builder) Plain(client id.Node) { b.Produce(client, ClusterA, b.Data(client, 1, -1, -1)) }

// RestartsWith crashes a broker, which recovers a log of single-record batches up to end.
func (b *Builder) RestartsWith(n id.Node, cause event.CrashCause, end int64) {
	b.On(n, typed.Crashed{Cause: cause})
	b.Logs[n], b.Hw[n] = b.Logs[n][:end], min(b.Hw[n], end)
	b.On(n, typed.Recovered{LogEnd: end})
}

// Request begins a request of B's admin client. The methods of the result complete it.
func (b *Builder) Request(action wire.MirrorAction) *request {
	b.Ops++
	r := &request{b, event.OpOf(uint8(BAdmin), b.Ops), action}
	r.On(BAdmin, typed.AdminCalled{
		Topic:   TopicT,
		Mirror:  MirrorM,
		Op:      r.op,
		Cluster: ClusterB,
		Request: event.AdminRequest(action),
	})
	return r
}

// Home has coordinator n append the position of B's t-0 to its log of __mirror_state, and be loaded.
func (b *Builder) Home(n id.Node, epoch int32) {
	states := []record.MirrorState{{Kind: record.LastMirroredEpochs, Mirror: MirrorM, Partition: T0, Epoch: epoch, Offset: 3,
		Run: b.Run[ClusterB]}}
	x := record.NewStates(states).At(0, 0)
	b.On(n, typed.Appended{Partition: StatesP, Origin: event.FromInternal, Batch: x, LogEnd: x.Last + 1})
}

// Fail stores FAILED for a reason on cluster c.
func (b *Builder) Fail(c id.Cluster, why record.Reason) {
	b.Store(c, record.Failed)
	i := len(b.Events) - 1
	for b.Events[i].Kind != event.StateStored {
		i--
	}
	Edit(&b.Events[i], func(stored *typed.StateStored) { stored.Reason = why })
}

// UncleanSupport makes mirror.unclean.leader.election.enable true for the topic on B.
func (b *Builder) UncleanSupport() {
	for i := range b.Events {
		if e := &b.Events[i]; e.Kind == event.TopicCreated && e.Node == BLog && typed.AsTopicCreated(e).Flags == 0 {
			Edit(e, func(topic *typed.TopicCreated) { topic.Flags = event.MirrorUncleanTopic })
		}
	}
}

// DeleteMirror deletes B's mirror, which is stopped: its topic becomes plain, and the coordinator stores the tombstones.
func (b *Builder) DeleteMirror(c id.Cluster) {
	b.On(LogOf(c), typed.IntentChanged{Topic: TopicT, Mirror: MirrorM})
	b.On(LogOf(c), typed.MirrorRemoved{Mirror: MirrorM})
	for _, n := range Brokers(c) {
		b.On(n, typed.IntentSeen{Topic: TopicT, Mirror: MirrorM})
	}
	for _, kind := range []record.MirrorStateKind{record.MirrorPartitionState, record.LastMirroredEpochs} {
		b.On(b.Other(b.Leader[c]), typed.EntryRemoved{Mirror: MirrorM, Entry: kind})
	}
	b.desired[c], b.State[c], b.Run[c], b.Version[c] = record.WantNone, record.Unknown, 0, 0
}

// CreateMirror makes a mirror of the same name.
func (b *Builder) CreateMirror(c id.Cluster) {
	b.On(LogOf(c), typed.MirrorCreated{Mirror: MirrorM, Source: 1 - c})
}

// DeleteTopic deletes the topic on cluster c, whose brokers remove their replicas.
func (b *Builder) DeleteTopic(c id.Cluster) {
	b.On(LogOf(c), typed.TopicRemoved{Topic: TopicT})
	for _, n := range Brokers(c) {
		b.On(n, typed.ReplicaRemoved{})
		b.Logs[n], b.Starts[n], b.Hw[n], b.Epochs[n] = nil, 0, 0, nil
	}
	b.Epoch[c], b.desired[c] = -1, record.WantNone
}

// MirrorAlone has a0 mirror what B has, without its follower.
func (b *Builder) MirrorAlone() {
	b.Fetch(ClusterA, false)
	for _, x := range b.Logs[B0][3:] {
		b.Append(A0, x, event.FromMirror)
	}
	b.HighWatermark(A0, b.End(A0))
}

// Prepare begins the mirror on cluster c, up to PREPARING; nothing is cut.
func (b *Builder) Prepare(c id.Cluster) {
	b.Intent(c, record.WantMirroring)
	b.Read(b.Leader[c])
	b.Store(c, record.Preparing)
}

// StoreOnly has the coordinator of cluster c append a state that it cannot commit yet.
func (b *Builder) StoreOnly(c id.Cluster, to record.State) {
	b.Run[c]++
	b.On(b.Other(b.Leader[c]), typed.StateStored{
		Mirror:      MirrorM,
		Writer:      b.Leader[c],
		Before:      b.State[c],
		State:       to,
		LeaderEpoch: b.Epoch[c],
		Run:         b.Run[c],
	})
}

// Enter has the leader of cluster c begin the action of a state.
func (b *Builder) Enter(c id.Cluster, to record.State, run int32) {
	b.On(b.Leader[c], typed.StateEntered{Mirror: MirrorM, Before: b.State[c], State: to, LeaderEpoch: b.Epoch[c], Run: run})
}

// InTransaction is a batch of one new record of a transactional producer.
func (b *Builder) InTransaction(producer int64, epoch int16, sequence int32) *record.Batch {
	x := b.Data(P1, 1, producer, sequence)
	x.ProducerEpoch = epoch
	return x.InTransaction()
}

// Marker is a COMMIT or ABORT of the coordinator of cluster c.
func (b *Builder) Marker(c id.Cluster, kind record.Control, producer int64, epoch int16) *record.Batch {
	x := b.Append(b.Leader[c], record.NewMarker(kind, producer, epoch, 0), event.FromCoordinator)
	b.Replicate(c)
	return x
}

// Committed is what p1 hears of its transaction.
func (b *Builder) Committed(c id.Cluster, producer int64, epoch int16) {
	b.Ops++
	op := event.OpOf(uint8(P1), b.Ops)
	b.Emit(P1, typed.TransactionCalled{Op: op, Cluster: c, ProducerID: producer, ProducerEpoch: int32(epoch), Commit: true})
	b.Emit(P1, typed.TransactionReturned{Op: op, Cluster: c, ProducerID: producer, ProducerEpoch: int32(epoch), Commit: true})
}

// Coordinates is a state that the transaction coordinator of cluster c stores for p1.
func (b *Builder) Coordinates(c id.Cluster, producer int64, epoch int16, state record.TransactionState) {
	b.Emit(Brokers(c)[0], typed.TransactionStored{
		TransactionalID: P1,
		ProducerID:      producer,
		ProducerEpoch:   int32(epoch),
		State:           state,
	})
}

// AbortByStop appends the ABORT markers of the stop on cluster c.
func (b *Builder) AbortByStop(c id.Cluster, producers ...int64) func() {
	return func() {
		for _, p := range producers {
			b.Append(b.Leader[c], record.NewMarker(record.Abort, p, 0, 0), event.FromStop)
		}
	}
}

// ConsumeCommitted is a read_committed read of offsets from to to that was given the batches of those offsets.
func (b *Builder) ConsumeCommitted(c id.Cluster, from, to int64, given ...int64) *event.Event {
	n := b.Leader[c]
	b.On(n, typed.FetchAnswered{To: R1, LeaderEpoch: b.Epoch[c], FetchOffset: from, End: b.End(n), Fetcher: event.Consumer})
	var h uint64
	epoch := int32(-1)
	for _, x := range b.Logs[n] {
		for _, o := range given {
			if x.Base == o {
				h = event.MixBatch(h, x)
			}
		}
		if x.Last < to {
			epoch = x.LeaderEpoch
		}
	}
	return b.On(R1, typed.ConsumerRead{
		Broker:        n,
		Cluster:       c,
		ReadCommitted: true,
		From:          from,
		To:            to,
		LeaderEpoch:   epoch,
		Digest:        h,
	})
}

// HighWatermarkAfter is a high watermark, which no log has a reason for, so long after STOPPED was stored.
func (b *Builder) HighWatermarkAfter(n id.Node, to int64, after id.Duration) event.Event {
	e := EventOn(n, typed.HighWatermark{Partition: T0, LeaderEpoch: b.Epoch[clusterOf(n)], HighWatermark: to, LogEnd: b.End(n)})
	for i := range b.Events {
		if x := &b.Events[i]; x.Kind == event.StateStored && typed.AsStateStored(x).State == record.Stopped {
			e.At = x.At + after
		}
	}
	return e
}

// Trim has the log start of the leader of cluster c move to offset, and its follower's after it.
func (b *Builder) Trim(c id.Cluster, offset int64) {
	for _, n := range []id.Node{b.Leader[c], b.Other(b.Leader[c])} {
		for len(b.Logs[n]) > 0 && b.Logs[n][0].Last < offset {
			b.Logs[n] = b.Logs[n][1:]
		}
		b.Starts[n] = offset
		if len(b.Logs[n]) == 0 {
			b.Epochs[n] = nil
		} else {
			b.Epochs[n] = []ledger.Epoch{{Epoch: b.Logs[n][0].LeaderEpoch, Start: offset}}
		}
		b.On(n, typed.StartMoved{LogStart: offset})
	}
}
