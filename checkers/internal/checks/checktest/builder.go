package checktest

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// The nodes of the histories in these tests: two clusters of two brokers, their metadata logs, two producers, a consumer
// and two admins.
const (
	A0 id.Node = iota
	A1
	B0
	B1
	ALog
	BLog
	P1
	P2
	R1
	AAdmin
	BAdmin
)

// The two clusters. A is the first source.
const (
	ClusterA id.Cluster = iota
	ClusterB
)

// MirrorM is the only mirror.
const MirrorM id.Mirror = 1

// TopicT is the mirrored topic, created on A.
var TopicT = id.NewTopic(ClusterA, 1)

// TopicOffsets is __consumer_offsets of B.
var TopicOffsets = id.NewTopic(ClusterB, 2)

// T0 is the partition t-0.
var T0 = id.Partition{Topic: TopicT}

// TwoClusters is the topology of every built history: two brokers and a metadata log in each cluster, and the clients.
var TwoClusters = ledger.Topology{
	Cluster:       []id.Cluster{0, 0, 1, 1, 0, 1, 0, 1, 1, 0, 1},
	PositionEpoch: true,
	Names: &id.Names{
		Clusters: []string{"A", "B"},
		Nodes:    []string{"a0", "a1", "b0", "b1", "a-log", "b-log", "p1", "p2", "r1", "a-admin", "b-admin"},
		Topics:   map[id.Topic]string{TopicT: "t", TopicOffsets: "__consumer_offsets"},
		Mirrors:  []string{"", "m"},
	},
}

// Builder writes a history by hand. It keeps the logs only to fill in offsets, epochs and digests.
type Builder struct {
	Events  []event.Event
	Logs    [4][]*record.Batch
	Starts  [4]int64
	Hw      [4]int64
	Epochs  [4][]ledger.Epoch
	Leader  [2]id.Node
	Epoch   [2]int32
	desired [2]record.Desired
	Run     [2]int32
	State   [2]record.State
	Version [2]int32
	agreed  [2]bool // the source has answered a fetch of this run without divergence
	Ops     uint32
	records uint64
}

// Add appends e to the history, and gives it its index and time.
func (b *Builder) Add(e event.Event) *event.Event {
	e.Index = uint64(len(b.Events) + 1)
	e.At = id.Duration(e.Index) * id.Millisecond
	b.Events = append(b.Events, e)
	return &b.Events[len(b.Events)-1]
}

// Emit appends an event of node n.
func (b *Builder) Emit(n id.Node, x typed.Event) *event.Event { return b.Add(EventOn(n, x)) }

// On appends an event of node n, which is about t-0 unless x names another partition or topic.
func (b *Builder) On(n id.Node, x typed.Event) *event.Event {
	e := b.Emit(n, x)
	if e.Partition == (id.Partition{}) {
		e.Partition = T0
	}
	return e
}

// LogOf returns the node of a cluster's metadata log.
func LogOf(c id.Cluster) id.Node { return [2]id.Node{ALog, BLog}[c] }

// Brokers returns the two brokers of a cluster.
func Brokers(c id.Cluster) []id.Node { return [][]id.Node{{A0, A1}, {B0, B1}}[c] }

func clusterOf(n id.Node) id.Cluster { return TwoClusters.Cluster[n] }

// Other returns the other broker of n's cluster.
func (b *Builder) Other(n id.Node) id.Node { return n ^ 1 }

// End returns the log end offset of t-0 on broker n.
func (b *Builder) End(n id.Node) int64 {
	if k := len(b.Logs[n]); k > 0 {
		return b.Logs[n][k-1].Last + 1
	}
	return b.Starts[n]
}

func (b *Builder) lastEpoch(n id.Node) int32 {
	if k := len(b.Epochs[n]); k > 0 {
		return b.Epochs[n][k-1].Epoch
	}
	return -1
}

// Boot starts the nodes and creates the topic on both clusters, led by a0 and b0 in epoch 0.
func (b *Builder) Boot() {
	for n := range TwoClusters.Cluster {
		b.Emit(id.Node(n), typed.Started{})
	}
	for c := ClusterA; c <= ClusterB; c++ {
		b.On(LogOf(c), typed.TopicCreated{Topic: id.NewTopic(c, 9), Partitions: 2, Flags: event.MirrorStateTopic})
		b.On(LogOf(c), typed.TopicCreated{Partitions: 1, MinISR: 1})
		b.Epoch[c] = -1
		b.Elect(c, Brokers(c)[0], event.PartitionCreated)
		b.On(LogOf(c), typed.MirrorCreated{Mirror: MirrorM, Source: 1 - c})
	}
}

