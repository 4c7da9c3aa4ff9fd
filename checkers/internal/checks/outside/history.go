package outside

import (
	"maps"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// history is the events, indexed by what they are about.
type history struct {
	Setup
	timeline
	result Result

	requests     []*call // of operators, one for each topic
	sends        []*send
	sendsOf      map[record.Record][]*send
	transactions []*transaction
	cleanings    []cleaning
	included     map[inclusion]bool
	topics       []id.Topic
	keys         []key // of writes, in order of appearance
	writes       map[key][]write

	reads     []*read
	lastRound int             // where the last round of the read-back begins
	leaders   map[place]*read // its first read_uncommitted read of each log
	promoted  map[place]int   // see findPromotions
	answers   []answer
	final     map[key]answer // its first answer about each key
}

// place is a partition on one cluster.
type place struct {
	cluster   id.Cluster
	partition id.Partition
}

// call is an operation. One that never returned counts as timed out at the end of the history.
type call struct {
	place
	called, returned int
	code             wire.Code

	admin      typed.AdminCalled // of an operator's request
	acks       int8              // of a produce request
	baseOffset int64             // that a produce request was told
}

// send is a batch that a producer has sent.
type send struct {
	*call
	batch       *record.Batch
	transaction *transaction // nil if the batch is not transactional
}

// inclusion is a topic or group that a mirror's patterns select.
type inclusion struct {
	cluster id.Cluster
	mirror  id.Mirror
	topic   id.Topic
	group   id.Node
}

// operation identifies a call. A request has one result for each topic.
type operation struct{ op, topic uint32 }

// index builds the history. Unless complete is set, it omits polls and non-transactional records, which are most of the work.
func index(setup Setup, events []event.Event, complete bool) *history {
	h := &history{Setup: setup, timeline: newTimeline(events), sendsOf: map[record.Record][]*send{}, included: map[inclusion]bool{},
		writes: map[key][]write{}, leaders: map[place]*read{}, final: map[key]answer{}, promoted: map[place]int{}, lastRound: len(events)}
	calls := h.pairCalls()
	h.indexSends(calls, complete)
	h.indexWrites(calls)
	h.indexReads(complete)
	h.indexAnswers()
	h.findPromotions()
	return h
}

// placeOf returns the partition that e is about. A client names the cluster, and an admin belongs to one.
func (h *history) placeOf(e *event.Event) place {
	if e.Kind.Group() == event.ClientEvents || e.Kind == event.OffsetValue {
		cluster, _ := typed.Cluster(e)
		return place{cluster, e.Partition}
	}
	return place{h.Cluster[e.Node], e.Partition}
}

// pairCalls returns, by position, the call that an event begins or gives an argument of. It also finds the last round.
func (h *history) pairCalls() []*call {
	calls := make([]*call, len(h.events))
	open := map[operation]*call{}
	var round int32
	for at := range h.events {
		e := &h.events[at]
		number, _ := typed.Op(e)
		op := operation{number, uint32(e.Partition.Topic)}
		switch e.Kind {
		case event.ProduceCalled, event.TransactionCalled, event.AdminCalled:
			calls[at] = h.newCall(at)
			open[op] = calls[at]
		case event.ProduceReturned, event.TransactionReturned, event.AdminReturned:
			if c := open[op]; c != nil {
				c.finish(at, e)
				delete(open, op)
			}
		case event.ClusterRead:
			if listing := typed.AsClusterRead(e); listing.Round != round {
				round, h.lastRound = listing.Round, at
			}
		case event.TopicFilterValue: // its request names no topic
			calls[at] = open[operation{op: number}]
		default:
			if number != 0 {
				calls[at] = open[op]
			}
		}
		if t := e.Partition.Topic; t != 0 && !slices.Contains(h.topics, t) {
			h.topics = append(h.topics, t)
		}
	}
	return calls
}

// newCall returns the call that begins at position at. It counts as timed out until it is finished.
func (h *history) newCall(at int) *call {
	e := &h.events[at]
	c := &call{place: h.placeOf(e), called: at, returned: h.end(), code: wire.RequestTimedOut}
	switch e.Kind {
	case event.AdminCalled:
		c.admin = typed.AsAdminCalled(e)
	case event.ProduceCalled:
		c.acks = typed.AsProduceCalled(e).Acks
	}
	return c
}

// finish records the result e, which is at position at.
func (c *call) finish(at int, e *event.Event) {
	c.returned = at
	c.code, _ = typed.Code(e)
	if e.Kind == event.ProduceReturned {
		c.baseOffset = typed.AsProduceReturned(e).BaseOffset
	}
}

// producer is what has one transaction at a time: a client, or the instance of a processor on one cluster.
type producer struct {
	client  id.Node
	cluster id.Cluster
}

// indexSends groups the batches by record and by transaction.
func (h *history) indexSends(calls []*call, complete bool) {
	commits := map[id.Node]bool{} // a batch that expires unsent has no producer fields, so its client tells whether it is transactional
	processors := map[id.Node]bool{}
	for at := range h.events {
		switch e := &h.events[at]; e.Kind {
		case event.TransactionCalled:
			commits[e.Node] = true
		case event.ProcessorAssigned:
			processors[e.Node] = true
		}
	}
	open := map[producer]*transaction{}
	producerOf := func(client id.Node, c id.Cluster) producer {
		if processors[client] {
			return producer{client, c}
		}
		return producer{client, anyCluster}
	}
	current := func(p producer) *transaction {
		if open[p] == nil {
			open[p] = &transaction{}
			h.transactions = append(h.transactions, open[p])
		}
		return open[p]
	}
	for at, c := range calls {
		switch e := &h.events[at]; {
		case e.Kind == event.BatchSent && c != nil:
			s := &send{call: c, batch: typed.AsBatchSent(e).Batch}
			if s.batch.Transactional || commits[e.Node] {
				s.transaction = current(producerOf(e.Node, c.cluster))
				s.transaction.sends = append(s.transaction.sends, s)
			}
			h.sends = append(h.sends, s)
			for _, r := range s.batch.Records {
				if complete || s.transaction != nil {
					h.sendsOf[r] = append(h.sendsOf[r], s)
				}
			}
		case e.Kind == event.TransactionCalled && typed.AsTransactionCalled(e).Commit:
			current(producerOf(e.Node, typed.AsTransactionCalled(e).Cluster)).commit = c
		case e.Kind == event.TransactionReturned:
			result := typed.AsTransactionReturned(e)
			p := producerOf(e.Node, result.Cluster)
			if t := open[p]; t != nil {
				t.ended = result.Code == wire.OK && at < h.lastRound
			}
			delete(open, p)
		case e.Kind == event.Crashed:
			maps.DeleteFunc(open, func(p producer, _ *transaction) bool { return p.client == e.Node })
		}
	}
}
