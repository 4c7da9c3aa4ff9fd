package linearize

import (
	"maps"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// clients holds the requests of a partition's producers and consumers.
type clients struct {
	produces  map[content]*produce
	waiting   map[uint32]*produce    // with acks=all, by operation
	invalid   map[batchID]defect     // appends that no produce explains
	responses map[id.Node][]response // by consumer, since its last read
	expired   int64                  // the highest log start of any replica: Kafka may forget the producers below it
}

func newClients() clients {
	return clients{produces: map[content]*produce{}, waiting: map[uint32]*produce{}, invalid: map[batchID]defect{},
		responses: map[id.Node][]response{}}
}

// content identifies a batch across retries.
type content struct {
	crc      uint32
	sequence int32
	producer int64
}

func contentOf(b *record.Batch) content { return content{b.CRC, b.BaseSequence, b.ProducerID} }

// produce is a batch that a client has sent.
type produce struct {
	content  content
	client   id.Node
	called   uint64
	waiting  int // operations
	appended bool
	offsets  []int64 // at which it was committed, on any branch
}

// response is a fetch response on its way to a consumer.
type response struct {
	broker id.Node
	offset int64
	at     uint64
	served crossLog // the broker's log
	log    *branch
}

// keptResponses bounds the responses kept per consumer. A duplicated request has several, and any of them may arrive.
const keptResponses = 16

func (c *CrossCheck) observeClient(e *event.Event) {
	switch e.Kind {
	case event.ProduceCalled:
		c.produceCalled(e)
	case event.ProduceReturned:
		c.produceReturned(e)
	case event.ConsumerRead:
		c.consumerRead(e)
	}
}

// produceCalled notes a batch that a client sends. With acks=all, its result is judged too.
func (c *CrossCheck) produceCalled(e *event.Event) {
	call := typed.AsProduceCalled(e)
	p := c.partition(call.Cluster, call.Partition)
	key := content{crc: call.CRC, sequence: call.BaseSequence, producer: call.ProducerID}
	if p.produces[key] == nil {
		p.produces[key] = &produce{content: key, client: e.Node, called: e.Index}
	}
	if x := p.produces[key]; call.Acks == wire.AcksAll {
		p.waiting[call.Op] = x
		x.waiting++
	}
}

// expire forgets the completed produces that have no batch at or above a log start.
func (p *partition) expire(start int64) {
	if start > p.expired {
		p.expired = start
		maps.DeleteFunc(p.produces, func(_ content, x *produce) bool {
			return x.waiting == 0 && len(x.offsets) > 0 && slices.Max(x.offsets) < start
		})
	}
}

// validate notes a client's batch that r must not append. It becomes a violation if it is committed.
func (p *partition) validate(r *replica, b *record.Batch) {
	same := func(old *record.Batch) bool {
		return contentOf(old) == contentOf(b) && old.Base >= p.expired && !r.resetAfter(old.Base)
	}
	switch x := p.produces[contentOf(b)]; {
	case b.Base != r.end:
		p.invalid[idOf(b)] = "the log did not end there"
	case !b.HasProducer() || x == nil && p.expired > 0:
	case x == nil:
		p.invalid[idOf(b)] = "no producer sent the batch"
	case x.appended && slices.ContainsFunc(r.Chain, same):
		p.invalid[idOf(b)] = "the log already has this idempotent batch"
	default:
		x.appended = true
	}
}

func (s *crossLog) resetAfter(offset int64) bool {
	return slices.ContainsFunc(s.from(offset), func(b *record.Batch) bool { return b.Control == record.MirrorPidReset })
}

// hasResetAfter reports whether a broker's replica has a reset marker at or after an offset.
func (p *partition) hasResetAfter(broker id.Node, offset int64) bool {
	return int(broker) < len(p.replicas) && p.replicas[broker] != nil && p.replicas[broker].resetAfter(offset)
}

// produceReturned requires an acknowledgement with acks=all to belong to a committed append. Other outcomes promise nothing.
func (c *CrossCheck) produceReturned(e *event.Event) {
	result := typed.AsProduceReturned(e)
	p, base := c.partition(result.Cluster, result.Partition), result.BaseOffset
	x := p.waiting[result.Op]
	if x == nil {
		return
	}
	delete(p.waiting, result.Op)
	x.waiting--
	if result.Code != wire.OK || slices.Contains(x.offsets, base) {
		return
	}
	at := p.newest().log.from(base)
	held := len(at) > 0 && at[0].Base == base
	if held && contentOf(at[0]) == x.content {
		return // the retry of a batch that the producer first sent to the mirror's source
	}
	removed := base < p.newest().log.end && (len(at) == 0 || at[0].Base > base) // by retention or compaction
	twin := removed || held && at[0].ProducerID == x.content.producer && at[0].BaseSequence == x.content.sequence
	if c.producerStateDamaged(p, e.Node) && twin && !p.hasResetAfter(result.Broker, base) {
		return // the fault removed a reset marker or a producer's epoch bump, so the leader took the batch for a duplicate of another
	}
	a := &appendAct{defect: uncommittedAck, node: e.Node, base: base}
	c.tellLog(p.newest().log, e.Node, a, x.called, e.Index)
}

// fetchAnswered keeps a response that may carry records to a consumer, with a snapshot of the log that served it.
func (p *partition) fetchAnswered(r *replica, fetch typed.FetchAnswered, at uint64) {
	if fetch.Fetcher != event.Consumer || fetch.Code != wire.OK || fetch.FetchOffset >= r.end || r.leads == nil {
		return
	}
	kept := p.responses[fetch.To]
	kept = kept[max(0, len(kept)+1-keptResponses):]
	p.responses[fetch.To] = append(kept, response{broker: r.node, offset: fetch.FetchOffset, at: at, served: r.crossLog, log: r.leads})
}

// consumerRead adds a read to the branch that served it.
func (c *CrossCheck) consumerRead(e *event.Event) {
	read := typed.AsConsumerRead(e)
	p := c.partition(read.Cluster, read.Partition)
	a := &fetchAct{"the records returned differ from the committed records", e.Node, read.From, read.To}
	var match response
	for _, x := range p.responses[e.Node] {
		if x.broker != read.Broker || x.offset != read.From {
			continue
		}
		match = x
		if read.To <= min(x.served.end, x.log.end) && p.delivered(&x.served, read) &&
			p.divergence(&x.served, &x.log.crossLog, read.From, read.To) == read.To {
			a.defect = ""
			break
		}
	}
	p.responses[e.Node] = p.responses[e.Node][:0]
	if match.log != nil {
		c.tellLog(match.log, e.Node, a, match.at, e.Index)
	}
}

// delivered reports whether a consumer may have got its batches from the log s. It is also true where s cannot tell: for
// deleted records that a restart brought back, and for read_committed if a transaction's marker may be gone.
func (p *partition) delivered(s *crossLog, read typed.ConsumerRead) bool {
	digest, batches := uint64(0), s.from(read.From)
	for i, b := range batches {
		if b.Base >= read.To {
			break
		}
		visible := !read.ReadCommitted || b.IsData()
		if read.ReadCommitted && visible && b.Transactional {
			k := slices.IndexFunc(batches[i:], func(m *record.Batch) bool {
				return m.Control == record.MirrorPidReset || !m.IsData() && m.ProducerID == b.ProducerID
			})
			if k < 0 || batches[i+k].Control == record.MirrorPidReset || len(p.cleaned) > 0 {
				return true
			}
			visible = batches[i+k].Control == record.Commit
		}
		if visible {
			digest = event.MixBatch(digest, b)
		}
	}
	return digest == read.Digest || read.From < s.start
}
