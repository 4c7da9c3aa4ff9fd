package drive

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/brokers/internal/outcome"
	"mirrorsim/scenarios/format"
)

// history records a real run as the events that the outside view reads, with the model's ids.
type history struct {
	names *id.Names
	begun time.Time
	ops   atomic.Uint32

	mu     sync.Mutex
	events []event.Event
}

func newHistory(p *outcome.Prediction) *history {
	h := &history{names: p.Topology.Names, begun: time.Now()}
	for _, e := range p.Declared {
		h.add(e.Node, e)
	}
	return h
}

func (h *history) add(by id.Node, e event.Event) {
	h.mu.Lock()
	defer h.mu.Unlock()
	e.Node, e.Index, e.At = by, uint64(len(h.events)+1), id.Duration(time.Since(h.begun).Microseconds())
	h.events = append(h.events, e)
}

func (h *history) node(name string) id.Node { return id.Node(slices.Index(h.names.Nodes, name)) }

func (h *history) admin(cluster string) id.Node {
	return h.node((&format.Cluster{Name: cluster}).Admin())
}

func (h *history) broker(cluster string, broker int32) id.Node {
	return h.node((&format.Cluster{Name: cluster}).Node(int(broker)))
}

func (h *history) cluster(name string) id.Cluster {
	return id.Cluster(slices.Index(h.names.Clusters, name))
}

func (h *history) mirror(name string) id.Mirror {
	return id.Mirror(slices.Index(h.names.Mirrors, name))
}

func (h *history) partition(tp format.TP) id.Partition {
	_, p := outcome.Locate(h.names, tp)
	return p
}

// adminCall is an operator's request whose call is in the history.
type adminCall struct {
	history   *history
	admin     id.Node
	op        uint32
	partition id.Partition
	mirror    id.Mirror
}

// request records an operator's call about tp. It fills in the Op, Topic and Index of called.
func (h *history) request(tp format.TP, called typed.AdminCalled) adminCall {
	call := adminCall{history: h, admin: h.admin(tp.Cluster), op: h.ops.Add(1), partition: h.partition(tp), mirror: called.Mirror}
	called.Op = call.op
	called.Topic, called.Index = call.partition.Topic, call.partition.Index
	h.add(call.admin, called.Pack())
	return call
}

// carries records a value that the request carries. The value's Op must be c.op.
func (c adminCall) carries(value typed.Event) { c.history.add(c.admin, value.Pack()) }

// done records the request's result, and returns err.
func (c adminCall) done(err error) error {
	c.history.add(c.admin, typed.AdminReturned{
		Op:     c.op,
		Topic:  c.partition.Topic,
		Index:  c.partition.Index,
		Mirror: c.mirror,
		Code:   codeOf(err),
	}.Pack())
	return err
}
