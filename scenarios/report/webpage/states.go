package webpage

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/report/internal/inspect"
)

// logTail is how many batches of each log the node state lists. The picture of the logs has them all.
const logTail = 100

// states is the node state of a partition over time. Each part is stored when it changes.
type states struct {
	Sides    []snapshots[inspect.Partition] `json:"sides"`    // by cluster, without the replicas
	Replicas []snapshots[*inspect.Replica]  `json:"replicas"` // by broker; nil while it has none

	// What may have changed since it was last read.
	staleSides    uint64 // a bit for each cluster
	staleReplicas id.Set
}

// snapshots is [changes] for a value that has slices or pointers.
type snapshots[T interface{ Equal(other T) bool }] []change[T]

func (s *snapshots[T]) set(index uint64, value T) {
	if n := len(*s); n == 0 || !value.Equal((*s)[n-1].Value) {
		*s = append(*s, change[T]{index, value})
	}
}

// markStale notes the state that e may have changed.
func (t *trace) markStale(e *event.Event) {
	switch e.Kind {
	case event.FetchAnswered:
	case event.Crashed, event.Started:
		for _, p := range t.Partitions {
			t.markSides(p)
			t.markReplica(p, e.Node)
		}
	case event.IntentChanged, event.IntentSeen, event.ConfigChanged:
		for _, p := range t.byTopic[e.Partition.Topic] {
			t.markSides(p)
			t.markReplica(p, e.Node)
		}
	case event.TopicRemoved:
		for _, p := range t.byTopic[e.Partition.Topic] {
			t.markWhole(p)
		}
	default:
		t.markPartition(e)
	}
}

// markPartition is markStale for an event that concerns one partition at most.
func (t *trace) markPartition(e *event.Event) {
	number, shown := t.numbers[e.Partition]
	if !shown {
		if e.Kind == event.PartitionChanged || e.Kind == event.CoordinatorLoaded { // of an internal topic, so a coordinator has changed
			for _, p := range t.Partitions {
				t.markSides(p)
			}
		}
		return
	}
	p := t.Partitions[number]
	t.markReplica(p, e.Node)
	switch e.Kind {
	case event.PartitionChanged: // it can make any replica an old leader
		t.markWhole(p)
	case event.Appended, event.HighWatermark, event.EpochAdded, event.MirrorFetched, event.ConsumerRead,
		event.ProduceCalled, event.ProduceSent, event.ProduceReturned: // the most frequent kinds, which no side shows
	default:
		if layout := t.run.Layout(); int(e.Node) < layout.Brokers {
			t.markSide(p, layout.Cluster[e.Node]) // a broker changes nothing on another cluster
		} else {
			t.markSides(p)
		}
	}
}

func (t *trace) markWhole(p *partition) {
	t.markSides(p)
	for n := range id.Node(t.run.Layout().Brokers) {
		t.markReplica(p, n)
	}
}

func (t *trace) markSides(p *partition) {
	for c := range p.States.Sides {
		t.markSide(p, id.Cluster(c))
	}
}

func (t *trace) markSide(p *partition, c id.Cluster) {
	t.enlist(p)
	p.States.staleSides |= 1 << c
}

// markReplica ignores a node that is no broker.
func (t *trace) markReplica(p *partition, n id.Node) {
	if int(n) < t.run.Layout().Brokers {
		t.enlist(p)
		p.States.staleReplicas = p.States.staleReplicas.With(n)
	}
}

// enlist keeps the invariant that t.stale has each partition with something stale once.
func (t *trace) enlist(p *partition) {
	if p.States.staleSides == 0 && p.States.staleReplicas == 0 {
		t.stale = append(t.stale, p)
	}
}

// readStates stores what is stale. It holds from the first event of the step that has just ended, as for run --at.
func (t *trace) readStates(id.Duration, bool) {
	for _, p := range t.stale {
		s := &p.States
		for n := range id.Node(len(s.Replicas)) {
			if s.staleReplicas.Has(n) {
				s.Replicas[n].set(t.settled, t.probe.Replica(n, p.id, logTail))
			}
		}
		for c := range s.Sides {
			if s.staleSides&(1<<c) != 0 {
				s.Sides[c].set(t.settled, t.probe.Side(id.Cluster(c), p.id))
			}
		}
		s.staleSides, s.staleReplicas = 0, 0
	}
	t.stale = t.stale[:0]
	t.settled = uint64(len(t.times))
}