// Register writes a registration of the partition into the metadata log.
func (b *Builder) Register(c id.Cluster, cause event.ChangeCause, isr id.Set) {
	b.On(LogOf(c), typed.PartitionChanged{
		Leader:      b.Leader[c],
		LeaderEpoch: b.Epoch[c],
		ISR:         isr,
		Replicas:    id.SetOf(Brokers(c)[0], Brokers(c)[1]),
		Cause:       cause,
	})
}

// Elect makes n the leader in the next epoch; every broker hears of it, and the leader's cache gets an entry unless the
// topic is mirrored.
func (b *Builder) Elect(c id.Cluster, n id.Node, cause event.ChangeCause) {
	b.Leader[c] = n
	b.Epoch[c]++
	isr := id.SetOf(Brokers(c)[0], Brokers(c)[1])
	if cause == event.UncleanElection {
		isr = id.SetOf(n)
	}
	b.Register(c, cause, isr)
	b.On(n, typed.BecameLeader{LeaderEpoch: b.Epoch[c], LogEnd: b.End(n), HighWatermark: b.Hw[n]})
	if d := b.desired[c]; d == record.WantNone || d == record.WantStopped {
		b.AddEpoch(n, b.Epoch[c], b.End(n))
	}
	b.On(b.Other(n), typed.BecameFollower{LeaderEpoch: b.Epoch[c], Leader: n})
}

// AddEpoch adds an entry to the leader epoch cache of broker n. It replaces the entries that begin at or after start.
func (b *Builder) AddEpoch(n id.Node, epoch int32, start int64) {
	k := len(b.Epochs[n])
	for k > 0 && b.Epochs[n][k-1].Start >= start {
		k--
	}
	b.Epochs[n] = append(slices.Clone(b.Epochs[n][:k]), ledger.Epoch{Epoch: epoch, Start: start})
	b.On(n, typed.EpochAdded{Epoch: epoch, Start: start, Entries: int32(k + 1)})
}

// Append puts x at the end of n's log: as it is if it has an epoch already.
func (b *Builder) Append(n id.Node, x *record.Batch, origin event.Origin) *record.Batch {
	c := clusterOf(n)
	if x.LeaderEpoch < 0 {
		x = x.At(b.End(n), b.Epoch[c])
	}
	before := b.End(n)
	b.Logs[n] = append(slices.Clone(b.Logs[n]), x)
	b.On(n, typed.Appended{
		LeaderEpoch:  b.Epoch[c],
		BatchEpoch:   x.LeaderEpoch,
		BaseOffset:   x.Base,
		LogEnd:       x.Last + 1,
		ProducerID:   x.ProducerID,
		BaseSequence: x.BaseSequence,
		Origin:       origin,
		Batch:        x,
	})
	if last := b.lastEpoch(n); last != x.LeaderEpoch {
		b.Epochs[n] = slices.DeleteFunc(slices.Clone(b.Epochs[n]), func(y ledger.Epoch) bool {
			return y.Start >= before && y.Epoch > x.LeaderEpoch
		})
		b.AddEpoch(n, x.LeaderEpoch, x.Base)
	}
	if x.Control == record.MirrorPidReset {
		b.On(n, typed.ProducersReset{Offset: x.Base})
	}
	return x
}

// HighWatermark moves the high watermark of broker n.
func (b *Builder) HighWatermark(n id.Node, to int64) {
	if b.Hw[n] != to {
		b.Hw[n] = to
		b.On(n, typed.HighWatermark{LeaderEpoch: b.Epoch[clusterOf(n)], HighWatermark: to, LogEnd: b.End(n)})
	}
}

// Replicate lets the follower of cluster c catch up, and both high watermarks follow.
func (b *Builder) Replicate(c id.Cluster) {
	n := b.Leader[c]
	f := b.Other(n)
	b.Follow(n, f)
	b.HighWatermark(n, b.End(n))
	b.HighWatermark(f, b.End(n))
}

// Follow lets follower f fetch from leader n until it has caught up.
func (b *Builder) Follow(n, f id.Node) {
	c := clusterOf(n)
	fetch := func() {
		b.On(n, typed.FetchAnswered{
			To:               f,
			LeaderEpoch:      b.Epoch[c],
			LastFetchedEpoch: b.lastEpoch(f),
			FetchOffset:      b.End(f),
			End:              b.End(n),
			Fetcher:          event.Follower,
		})
	}
	fetch()
	for _, x := range b.Logs[n] {
		if x.Base >= b.End(f) {
			b.Append(f, x, event.FromLeader)
		}
	}
	fetch()
}

// Truncate cuts n's log to end.
func (b *Builder) Truncate(n id.Node, end int64, cause event.TruncateCause) {
	before := b.End(n)
	b.Logs[n] = slices.DeleteFunc(slices.Clone(b.Logs[n]), func(x *record.Batch) bool { return x.Last >= end })
	b.Epochs[n] = slices.DeleteFunc(slices.Clone(b.Epochs[n]), func(x ledger.Epoch) bool { return x.Start >= end })
	b.Hw[n] = min(b.Hw[n], end)
	b.On(n, typed.Truncated{LeaderEpoch: b.Epoch[clusterOf(n)], LogEnd: end, LogEndBefore: before, Cause: cause})
}

