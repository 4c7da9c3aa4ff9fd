package checkers

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// The nodes of the histories in these tests: two clusters of two brokers, their metadata logs, two producers, a consumer
// and two admins.
const (
	a0 id.Node = iota
	a1
	b0
	b1
	aLog
	bLog
	p1
	p2
	r1
	aAdmin
	bAdmin
)

const (
	clusterA id.Cluster = iota
	clusterB
)

const mirrorM id.Mirror = 1

var topicT = id.NewTopic(clusterA, 1)

// topicOffsets is __consumer_offsets of B.
var topicOffsets = id.NewTopic(clusterB, 2)

// t0 is the partition t-0.
var t0 = id.Partition{Topic: topicT}

var topology = Topology{
	Cluster:       []id.Cluster{0, 0, 1, 1, 0, 1, 0, 1, 1, 0, 1},
	PositionEpoch: true,
	Names: &id.Names{
		Clusters: []string{"A", "B"},
		Nodes:    []string{"a0", "a1", "b0", "b1", "a-log", "b-log", "p1", "p2", "r1", "a-admin", "b-admin"},
		Topics:   map[id.Topic]string{topicT: "t", topicOffsets: "__consumer_offsets"},
		Mirrors:  []string{"", "m"},
	},
}

// builder writes a history by hand. It keeps the logs only to fill in offsets, epochs and digests.
type builder struct {
	events  []event.Event
	logs    [4][]*record.Batch
	starts  [4]int64
	hw      [4]int64
	epochs  [4][]Epoch
	leader  [2]id.Node
	epoch   [2]int32
	desired [2]record.Desired
	run     [2]int32
	state   [2]record.State
	version [2]int32
	agreed  [2]bool // the source has answered a fetch of this run without divergence
	ops     uint32
	records uint64
}

// add appends e to the history, and gives it its index and time.
func (b *builder) add(e event.Event) *event.Event {
	e.Index = uint64(len(b.events) + 1)
	e.At = id.Duration(e.Index) * id.Millisecond
	b.events = append(b.events, e)
	return &b.events[len(b.events)-1]
}

// emit appends an event of node n.
func (b *builder) emit(n id.Node, x typed.Event) *event.Event { return b.add(eventOn(n, x)) }

// on appends an event of node n, which is about t-0 unless x names another partition or topic.
func (b *builder) on(n id.Node, x typed.Event) *event.Event {
	e := b.emit(n, x)
	if e.Partition == (id.Partition{}) {
		e.Partition = t0
	}
	return e
}

func logOf(c id.Cluster) id.Node           { return [2]id.Node{aLog, bLog}[c] }
func brokers(c id.Cluster) []id.Node       { return [][]id.Node{{a0, a1}, {b0, b1}}[c] }
func clusterOf(n id.Node) id.Cluster       { return topology.Cluster[n] }
func (b *builder) other(n id.Node) id.Node { return n ^ 1 }

func (b *builder) end(n id.Node) int64 {
	if k := len(b.logs[n]); k > 0 {
		return b.logs[n][k-1].Last + 1
	}
	return b.starts[n]
}

func (b *builder) lastEpoch(n id.Node) int32 {
	if k := len(b.epochs[n]); k > 0 {
		return b.epochs[n][k-1].Epoch
	}
	return -1
}

// boot starts the nodes and creates the topic on both clusters, led by a0 and b0 in epoch 0.
func (b *builder) boot() {
	for n := range topology.Cluster {
		b.emit(id.Node(n), typed.Started{})
	}
	for c := clusterA; c <= clusterB; c++ {
		b.on(logOf(c), typed.TopicCreated{Topic: id.NewTopic(c, 9), Partitions: 2, Flags: event.MirrorStateTopic})
		b.on(logOf(c), typed.TopicCreated{Partitions: 1, MinISR: 1})
		b.epoch[c] = -1
		b.elect(c, brokers(c)[0], event.PartitionCreated)
		b.on(logOf(c), typed.MirrorCreated{Mirror: mirrorM, Source: 1 - c})
	}
}

// register writes a registration of the partition into the metadata log.
func (b *builder) register(c id.Cluster, cause event.ChangeCause, isr id.Set) {
	b.on(logOf(c), typed.PartitionChanged{
		Leader:      b.leader[c],
		LeaderEpoch: b.epoch[c],
		ISR:         isr,
		Replicas:    id.SetOf(brokers(c)[0], brokers(c)[1]),
		Cause:       cause,
	})
}

