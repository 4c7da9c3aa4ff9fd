package calls

import (
	"cmp"
	"encoding/binary"
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// Tracker follows the calls of one run.
type Tracker struct {
	clients     []client     // by node
	assignments []Assignment // oldest first; never changed in place

	subscriptions []Assignment // the next partition of each
	added         []Assignment // of subscriptions, and not yet made

	lastFetched fetchedOffset // only the next event reads it
}

// fetchedOffset is a group's committed offset, or -1, and the event that has reported it.
type fetchedOffset struct {
	event  uint64
	offset int64
}

// client is what the steps have asked of one node, and what has returned.
type client struct {
	asked, returned int
	begun           int  // operations of a producer or group member
	moving          bool // a move step is about to ask for the batches that it has the producer resend
	processor       bool // no step asks for its writes and transactions
	calls           []Call
	resends         resends
	repeatable      []request // of an admin, newest last, at most faults.MostRepeated; never changed in place
}

// request is an admin's request and the number of its results.
type request struct {
	body    wire.Body
	results int
}

// Call is one step's share of a client's operations, or one request of an admin.
type Call struct {
	Step   *format.Step       // nil if a fault made the call
	Number int                // of the step, as expect error counts them
	Op     uint32             // of an admin's request; 0 until it is sent
	Code   wire.Code          // the first error, even if a resend has made up for it
	Topics []wire.TopicResult // of an admin's request

	// Background marks the writes of a running producer. Its application rides out outages, so only a read-only topic counts as its Code.
	Background bool
	refusedAt  uint64 // the event of such a Code

	through int // the client's operations up to this one belong to this call or an earlier one
	missing int // the results that an admin's request lacks
	failed  int // a client's operations that got an error, less those whose batch was resent and acknowledged
	lost    int // the results that a client lacked when it restarted; they never come
}

// Ticket names a call in a tracker and in its clones.
type Ticket struct {
	client id.Node
	index  int
}

// Assignment is one partition of a consume or process step. It may have been added to the topic after that step.
type Assignment struct {
	Step      *format.Step
	Number    int
	Client    id.Node
	Cluster   id.Cluster
	Partition id.Partition
	Code      wire.Code // the error with which the consumer has stopped there, or OK
	Stopped   uint64    // the event of that error

	hadNoOffset bool // at that error; Java's consumer throws NoOffsetForPartitionException then
}

// WhyStopped returns a phrase on the error.
func (x Assignment) WhyStopped() string {
	if x.hadNoOffset {
		return "for lack of a committed offset"
	}
	return "with " + x.Code.String()
}

// New returns a tracker for a world with that many nodes.
func New(nodes int) Tracker { return Tracker{clients: make([]client, nodes)} }

// Ask records that a step asks n operations of a client, or of an admin a request with n results.
func (t *Tracker) Ask(step *format.Step, number int, node id.Node, n int) Ticket {
	c := &t.clients[node]
	c.asked += n
	c.calls = append(c.calls, Call{Step: step, Number: number, through: c.asked, missing: n})
	return Ticket{node, len(c.calls) - 1}
}

// AskInBackground is [Tracker.Ask] for a running producer.
func (t *Tracker) AskInBackground(step *format.Step, number int, node id.Node, n int) Ticket {
	k := t.Ask(step, number, node, n)
	t.clients[node].calls[k.index].Background = true
	return k
}

// Assign records that a consume step gives a partition to a client.
func (t *Tracker) Assign(x Assignment) { t.assignments = append(t.assignments, x) }

// SetMoving says whether a producer is resending batches for a move step, which asks for them afterwards.
func (t *Tracker) SetMoving(node id.Node, moving bool) { t.clients[node].moving = moving }

// Remember keeps an admin's request if a fault may repeat it. Those are the requests about mirrors and their topics.
func (t *Tracker) Remember(admin id.Node, body wire.Body, results int) {
	switch body.(type) {
	case *wire.MirrorTopicsRequest, *wire.CreateMirrorRequest, *wire.DeleteMirrorRequest:
	default:
		return
	}
	c := &t.clients[admin]
	if len(c.repeatable) == faults.MostRepeated {
		c.repeatable = c.repeatable[1:]
	}
	c.repeatable = append(slices.Clip(c.repeatable), request{body, results})
}

// Remembered returns the nth last request that Remember has kept, counting from 1. The body is nil if there are fewer.
func (t *Tracker) Remembered(admin id.Node, nth int) (body wire.Body, results int) {
	kept := t.clients[admin].repeatable
	if nth > len(kept) {
		return nil, 0
	}
	x := kept[len(kept)-nth]
	return x.body, x.results
}

// Observe takes the next event.
func (t *Tracker) Observe(e *event.Event) {
	switch e.Kind {
	case event.OffsetFetched:
		t.lastFetched = fetchedOffset{e.Index, typed.AsOffsetFetched(e).Offset}
	case event.ConsumerMoved:
		t.consumerMoved(e.Node, e.Index, typed.AsConsumerMoved(e))
	case event.Crashed:
		t.clients[e.Node].crashed()
		t.unsubscribe(func(x Assignment) bool { return x.Client == e.Node })
	case event.Started:
		t.clients[e.Node].restarted()
	case event.AdminCalled:
		t.clients[e.Node].adminCalled(typed.AsAdminCalled(e).Op)
	case event.AdminReturned:
		t.clients[e.Node].adminReturned(typed.AsAdminReturned(e))
	case event.ProcessorAssigned:
		t.clients[e.Node].processor = true
	case event.ProduceCalled, event.TransactionCalled, event.GroupCalled:
		if c := &t.clients[e.Node]; !c.processor || e.Kind == event.GroupCalled {
			c.operationCalled()
		}
	case event.BatchSent:
		if c := &t.clients[e.Node]; !c.processor {
			c.resends.sent(typed.AsBatchSent(e))
		}
	case event.ProduceReturned:
		if c := &t.clients[e.Node]; !c.processor {
			c.produceReturned(e.Index, typed.AsProduceReturned(e))
		}
	case event.TransactionReturned, event.GroupReturned:
		if c := &t.clients[e.Node]; !c.processor || e.Kind == event.GroupReturned {
			code, _ := typed.Code(e)
			c.operationReturned(code)
		}
	}
}

// consumerMoved credits an error to the step that last assigned the partition.
func (t *Tracker) consumerMoved(node id.Node, index uint64, moved typed.ConsumerMoved) {
	if moved.Code == wire.OK {
		return
	}
	if t.clients[node].processor { // any error shuts it down
		t.Unsubscribe(node, moved.Cluster)
	}
	for i, x := range slices.Backward(t.assignments) {
		if x.Client == node && x.Cluster == moved.Cluster && x.Partition == moved.Partition {
			t.assignments = slices.Clone(t.assignments)
			t.assignments[i].Code, t.assignments[i].Stopped = moved.Code, index
			t.assignments[i].hadNoOffset = t.lastFetched == fetchedOffset{index - 1, -1}
			return
		}
	}
}

// adminCalled gives an operation to the oldest call without one, because an admin sends its requests in the order of the steps.
func (c *client) adminCalled(op uint32) {
	for i := range c.calls {
		switch c.calls[i].Op {
		case op: // another topic of the same request
			return
		case 0:
			c.calls[i].Op = op
			return
		}
	}
}

// adminReturned takes one result of a request. A request about a partition has it for that partition's topic.
func (c *client) adminReturned(result typed.AdminReturned) {
	c.returned++
	for i := range c.calls {
		if x := &c.calls[i]; x.Op == result.Op {
			x.Code = cmp.Or(x.Code, result.Code)
			x.Topics = append(x.Topics, wire.TopicResult{Topic: result.Topic, Code: result.Code})
			x.missing--
			return
		}
	}
}

// operationCalled counts an operation. A producer that renumbers a failed batch sends it as an operation that no step asked for. Its
// first result is then taken back, or every later result would be credited to the wrong step.
func (c *client) operationCalled() {
	if c.begun < c.asked || c.moving {
		c.begun++
	} else if c.returned > 0 {
		c.returned--
	}
}

// operationReturned credits the result of an operation to the oldest call that waits for one, and returns its index.
func (c *client) operationReturned(code wire.Code) (call int, ok bool) {
	c.returned++
	for i := range c.calls {
		if x := &c.calls[i]; x.through >= c.returned {
			if code != wire.OK {
				x.fail(code)
			}
			return i, true
		}
	}
	return 0, false
}

func (c *Call) fail(code wire.Code) {
	c.failed++
	if !c.Background || code == wire.ReadOnlyTopic {
		c.Code = cmp.Or(c.Code, code)
	}
}

// crashed writes off what a running producer had under way, so that a later step does not wait for it.
func (c *client) crashed() {
	if n := len(c.calls); n > 0 && c.calls[n-1].Background {
		c.begun, c.returned = c.asked, c.asked
	}
}

// restarted gives up the operations that a client lost in its crash, or was asked for while it was down. Their calls stay incomplete,
// and later results go to later calls.
func (c *client) restarted() {
	for i := range c.calls {
		if x := &c.calls[i]; x.through > c.returned && !x.Background {
			x.lost = x.through - c.returned
		}
	}
	c.begun, c.returned = c.asked, c.asked
}

// produceReturned takes the result of a batch. An acknowledgement makes up for the earlier errors of that batch, and of no other.
func (c *client) produceReturned(index uint64, result typed.ProduceReturned) {
	call, credited := c.operationReturned(result.Code)
	switch {
	case result.Code == wire.OK:
		for _, i := range c.resends.acknowledge(result.Op) {
			c.calls[i].failed--
		}
	case credited:
		c.resends.fail(result.Op, call)
		if x := &c.calls[call]; x.Background && x.Code != wire.OK {
			x.refusedAt = cmp.Or(x.refusedAt, index)
		}
	}
}

// Clone returns an independent copy.
func (t *Tracker) Clone() Tracker {
	c := Tracker{slices.Clone(t.clients), slices.Clip(t.assignments), slices.Clone(t.subscriptions), slices.Clone(t.added), t.lastFetched}
	for i := range c.clients {
		list := slices.Clone(c.clients[i].calls)
		for k := range list {
			list[k].Topics = slices.Clip(list[k].Topics)
		}
		c.clients[i].calls = list
		c.clients[i].resends = t.clients[i].resends.clone()
	}
	return c
}

// AppendState appends the results so far, and the subscriptions.
func (t *Tracker) AppendState(dst []byte) []byte {
	for i := range t.clients {
		dst = append(dst, byte(t.clients[i].returned))
		for k := range t.clients[i].calls {
			x := &t.clients[i].calls[k]
			dst = append(dst, byte(x.Code), byte(x.missing), byte(x.lost))
			for _, r := range x.Topics {
				dst = append(dst, byte(r.Topic>>8), byte(r.Topic), byte(r.Code))
			}
		}
	}
	for _, x := range slices.Concat(t.subscriptions, t.added) {
		dst = binary.LittleEndian.AppendUint32(append(dst, byte(x.Client), byte(x.Cluster)), x.Partition.Word())
	}
	return dst
}
