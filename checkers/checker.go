package checkers

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// Checker judges one family of properties by the facts that it reads.
type Checker interface {
	Properties() []ID
	// Kinds are the kinds of events that Observe is called with.
	Kinds() []event.Kind
	// Observe judges e, which l has folded in already.
	Observe(l *Ledger, e *event.Event, r *Reporter)
	// Finish judges what can only be judged at the end. It changes nothing.
	Finish(l *Ledger, r *Reporter)
	// Clone is a copy of which neither side sees the other's changes.
	Clone() Checker
	// AppendState appends what a later verdict depends on, without indexes and times.
	AppendState(dst []byte) []byte
}

// plain supplies the methods that most checkers have no use for.
type plain struct{}

func (plain) Finish(*Ledger, *Reporter)     {}
func (plain) AppendState(dst []byte) []byte { return dst }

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
