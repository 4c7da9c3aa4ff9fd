package client

import (
	"slices"

	"mirrorsim/model/assert"
	"mirrorsim/model/disk"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/setting"
	"mirrorsim/model/wire"
)

// ConsumerSpec is how a consumer is configured.
type ConsumerSpec struct {
	Clusters []Cluster // by id.Cluster: every one that a command may name
	Settings *setting.Settings
}

// phase is what a consumer does with a partition.
type phase uint8

const (
	locating   phase = iota // it asks for an end of the log to start from
	validating              // it asks where the epoch of its position ends
	fetching
	resuming // of a group: it waits for the committed offset
	stopped  // by an error that it was not configured to pass over, or by a ReportCommand
)

// reader is a consumer's reading of one partition of one cluster. Its position carries the leader epoch of the record
// before it. Like Java's consumer, it checks that epoch only after it has learned of a new leader epoch, and never in a fetch (KIP-320).
type reader struct {
	metadata  metadata
	committed bool // isolation.level=read_committed
	reset     wire.Reset
	phase     phase
	latest    bool    // which end to locate
	retrying  bool    // back-off: nothing is asked
	inSession bool    // a read_committed fetch has been answered
	tries     uint8   // failed requests since the last good answer
	peer      id.Node // who was asked last
	position  int64
	epoch     int32  // of the record before the position, -1 if there is none
	checkedIn int32  // the leader epoch that the consumer knew when it sent its last request
	asking    uint32 // the correlation of the request under way, 0 if there is none

	// A processor has polled records whose transaction has not ended. Java's consumer resets and validates a position only in poll, so
	// until then the position moves by fetches alone.
	processing bool

	// Of a group: the position that is committed, and the one of the commit under way, each with its epoch.
	saved, asked           int64
	savedEpoch, askedEpoch int32
}

// consumer is Kafka's consumer with assigned partitions; that of a group is made of it.
type consumer struct {
	base
	readers       []reader // by cluster and partition
	transactional bool     // it reads for a processor, whose producer commits the offsets
}

// NewConsumer boots a consumer. It takes *wire.ConsumeCommand and *wire.ReportCommand.
func NewConsumer(spec ConsumerSpec) node.Boot {
	return func(self id.Node, d *disk.Disk, _ *node.Effects) node.Node {
		return &consumer{base: newBase(self, d, spec.Clusters, spec.Settings)}
	}
}

// Step handles a command, an answer or a timer.
func (c *consumer) Step(in node.Input, out *node.Effects) {
	switch body := in.Body.(type) {
	case *wire.ConsumeCommand:
		c.consume(body, out)
	case *wire.FetchResponse:
		if r := c.answered(body.Correlation, out); r != nil {
			c.fetched(r, body, out)
		}
	case *wire.ListOffsetsResponse:
		if r := c.answered(body.Correlation, out); r != nil {
			c.located(r, body, out)
		}
	case *wire.OffsetForLeaderEpochResponse:
		if r := c.answered(body.Correlation, out); r != nil {
			c.validated(r, body, out)
		}
	case *wire.MetadataResponse:
		c.metadataAnswered(body, out)
	case *wire.ReportCommand:
		for i := range c.readers {
			c.readers[i].stop(out)
			c.readers[i].metadata.stop(out)
		}
	case nil:
		c.fired(in.Timer, out)
	default:
		assert.That(false, "a consumer receives only consume commands, report commands and responses")
	}
}

// consume starts to read a partition from the command's offset, or else where the reset policy says. One that is being read already
// starts again.
func (c *consumer) consume(cmd *wire.ConsumeCommand, out *node.Effects) {
	r := c.reader(cmd.Cluster, cmd.Partition)
	r.stop(out)
	*r = reader{metadata: r.metadata, committed: cmd.ReadCommitted, reset: cmd.Reset, peer: id.None, epoch: -1}
	if cmd.Seek {
		r.seek(cmd.Offset, out)
	} else {
		r.resetPosition(wire.OffsetOutOfRange, out) // without a policy, Kafka's NoOffsetForPartitionException
	}
	c.ask(r, out)
}

// seek is KafkaConsumer.seek with a plain offset. The position has no leader epoch, so it is never validated.
func (r *reader) seek(offset int64, out *node.Effects) {
	r.position, r.phase = offset, fetching
	move := r.move(wire.OK)
	move.Seek = true
	out.Report(move.Pack())
}

// reader finds or makes the reader of a partition of a cluster.
func (c *consumer) reader(cluster id.Cluster, p id.Partition) *reader {
	assert.That(int(cluster) < len(c.clusters), "a consumer knows every cluster that a command names")
	i, found := slices.BinarySearchFunc(c.readers, p, func(r reader, p id.Partition) int { return r.metadata.compare(cluster, p) })
	if !found {
		r := reader{metadata: newMetadata(cluster, p), phase: stopped, peer: id.None, epoch: -1}
		c.readers = slices.Insert(c.readers, i, r)
	}
	return &c.readers[i]
}

