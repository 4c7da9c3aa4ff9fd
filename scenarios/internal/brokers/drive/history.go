package drive

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/brokers/outcome"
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

func (h *history) cluster(name string) uint8 { return uint8(slices.Index(h.names.Clusters, name)) }

func (h *history) mirror(name string) id.Mirror {
	return id.Mirror(slices.Index(h.names.Mirrors, name))
}

func (h *history) partition(tp format.TP) id.Partition {
	_, p := outcome.Locate(h.names, tp)
	return p
}

// client records an event of a client about tp.
func (h *history) client(name string, tp format.TP, e event.Event) {
	e.From, e.Partition = h.cluster(tp.Cluster), h.partition(tp)
	h.add(h.node(name), e)
}

// request records an operator's call about tp, with the values that it carries. The returned function records its result.
func (h *history) request(tp format.TP, call event.Event, values ...event.Event) func(error) error {
	op := h.ops.Add(1)
	add := func(e event.Event) {
		e.Op, e.Partition = op, h.partition(tp)
		h.add(h.admin(tp.Cluster), e)
	}
	call.Kind = event.AdminCalled
	add(call)
	for _, e := range values {
		add(e)
	}
	return func(err error) error {
		add(event.Event{Kind: event.AdminReturned, Mirror: call.Mirror, To: codeOf(err)})
		return err
	}
}
