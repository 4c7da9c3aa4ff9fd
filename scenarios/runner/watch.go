package runner

import (
	"cmp"
	"slices"
	"sync/atomic"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/expiry"
	"mirrorsim/scenarios/runner/internal/filter"
	"mirrorsim/scenarios/runner/internal/measure"
	"mirrorsim/sim"
)

// watch is what a world's history goes to: the checkers' suite, the results of the scenario's steps, and, when somebody
// tells the story, a listener.
type watch struct {
	suite    *checkers.Suite
	cover    measure.Covering
	reach    measure.Reaching
	cost     measure.Costing
	lean     bool                 // cover, reach and cost are nobody's business
	cluster  []id.Cluster         // by node
	clients  []clientWork         // by node
	cross    *checkers.CrossCheck // nil: nobody asked for it
	listen   func(*event.Event)
	topics   []namedTopic          // in the order in which the names were first used
	bare     func(id.Topic) string // the name of a topic, also of one that was created anew
	points   []pointReached        // so far
	last     pointReached          // where the last event was: its node and partition
	waiting  waitingPartition      // since the previous turn
	idle     idleness
	offsets  expiry.Offsets
	filters  filter.Groups
	consumed []consumption // oldest first; never changed in place
	holders  atomic.Int32  // how many worlds share it at most; 0: it is one world's alone

	led    bool    // a mirrored partition has entered a state, so its leader has run
	breach *breach // nil unless a leader under test has ended the run

	invariants []*invariantRun // not cloned
}

// clientWork is what the steps have asked of one client, and what has returned.
type clientWork struct {
	asked, returned int
	begun           int  // operations of a producer or group member
	moving          bool // a move step is about to ask for the batches that it has the producer resend
	steps           []stepWork
	mirrored        []oldRequest // the last mirror requests of an admin's steps, newest last, at most faults.MostRepeated
}

// oldRequest is a request that an admin may be asked to repeat, and how many results it has.
type oldRequest struct {
	request wire.Body
	results int
}

// stepWork is one step's share of a client's operations: those that return up to the upto-th, or of an admin its request.
type stepWork struct {
	of         *format.Step // nil: the act is no step of a scenario
	step, upto int
	op         uint32             // of an admin's request; 0 before it is called
	waits      int                // results of an admin's request that have not come yet
	code       wire.Code          // the first error
	topics     []wire.TopicResult // of an admin's request
}

// done tells whether all of the step's operations have returned. Requests of one admin may return in another order.
func (s *stepWork) done(c *clientWork) bool {
	if s.op != 0 {
		return s.waits == 0
	}
	return c.returned >= s.upto
}

// ask notes that a step, which is that of the scenario, asks n operations of a client, or of an admin a request with n results,
// and answers which of the client's steps it is.
func (w *watch) ask(of *format.Step, step int, client id.Node, n int) int {
	c := &w.clients[client]
	c.asked += n
	c.steps = append(c.steps, stepWork{of: of, step: step, upto: c.asked, waits: n})
	return len(c.steps) - 1
}

// remember keeps a request of a step for a script that repeats it: those that start, stop, pause, resume and recover topics, and
// that create and delete mirrors.
func (w *watch) remember(admin id.Node, request wire.Body, results int) {
	switch request.(type) {
	case *wire.MirrorTopicsRequest, *wire.CreateMirrorRequest, *wire.DeleteMirrorRequest:
	default:
		return
	}
	c := &w.clients[admin]
	if len(c.mirrored) == faults.MostRepeated {
		c.mirrored = c.mirrored[1:]
	}
	c.mirrored = append(slices.Clip(c.mirrored), oldRequest{request, results}) // clipped: a fork may append too
}

// requested is the nth last of what an admin remembers, from 1, and how many results it has; nil if that is too far back.
func (w *watch) requested(admin id.Node, nth int) (request wire.Body, results int) {
	old := w.clients[admin].mirrored
	if nth > len(old) {
		return nil, 0
	}
	x := old[len(old)-nth]
	return x.request, x.results
}

// result is the first error code of a step's operations, and whether all have returned. A step without any is never done.
// The result of a consume step is the error with which its consumer has stopped so far.
func (w *watch) result(step int) (code wire.Code, done bool) {
	done, asked := true, false
	for i := range w.clients {
		for _, s := range w.clients[i].steps {
			if s.step != step {
				continue
			}
			asked = true
			done = done && s.done(&w.clients[i])
			code = cmp.Or(code, s.code)
		}
	}
	for _, x := range w.consumed {
		if x.step == step {
			asked, code = true, cmp.Or(code, x.code)
		}
	}
	return code, done && asked
}