// ask sends the next request of a reader, if there is a leader to ask and nothing else under way. Every fetch carries the
// leader epoch that the consumer knows, so that a zombie leader finds out on any of them (KAFKA-9338).
func (c *consumer) ask(r *reader, out *node.Effects) {
	if r.phase >= resuming || r.asking != 0 || r.retrying || !r.metadata.known(&c.base, out) {
		return
	}
	if r.phase == fetching && r.epoch >= 0 && r.checkedIn != r.metadata.epoch {
		r.phase = validating
	}
	if r.processing && r.phase != fetching {
		return
	}
	r.asking, r.peer = c.nextCorrelation(), r.metadata.leader
	r.checkedIn = r.metadata.epoch
	switch r.phase {
	case locating:
		out.Send(r.peer, &wire.ListOffsetsRequest{Partition: r.metadata.partition, Earliest: !r.latest,
			ReadCommitted: r.committed, Correlation: r.asking})
	case validating:
		out.Send(r.peer, &wire.OffsetForLeaderEpochRequest{Partition: r.metadata.partition, CurrentLeaderEpoch: r.metadata.epoch,
			LeaderEpoch: r.epoch, Correlation: r.asking})
	default:
		out.Send(r.peer, &wire.FetchRequest{Partition: r.metadata.partition, Replica: id.None,
			CurrentLeaderEpoch: r.metadata.epoch, LastFetchedEpoch: -1, FetchOffset: r.position,
			MaxWait: c.settings.FetchMaxWait, ReadCommitted: r.committed, NewSession: r.committed && !r.inSession, Correlation: r.asking})
	}
	out.Arm(r.timer(requestTimer), c.settings.RequestTimeout, 0)
}

// answered finds the reader that waits for this answer; nil when the answer is late, or a duplicate.
func (c *consumer) answered(correlation uint32, out *node.Effects) *reader {
	for i := range c.readers {
		if r := &c.readers[i]; r.asking != 0 && r.asking == correlation {
			r.asking = 0
			out.Cancel(r.timer(requestTimer))
			return r
		}
	}
	return nil
}

// fetched takes the answer to a fetch. An answer about leader epochs never moves the position: the broker or the consumer
// is behind, so the consumer looks for the leader and asks again (KAFKA-9840).
// It returns the batches that a processor gets, and nil for any other consumer.
func (c *consumer) fetched(r *reader, f *wire.FetchResponse, out *node.Effects) (polled []*record.Batch) {
	r.inSession = r.committed
	deliver := func(b *record.Batch) {
		if c.transactional {
			polled, r.processing = append(polled, b), true
		}
	}
	switch {
	case f.Code == wire.OffsetOutOfRange:
		r.resetPosition(wire.OffsetOutOfRange, out)
	case f.Code != wire.OK || !r.read(f, deliver, out):
		c.retry(r, out)
		return polled
	}
	r.tries = 0
	c.ask(r, out)
	return polled
}

// validated takes the end of the position's epoch, as Kafka's SubscriptionState.maybeCompleteValidation does. A position above that
// end moves down to it, whatever the reset policy. Without a policy the consumer stops there, so that the application may decide.
func (c *consumer) validated(r *reader, v *wire.OffsetForLeaderEpochResponse, out *node.Effects) {
	if v.Code != wire.OK {
		c.retry(r, out)
		return
	}
	r.phase, r.tries = fetching, 0
	switch {
	case v.EndOffset < 0:
		r.resetPosition(wire.LogTruncation, out)
	case v.EndOffset < r.position:
		r.position, r.epoch = v.EndOffset, v.LeaderEpoch
		if r.reset == wire.NoReset {
			r.fail(wire.LogTruncation, out)
			return
		}
		r.moved(wire.OK, out)
	}
	c.ask(r, out)
}

// resetPosition gives up the position. The reset policy says where reading goes on. Without one, reading ends with the error.
func (r *reader) resetPosition(code wire.Code, out *node.Effects) {
	if r.reset == wire.NoReset {
		r.fail(code, out)
		return
	}
	r.phase, r.latest = locating, r.reset == wire.ResetLatest
}

// fail ends the reading with an error for the application.
func (r *reader) fail(code wire.Code, out *node.Effects) {
	r.phase = stopped
	r.moved(code, out)
}

// read takes the batches from the position on. In read_committed the application gets neither control batches nor those of
// aborted transactions, and the event's digest is of what it gets; otherwise it is of all of them. It answers false when it
// came to a batch that does not have its CRC (check.crcs): it is asked for again.
func (r *reader) read(f *wire.FetchResponse, deliver func(*record.Batch), out *node.Effects) bool {
	from, digest, intact := r.position, uint64(0), true
	skip := aborted{pending: f.Aborted}
	for _, b := range f.Batches {
		if intact = b.Intact(); !intact {
			break
		}
		hidden := r.committed && skip.hides(b)
		if b.Last < r.position {
			continue // it ends below a position inside the first batch of the answer
		}
		if !hidden {
			digest = event.MixBatch(digest, b)
			out.Report(typed.BatchPolled{Batch: b}.Pack())
			deliver(b)
		}
		r.position, r.epoch = b.Last+1, b.LeaderEpoch
	}
	if r.position == from {
		return intact
	}
	out.Report(typed.ConsumerRead{
		Partition:     r.metadata.partition,
		Cluster:       r.metadata.cluster,
		Broker:        r.peer,
		From:          from,
		To:            r.position,
		LeaderEpoch:   r.epoch,
		ReadCommitted: r.committed,
		Digest:        digest,
	}.Pack())
	return intact
}