// elect makes n the leader in the next epoch; every broker hears of it, and the leader's cache gets an entry unless the
// topic is mirrored.
func (b *builder) elect(c id.Cluster, n id.Node, cause event.ChangeCause) {
	b.leader[c] = n
	b.epoch[c]++
	isr := id.SetOf(brokers(c)[0], brokers(c)[1])
	if cause == event.UncleanElection {
		isr = id.SetOf(n)
	}
	b.register(c, cause, isr)
	b.on(n, typed.BecameLeader{LeaderEpoch: b.epoch[c], LogEnd: b.end(n), HighWatermark: b.hw[n]})
	if d := b.desired[c]; d == record.WantNone || d == record.WantStopped {
		b.addEpoch(n, b.epoch[c], b.end(n))
	}
	b.on(b.other(n), typed.BecameFollower{LeaderEpoch: b.epoch[c], Leader: n})
}

func (b *builder) addEpoch(n id.Node, epoch int32, start int64) {
	k := len(b.epochs[n])
	for k > 0 && b.epochs[n][k-1].Start >= start {
		k--
	}
	b.epochs[n] = append(slices.Clone(b.epochs[n][:k]), Epoch{Epoch: epoch, Start: start})
	b.on(n, typed.EpochAdded{Epoch: epoch, Start: start, Entries: int32(k + 1)})
}

// append puts x at the end of n's log: as it is if it has an epoch already.
func (b *builder) append(n id.Node, x *record.Batch, origin event.Origin) *record.Batch {
	c := clusterOf(n)
	if x.LeaderEpoch < 0 {
		x = x.At(b.end(n), b.epoch[c])
	}
	before := b.end(n)
	b.logs[n] = append(slices.Clone(b.logs[n]), x)
	b.on(n, typed.Appended{
		LeaderEpoch:  b.epoch[c],
		BatchEpoch:   x.LeaderEpoch,
		BaseOffset:   x.Base,
		LogEnd:       x.Last + 1,
		ProducerID:   x.ProducerID,
		BaseSequence: x.BaseSequence,
		Origin:       origin,
		Batch:        x,
	})
	if last := b.lastEpoch(n); last != x.LeaderEpoch {
		b.epochs[n] = slices.DeleteFunc(slices.Clone(b.epochs[n]), func(y Epoch) bool {
			return y.Start >= before && y.Epoch > x.LeaderEpoch
		})
		b.addEpoch(n, x.LeaderEpoch, x.Base)
	}
	if x.Control == record.MirrorPidReset {
		b.on(n, typed.ProducersReset{Offset: x.Base})
	}
	return x
}

func (b *builder) highWatermark(n id.Node, to int64) {
	if b.hw[n] != to {
		b.hw[n] = to
		b.on(n, typed.HighWatermark{LeaderEpoch: b.epoch[clusterOf(n)], HighWatermark: to, LogEnd: b.end(n)})
	}
}

// replicate lets the follower of cluster c catch up, and both high watermarks follow.
func (b *builder) replicate(c id.Cluster) {
	n := b.leader[c]
	f := b.other(n)
	b.follow(n, f)
	b.highWatermark(n, b.end(n))
	b.highWatermark(f, b.end(n))
}

func (b *builder) follow(n, f id.Node) {
	c := clusterOf(n)
	fetch := func() {
		b.on(n, typed.FetchAnswered{
			To:               f,
			LeaderEpoch:      b.epoch[c],
			LastFetchedEpoch: b.lastEpoch(f),
			FetchOffset:      b.end(f),
			End:              b.end(n),
			Fetcher:          event.Follower,
		})
	}
	fetch()
	for _, x := range b.logs[n] {
		if x.Base >= b.end(f) {
			b.append(f, x, event.FromLeader)
		}
	}
	fetch()
}

// truncate cuts n's log to end.
func (b *builder) truncate(n id.Node, end int64, cause event.TruncateCause) {
	before := b.end(n)
	b.logs[n] = slices.DeleteFunc(slices.Clone(b.logs[n]), func(x *record.Batch) bool { return x.Last >= end })
	b.epochs[n] = slices.DeleteFunc(slices.Clone(b.epochs[n]), func(x Epoch) bool { return x.Start >= end })
	b.hw[n] = min(b.hw[n], end)
	b.on(n, typed.Truncated{LeaderEpoch: b.epoch[clusterOf(n)], LogEnd: end, LogEndBefore: before, Cause: cause})
}

// data is a batch of n new records; sequence -1 makes it a plain producer's.
func (b *builder) data(client id.Node, n int, producer int64, sequence int32) *record.Batch {
	var records []record.Record
	for range n {
		b.records++
		records = append(records, record.Record{Key: uint64(client) + 1, Value: b.records})
	}
	return record.NewData(producer, int16(min(producer, 0)), sequence, records)
}