// Observe takes in the next event of the history.
func (w *watch) Observe(e *event.Event) {
	w.suite.Observe(e)
	for _, x := range w.invariants {
		x.observe(w.suite.Ledger(), e)
	}
	if w.cross != nil {
		w.cross.Observe(e)
	}
	if !w.lean {
		w.cover.Observe(w.suite.Ledger(), e)
		w.reach.Observe(w.suite.Ledger(), w.cluster, e)
		w.cost.Observe(w.suite.Ledger(), e)
	} else if e.Kind == event.PointReached {
		w.reach.Node = e.Node // who is there
	}
	w.note(e)
	w.idle.observe(e)
	switch e.Kind {
	case event.GroupStored, event.OffsetStored:
		w.observeOffsets(e)
	case event.GroupFilterChanged, event.MirrorRemoved:
		w.filters.Observe(w.cluster[e.Node], e)
	case event.TopicCreated:
		w.topicCreated(topicOn{w.cluster[e.Node], w.bare(e.Partition.Topic)}, e.Partition.Topic)
	case event.StateEntered:
		w.led = true
		w.stateEntered(e)
	case event.ConsumerMoved:
		w.consumerMoved(e.Node, typed.AsConsumerMoved(e))
	case event.AdminCalled:
		w.clients[e.Node].called(typed.AsAdminCalled(e).Op)
	case event.AdminReturned:
		w.clients[e.Node].adminReturned(typed.AsAdminReturned(e))
	case event.ProduceCalled, event.TransactionCalled, event.GroupCalled:
		w.clients[e.Node].operationCalled()
	case event.ProduceReturned, event.TransactionReturned, event.GroupReturned:
		code, _ := typed.Code(e)
		w.clients[e.Node].operationReturned(code)
	}
	if w.listen != nil {
		w.listen(e)
	}
}

// called takes the operation of the next step of an admin: requests are called in the order of the steps.
func (c *clientWork) called(op uint32) {
	for i := range c.steps {
		switch c.steps[i].op {
		case op: // another topic of the same request
			return
		case 0:
			c.steps[i].op = op
			return
		}
	}
}

// adminReturned takes one result of a request. One that is not for topics has it for the topic of its partition.
func (c *clientWork) adminReturned(result typed.AdminReturned) {
	c.returned++
	for i := range c.steps {
		if s := &c.steps[i]; s.op == result.Op {
			s.code = cmp.Or(s.code, result.Code)
			s.topics = append(s.topics, wire.TopicResult{Topic: result.Topic, Code: result.Code})
			s.waits--
			return
		}
	}
}

// operationCalled counts an operation. A producer that renumbers a failed batch sends it as an operation that no step asked for. Its
// first result is then taken back, or every later result would be credited to the wrong step.
func (c *clientWork) operationCalled() {
	if c.begun < c.asked || c.moving {
		c.begun++
	} else if c.returned > 0 {
		c.returned--
	}
}

// operationReturned takes the result of an operation for the oldest step that waits for one.
func (c *clientWork) operationReturned(code wire.Code) {
	c.returned++
	for i := range c.steps {
		if s := &c.steps[i]; s.upto >= c.returned {
			s.code = cmp.Or(s.code, code)
			return
		}
	}
}

// topicResult is the result of a step for the topic that is meant; ok is false while it is pending, or when the step has
// none for it.
func (w *watch) topicResult(step int, is func(id.Topic) bool) (code wire.Code, ok bool) {
	for i := range w.clients {
		for _, s := range w.clients[i].steps {
			for _, r := range s.topics {
				if s.step == step && is(r.Topic) {
					return r.Code, true
				}
			}
		}
	}
	return wire.OK, false
}

// Share says that one more world holds it, and that clones will be taken, by several goroutines at a time.
func (w *watch) Share() {
	if w.holders.Load() == 0 {
		w.holders.Store(1)
		w.suite.Share()
	}
	w.holders.Add(1)
}

// Own is the watch itself if no other world holds it and nobody listens to it, or else a clone. A world gives up its hold only when
// it has its clone, so that nobody changes what is being cloned.
func (w *watch) Own() sim.Monitor {
	if n := w.holders.Load(); n == 0 || n == 1 && w.listen == nil && w.cross == nil && w.invariants == nil {
		w.holders.Store(0)
		return w
	}
	c := w.Clone()
	w.holders.Add(-1)
	return c
}

// Clone is a copy that nobody listens to, and that is not cross-checked: a CrossCheck watches one run from its start.
func (w *watch) Clone() sim.Monitor {
	c := &watch{
		suite:    w.suite.Clone(),
		lean:     w.lean,
		cover:    w.cover,
		reach:    w.reach,
		cost:     w.cost,
		cluster:  w.cluster,
		clients:  slices.Clone(w.clients),
		points:   slices.Clip(w.points),
		last:     w.last,
		waiting:  w.waiting,
		topics:   slices.Clone(w.topics),
		bare:     w.bare,
		led:      w.led,
		breach:   w.breach,
		idle:     w.idle,
		filters:  w.filters,
		consumed: slices.Clip(w.consumed),
		offsets:  w.offsets.Clone(),
	}
	if !w.lean {
		c.cover, c.reach, c.cost = w.cover.Clone(), w.reach.Clone(), w.cost.Clone()
	}
	for i := range c.clients {
		steps := slices.Clone(c.clients[i].steps)
		for k := range steps {
			steps[k].topics = slices.Clip(steps[k].topics)
		}
		c.clients[i].steps = steps
	}
	return c
}

// AppendState appends all that a later verdict depends on.
func (w *watch) AppendState(dst []byte) []byte {
	dst = w.suite.AppendState(dst)
	for i := range w.clients {
		dst = append(dst, byte(w.clients[i].returned))
		for k := range w.clients[i].steps {
			x := &w.clients[i].steps[k]
			dst = append(dst, byte(x.code), byte(x.waits))
			for _, r := range x.topics {
				dst = append(dst, byte(r.Topic>>8), byte(r.Topic), byte(r.Code))
			}
		}
	}
	for _, x := range w.topics {
		dst = append(dst, byte(x.on.cluster), byte(x.topic>>8), byte(x.topic))
	}
	return dst
}
