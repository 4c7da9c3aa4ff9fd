package check

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// Outage is a fault in progress on the link from one node to another, or on a node if both are the same.
type Outage struct {
	From, To  id.Node
	hindrance event.Hindrance // 0 for a link
	Cut       bool            // the link is down, and not only slow
}

// Outages is a set. Updates change it in place.
type Outages []Outage

// After returns the set with the fault that e starts or ends.
func (o Outages) After(e *event.Event) Outages {
	var x Outage
	var active bool
	switch e.Kind {
	case event.LinkSet:
		link := typed.AsLinkSet(e)
		x = Outage{From: e.Node, To: link.To, Cut: !link.Up}
		active = !link.Up || link.Delay > 0
	case event.NodeSet:
		fault := typed.AsNodeSet(e)
		x = Outage{From: e.Node, To: e.Node, hindrance: fault.Hindrance}
		active = fault.Begins
	default:
		return o
	}
	o = slices.DeleteFunc(o, func(y Outage) bool { return y.From == x.From && y.To == x.To && y.hindrance == x.hindrance })
	if active {
		return append(o, x)
	}
	return o
}

// AppendState appends the set to a fingerprint.
func (o Outages) AppendState(dst []byte) []byte {
	var sum uint64 // in any order
	for _, x := range o {
		sum += event.Mix(uint64(x.From)<<32|uint64(x.To), uint64(x.hindrance)<<1|id.Bit64(x.Cut))
	}
	return ledger.Words(dst, sum)
}
