package checkers

import (
	"cmp"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// outage is a fault in progress on the link from one node to another, or on a node if both are the same.
type outage struct {
	from, to  id.Node
	hindrance uint8 // an event.Hindrance; 0 for a link
}

// outages is a sorted set. Updates copy it, so clones of a checker can share one.
type outages []outage

// set returns the set with x added or removed.
func (o outages) set(x outage, active bool) outages {
	i, found := slices.BinarySearchFunc(o, x, func(a, b outage) int {
		return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to), cmp.Compare(a.hindrance, b.hindrance))
	})
	switch {
	case active == found:
		return o
	case active:
		return slices.Insert(slices.Clip(o), i, x)
	}
	return slices.Concat(o[:i], o[i+1:])
}

// observe returns the set after e. A delayed link counts as an outage.
func (o outages) observe(e *event.Event) outages {
	switch e.Kind {
	case event.LinkSet:
		return o.set(outage{from: e.Node, to: e.Peer}, e.To == 0 || e.Offset > 0)
	case event.NodeSet:
		return o.set(outage{e.Node, e.Node, e.Cause}, e.To == 1)
	}
	return o
}

func (o outages) appendState(dst []byte) []byte {
	for _, x := range o {
		dst = append(dst, byte(x.from), byte(x.to), x.hindrance)
	}
	return append(dst, byte(len(o)))
}
