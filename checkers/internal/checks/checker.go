package checks

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// Checker judges one family of properties by the facts that it reads.
type Checker interface {
	Properties() []property.ID
	// Kinds are the kinds of events that Observe is called with.
	Kinds() []event.Kind
	// Observe judges e, which l has folded in already.
	Observe(l *ledger.Ledger, e *event.Event, r *Reporter)
	// Finish judges what can only be judged at the end. It changes nothing.
	Finish(l *ledger.Ledger, r *Reporter)
	// Clone is a copy of which neither side sees the other's changes.
	Clone() Checker
	// AppendState appends what a later verdict depends on, without indexes and times.
	AppendState(dst []byte) []byte
}

// Defaults supplies the methods that most checkers have no use for. Embed it.
type Defaults struct{}

// Finish judges nothing.
func (Defaults) Finish(*ledger.Ledger, *Reporter) {}

// AppendState appends nothing. A checker with a field that affects a later verdict needs its own.
func (Defaults) AppendState(dst []byte) []byte { return dst }

// PerCluster is a checker's state of each partition on each cluster, made at first sight.
type PerCluster[T any] struct{ Rows []T }

// At returns the state of a partition on a cluster. The pointer is valid until the next call.
func (x *PerCluster[T]) At(l *ledger.Ledger, pt *ledger.Part, c id.Cluster) *T {
	k := int(pt.Slot)*l.Clusters + int(c)
	for len(x.Rows) <= k {
		var fresh T
		x.Rows = append(x.Rows, fresh)
	}
	return &x.Rows[k]
}

// Copy returns a shallow copy of every row.
func (x *PerCluster[T]) Copy() PerCluster[T] { return PerCluster[T]{slices.Clone(x.Rows)} }
