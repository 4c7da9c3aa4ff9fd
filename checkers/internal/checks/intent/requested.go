package intent

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

const (
	// eventsPerRequest is how many attempts one request may cause on a partition. A start, the most expensive one, causes about 30.
	eventsPerRequest = 40

	// requestAftermath is how long after its response a request may still cause attempts.
	requestAftermath = 250 * id.Millisecond
)

// requestedWork lists the recent requests of operators and applications. The work that they ask for is no busy loop.
// Each one excuses a bounded number of events for a bounded time, so it cannot hide a loop that continues on its own.
type requestedWork []requested

// requested is an admin request for one topic, or a group member's commit or leave.
type requested struct {
	op        uint32
	cluster   id.Cluster
	partition id.Partition
	scope     requestScope
	until     id.Duration // the end of its aftermath; 0 while it has no response
}

// requestScope says where a request can cause work. A change to a source causes work on its mirrors too.
type requestScope uint8

const (
	onPartition requestScope = iota // on every cluster
	onTopic                         // on every cluster
	onCluster
)

var requestKinds = []event.Kind{event.AdminCalled, event.AdminReturned, event.GroupCalled, event.GroupReturned}

// observe tracks a call or its response, and reports whether e was one.
func (w *requestedWork) observe(l *ledger.Ledger, e *event.Event) bool {
	switch e.Kind {
	case event.AdminCalled, event.GroupCalled:
		*w = slices.DeleteFunc(*w, func(x requested) bool { return x.endedBefore(e.At - e.At%id.Second) })
		if e.Kind == event.GroupCalled || !typed.AsAdminCalled(e).Request.Is(wire.DescribeMirrors) {
			op, _ := typed.Op(e)
			cluster, _ := typed.Cluster(e)
			*w = append(*w, requested{op: op, cluster: cluster, partition: e.Partition, scope: scopeOf(l, e)})
		}
	case event.AdminReturned, event.GroupReturned:
		op, _ := typed.Op(e)
		i := slices.IndexFunc(*w, func(x requested) bool { return x.op == op && x.partition.Topic == e.Partition.Topic })
		if i >= 0 {
			(*w)[i].until = e.At + requestAftermath
		}
	default:
		return false
	}
	return true
}

func scopeOf(l *ledger.Ledger, e *event.Event) requestScope {
	if pt := l.Seek(e.Partition); pt == nil || l.Topic(pt).Internal { // a coordinator serves any partition of its cluster
		return onCluster
	}
	if e.Kind == event.AdminCalled {
		switch call := typed.AsAdminCalled(e); {
		case call.Patterns:
			return onCluster
		case call.Request.Is(wire.ElectLeaders), call.Request.Is(wire.AlterPartitionReassignments):
			return onPartition
		}
	}
	return onTopic
}

func (x *requested) endedBefore(t id.Duration) bool { return x.until != 0 && x.until < t }

// allowance returns how many events the requests explain on partition p of cluster c, in the second that contains now.
// p is zero for a group or a mirror.
func (w requestedWork) allowance(c id.Cluster, p id.Partition, now id.Duration) (events int) {
	for i := range w {
		if x := &w[i]; x.affects(c, p) && !x.endedBefore(now-now%id.Second) {
			events += eventsPerRequest
		}
	}
	return events
}

func (x *requested) affects(c id.Cluster, p id.Partition) bool {
	switch x.scope {
	case onPartition:
		return x.partition == p
	case onTopic:
		return x.partition.Topic == p.Topic || p.Topic == 0 && x.cluster == c
	}
	return x.cluster == c
}

// appendState does not depend on the order of the requests.
func (w requestedWork) appendState(dst []byte) []byte {
	var sum uint64
	for _, x := range w {
		sum += event.Mix(event.Mix(0, uint64(x.partition.Word())+1), uint64(x.cluster)<<16|uint64(x.scope)<<8|id.Bit64(x.until == 0))
	}
	return ledger.Words(dst, sum)
}
