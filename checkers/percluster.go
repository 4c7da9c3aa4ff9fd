package checkers

import (
	"slices"

	"mirrorsim/checkers/ledger"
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

func (x *perCluster[T]) clone() perCluster[T] { return perCluster[T]{slices.Clone(x.rows)} }