// call is a produce up to its first send.
func (b *builder) call(client id.Node, c id.Cluster, x *record.Batch, acks int8) uint32 {
	b.ops++
	op := event.OpOf(uint8(client), b.ops)
	b.on(client, typed.ProduceCalled{
		Op:            op,
		ProducerID:    x.ProducerID,
		ProducerEpoch: int32(x.ProducerEpoch),
		BaseSequence:  x.BaseSequence,
		Records:       x.Count(),
		CRC:           x.CRC,
		Cluster:       c,
		Acks:          acks,
	})
	b.on(client, typed.ProduceSent{Op: op, Broker: b.leader[c], Cluster: c})
	return op
}

func (b *builder) returned(client id.Node, c id.Cluster, op uint32, base int64, code wire.Code) {
	b.on(client, typed.ProduceReturned{Op: op, Broker: b.leader[c], Cluster: c, BaseOffset: base, Code: code})
}

// produce is a whole produce with acks=all of one batch.
func (b *builder) produce(client id.Node, c id.Cluster, x *record.Batch) {
	op := b.call(client, c, x, wire.AcksAll)
	x = b.append(b.leader[c], x, event.FromClient)
	b.replicate(c)
	b.returned(client, c, op, x.Base, wire.OK)
}

// consume reads all that is below the leader's high watermark, from offset from.
func (b *builder) consume(client id.Node, c id.Cluster, from int64) {
	n := b.leader[c]
	b.on(n, typed.FetchAnswered{To: client, LeaderEpoch: b.epoch[c], FetchOffset: from, End: b.end(n), Fetcher: event.Consumer})
	var h uint64
	epoch := int32(-1)
	for _, x := range b.logs[n] {
		if x.Last >= from && x.Last < b.hw[n] {
			h, epoch = event.MixBatch(h, x), x.LeaderEpoch
		}
	}
	b.on(client, typed.ConsumerRead{
		Broker:      n,
		Cluster:     c,
		From:        from,
		To:          b.hw[n],
		LeaderEpoch: epoch,
		Digest:      h,
	})
}

// report lets replicas report themselves.
func (b *builder) report(cause event.ReportCause, nodes ...id.Node) {
	for _, n := range nodes {
		var h uint64
		var last []*record.Batch // the newest batch of each producer above the reset
		for _, x := range b.logs[n] {
			h = event.MixBatch(h, x)
			if x.Control == record.MirrorPidReset {
				last = nil
			}
			if x.HasProducer() {
				last = slices.DeleteFunc(last, func(y *record.Batch) bool { return y.ProducerID == x.ProducerID })
				last = append(last, x)
			}
		}
		b.on(n, typed.ReplicaReported{
			LeaderEpoch:     b.epoch[clusterOf(n)],
			LogStart:        b.starts[n],
			LogEnd:          b.end(n),
			HighWatermark:   b.hw[n],
			EpochEntries:    int32(len(b.epochs[n])),
			ProducerEntries: int32(len(last)),
			Cause:           cause,
			Digest:          h,
		})
		for _, x := range b.epochs[n] {
			b.on(n, typed.EpochReported{Epoch: x.Epoch, Start: x.Start})
		}
		for _, x := range last {
			b.on(n, typed.ProducerReported{
				ProducerID:       x.ProducerID,
				ProducerEpoch:    int32(x.ProducerEpoch),
				LastSequence:     x.LastSequence(),
				TransactionStart: -1,
				LastOffset:       x.Last,
			})
		}
	}
}

// f1 is case F1: three records on A; mirror; stop; one record on B; two more on A that are never mirrored; failback.
func f1() *builder {
	b := &builder{}
	b.boot()
	for i := range 3 {
		b.produce(p1, clusterA, b.data(p1, 1, 7, int32(i)))
	}
	b.start(clusterB, false, 0, event.AlignedToLME)
	b.catchUp(clusterB)
	b.stopMirror(clusterB)
	b.produce(p2, clusterB, b.data(p2, 1, 7, 0))
	b.consume(r1, clusterB, 0)
	b.produce(p1, clusterA, b.data(p1, 1, 7, 3))
	b.produce(p1, clusterA, b.data(p1, 1, 7, 4))
	b.start(clusterA, true, 3, event.Diverged)
	b.catchUp(clusterA)
	b.report(event.ReportEnd, a0, a1, b0, b1)
	return b
}