// located takes the end of the log that was asked for as the position. As in Kafka's consumer, a reset position has no epoch
// to validate; the epoch of the response only updates the metadata.
func (c *consumer) located(r *reader, l *wire.ListOffsetsResponse, out *node.Effects) {
	if l.Code != wire.OK {
		c.retry(r, out)
		return
	}
	// The last stable offset can be below the log start offset, so a reset can return the offset that was just refused.
	refused := r.committed && r.latest && l.Offset == r.position
	r.position, r.epoch, r.phase, r.tries = l.Offset, -1, fetching, 0
	r.metadata.seen(l.LeaderEpoch)
	r.moved(wire.OK, out)
	if refused {
		c.retry(r, out)
		return
	}
	c.ask(r, out)
}

// moved reports the position: that reading goes on from there, or the error that ended it.
func (r *reader) moved(code wire.Code, out *node.Effects) { out.Report(r.move(code).Pack()) }

func (r *reader) move(code wire.Code) typed.ConsumerMoved {
	return typed.ConsumerMoved{
		Partition:      r.metadata.partition,
		Cluster:        r.metadata.cluster,
		Position:       r.position,
		Epoch:          r.epoch,
		Code:           code,
		ReadCommitted:  r.committed,
		ResetsToLatest: r.reset == wire.ResetLatest,
	}
}

// retry asks for the leader again at once, and repeats the request after a back-off.
func (c *consumer) retry(r *reader, out *node.Effects) {
	r.metadata.refresh(&c.base, out)
	r.retrying = true
	c.armBackoff(r.timer(retryTimer), &r.tries, out)
}

func (c *consumer) metadataAnswered(m *wire.MetadataResponse, out *node.Effects) {
	for i := range c.readers {
		if r := &c.readers[i]; r.metadata.asking != 0 && r.metadata.asking == m.Correlation {
			r.metadata.answered(&c.base, m, out)
			c.ask(r, out)
			return
		}
	}
}

func (c *consumer) fired(t node.Timer, out *node.Effects) {
	k, cluster := splitKind(t)
	r := c.reader(cluster, t.Partition)
	switch k {
	case requestTimer:
		r.asking = 0
		c.retry(r, out)
	case retryTimer:
		r.retrying = false
		c.ask(r, out)
	default:
		r.metadata.fired(&c.base, k, r.phase != stopped, out)
	}
}

// stop gives up the request under way.
func (r *reader) stop(out *node.Effects) {
	if r.asking != 0 {
		out.Cancel(r.timer(requestTimer))
	}
	if r.retrying {
		out.Cancel(r.timer(retryTimer))
	}
	r.asking, r.retrying, r.phase = 0, false, stopped
}

func (r *reader) timer(k timerKind) node.Timer { return r.metadata.timer(k) }

// Clone is a deep copy. A client keeps nothing on its disk.
func (c *consumer) Clone(*disk.Disk) node.Node {
	d := *c
	d.readers = slices.Clone(c.readers)
	return &d
}

// AppendState appends all that the consumer's future depends on, without correlations.
func (c *consumer) AppendState(dst []byte) []byte {
	for i := range c.readers {
		r := &c.readers[i]
		dst = r.metadata.appendState(dst)
		dst = word(dst, uint64(r.position))
		dst = word(dst, uint64(uint32(r.epoch))<<32|uint64(r.phase)<<24|uint64(r.reset)<<16|uint64(r.peer)<<8|uint64(r.tries))
		dst = word(dst, uint64(uint32(r.checkedIn))<<32|flags(r.committed, r.latest, r.retrying, r.asking != 0, r.processing, r.inSession))
		dst = word(dst, uint64(r.saved))
		dst = word(dst, uint64(r.asked))
		dst = word(dst, uint64(uint32(r.savedEpoch))<<32|uint64(uint32(r.askedEpoch)))
	}
	return dst
}

// Waits says of each partition that is neither being fetched nor given up what it waits for.
func (c *consumer) Waits(names *id.Names, yield func(what string) bool) {
	for i := range c.readers {
		r := &c.readers[i]
		what := r.waitsFor(names)
		if what == "" {
			continue
		}
		if !yield("reading " + describe(r.metadata.cluster, r.metadata.partition) + " waits for " + what) {
			return
		}
	}
}

func (r *reader) waitsFor(names *id.Names) string {
	switch {
	case r.phase == stopped:
		return ""
	case r.phase == resuming:
		return "the committed offset"
	case r.metadata.leader == id.None:
		return "leader discovery"
	case r.retrying:
		return "its back-off"
	case r.phase == validating:
		return "the end of its position's leader epoch from " + names.Node(r.peer)
	case r.phase == locating:
		return "the log end offset from " + names.Node(r.peer)
	}
	return ""
}
