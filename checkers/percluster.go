package checkers

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// perCluster is a checker's state of each partition on each cluster, made at first sight.
type perCluster[T any] struct{ rows []T }

func (x *perCluster[T]) at(l *Ledger, pt *ledger.Part, c id.Cluster) *T {
	k := int(pt.Slot)*l.Clusters + int(c)
	for len(x.rows) <= k {
		var fresh T
		x.rows = append(x.rows, fresh)
	}
	return &x.rows[k]
}

// place is the partition and the cluster that e is of: false where there is none, and where e deletes a topic, which is
// forgotten.
func (x *perCluster[T]) place(l *Ledger, e *event.Event) (pt *ledger.Part, c id.Cluster, ok bool) {
	c = l.Cluster(e.Node)
	switch {
	case c == ledger.NoCluster:
		return nil, c, false
	case e.Kind == event.TopicRemoved:
		x.drop(l, e)
		return nil, c, false
	}
	return l.Part(e.Partition), c, true
}

// drop forgets the topic that e says was deleted, on that cluster.
func (x *perCluster[T]) drop(l *Ledger, e *event.Event) {
	c := l.Cluster(e.Node)
	for _, pt := range l.Parts {
		if pt.ID.Topic == e.Partition.Topic && c != ledger.NoCluster {
			var fresh T
			*x.at(l, pt, c) = fresh
		}
	}
}

func (x *perCluster[T]) clone() perCluster[T] { return perCluster[T]{slices.Clone(x.rows)} }