// Data is a batch of n new records; sequence -1 makes it a plain producer's.
func (b *Builder) Data(client id.Node, n int, producer int64, sequence int32) *record.Batch {
	var records []record.Record
	for range n {
		b.records++
		records = append(records, record.Record{Key: uint64(client) + 1, Value: b.records})
	}
	return record.NewData(producer, int16(min(producer, 0)), sequence, records)
}

// Call is a produce up to its first send.
func (b *Builder) Call(client id.Node, c id.Cluster, x *record.Batch, acks int8) uint32 {
	b.Ops++
	op := event.OpOf(uint8(client), b.Ops)
	b.On(client, typed.ProduceCalled{
		Op:            op,
		ProducerID:    x.ProducerID,
		ProducerEpoch: int32(x.ProducerEpoch),
		BaseSequence:  x.BaseSequence,
		Records:       x.Count(),
		CRC:           x.CRC,
		Cluster:       c,
		Acks:          acks,
	})
	b.On(client, typed.ProduceSent{Op: op, Broker: b.Leader[c], Cluster: c})
	return op
}

// Returned answers a client's produce request op.
func (b *Builder) Returned(client id.Node, c id.Cluster, op uint32, base int64, code wire.Code) {
	b.On(client, typed.ProduceReturned{Op: op, Broker: b.Leader[c], Cluster: c, BaseOffset: base, Code: code})
}

// Produce is a whole produce with acks=all of one batch.
func (b *Builder) Produce(client id.Node, c id.Cluster, x *record.Batch) {
	op := b.Call(client, c, x, wire.AcksAll)
	x = b.Append(b.Leader[c], x, event.FromClient)
	b.Replicate(c)
	b.Returned(client, c, op, x.Base, wire.OK)
}

// Consume reads all that is below the leader's high watermark, from offset from.
func (b *Builder) Consume(client id.Node, c id.Cluster, from int64) {
	n := b.Leader[c]
	b.On(n, typed.FetchAnswered{To: client, LeaderEpoch: b.Epoch[c], FetchOffset: from, End: b.End(n), Fetcher: event.Consumer})
	var h uint64
	epoch := int32(-1)
	for _, x := range b.Logs[n] {
		if x.Last >= from && x.Last < b.Hw[n] {
			h, epoch = event.MixBatch(h, x), x.LeaderEpoch
		}
	}
	b.On(client, typed.ConsumerRead{
		Broker:      n,
		Cluster:     c,
		From:        from,
		To:          b.Hw[n],
		LeaderEpoch: epoch,
		Digest:      h,
	})
}

// Report lets replicas report themselves.
func (b *Builder) Report(cause event.ReportCause, nodes ...id.Node) {
	for _, n := range nodes {
		var h uint64
		var last []*record.Batch // the newest batch of each producer above the reset
		for _, x := range b.Logs[n] {
			h = event.MixBatch(h, x)
			if x.Control == record.MirrorPidReset {
				last = nil
			}
			if x.HasProducer() {
				last = slices.DeleteFunc(last, func(y *record.Batch) bool { return y.ProducerID == x.ProducerID })
				last = append(last, x)
			}
		}
		b.On(n, typed.ReplicaReported{
			LeaderEpoch:     b.Epoch[clusterOf(n)],
			LogStart:        b.Starts[n],
			LogEnd:          b.End(n),
			HighWatermark:   b.Hw[n],
			EpochEntries:    int32(len(b.Epochs[n])),
			ProducerEntries: int32(len(last)),
			Cause:           cause,
			Digest:          h,
		})
		for _, x := range b.Epochs[n] {
			b.On(n, typed.EpochReported{Epoch: x.Epoch, Start: x.Start})
		}
		for _, x := range last {
			b.On(n, typed.ProducerReported{
				ProducerID:       x.ProducerID,
				ProducerEpoch:    int32(x.ProducerEpoch),
				LastSequence:     x.LastSequence(),
				TransactionStart: -1,
				LastOffset:       x.Last,
			})
		}
	}
}

// F1 is case F1: three records on A; mirror; stop; one record on B; two more on A that are never mirrored; failback.
func F1() *Builder {
	b := &Builder{}
	b.Boot()
	for i := range 3 {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, int32(i)))
	}
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.CatchUp(ClusterB)
	b.StopMirror(ClusterB)
	b.Produce(P2, ClusterB, b.Data(P2, 1, 7, 0))
	b.Consume(R1, ClusterB, 0)
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 4))
	b.Start(ClusterA, true, 3, event.Diverged)
	b.CatchUp(ClusterA)
	b.Report(event.ReportEnd, A0, A1, B0, B1)
	return b
}
