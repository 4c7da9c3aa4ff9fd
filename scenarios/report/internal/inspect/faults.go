package inspect

import (
	"fmt"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/sim"
)

// Outage is a fault from its beginning to its end.
type Outage struct {
	Text   string      `json:"text"`
	Since  id.Duration `json:"since_us"`
	First  uint64      `json:"-"` // the events at which it began and ended
	Last   uint64      `json:"-"`
	Active bool        `json:"-"`

	key   outageKey
	links [][2]id.Node // that it still affects
	catch sim.Catch    // of a message fault
}

// outageKey matches the event that ends a fault with the one that began it.
type outageKey struct {
	kind      event.Kind
	node      id.Node
	hindrance event.Hindrance // of a NodeSet
	offset    int64           // of a corrupted batch
}

func (p *Probe) begin(o Outage) {
	o.Since, o.First, o.Active = p.run.World().Now(), p.last, true
	p.Outages, p.active = append(p.Outages, &o), append(p.active, &o)
}

func (p *Probe) end(over func(*Outage) bool) {
	p.active = slices.DeleteFunc(p.active, func(o *Outage) bool {
		o.Last, o.Active = p.last, !over(o)
		return !o.Active
	})
}

// trackFault begins or ends the outages that a line tells of.
func (p *Probe) trackFault(x *narrate.Line, text string) {
	key := outageKey{kind: x.Kind, node: x.Node}
	var begins bool
	switch x.Kind {
	case event.LinkSet:
		begins = narrate.Faulty(typed.AsLinkSet(&x.Event))
	case event.Crashed, event.Started:
		key.kind, begins = event.Crashed, x.Kind == event.Crashed
		pause := outageKey{kind: event.NodeSet, node: x.Node, hindrance: event.Paused}
		p.end(func(o *Outage) bool { return o.key == pause })
	case event.NodeSet:
		fault := typed.AsNodeSet(&x.Event)
		key.hindrance, begins = fault.Hindrance, fault.Begins
	case event.Corrupted:
		flip := typed.AsCorrupted(&x.Event)
		key.offset, begins = flip.BaseOffset, flip.Corrupt
	default:
		return
	}
	p.end(func(o *Outage) bool {
		if o.key.kind != event.LinkSet {
			return o.key == key
		}
		o.links = slices.DeleteFunc(o.links, func(link [2]id.Node) bool { return slices.Contains(x.Links, link) })
		return len(o.links) == 0
	})
	if begins {
		p.begin(Outage{Text: text, key: key, links: slices.Clone(x.Links)})
	}
}

// trackCatches begins and ends the outages of message faults, which have no events of their own until they catch a message.
func (p *Probe) trackCatches() {
	waiting := slices.Collect(p.run.World().Catches)
	p.end(func(o *Outage) bool {
		if o.key.kind != event.Caught {
			return false
		}
		i := slices.IndexFunc(waiting, o.isOf)
		if i >= 0 {
			waiting = slices.Delete(waiting, i, i+1)
		} else if o.catch.Nth == 0 { // otherwise the row of the caught message shows the end
			p.emit(&Row{Kind: Recovery, Node: "network", Text: "no longer " + p.describeCatch(o.catch)})
		}
		return i < 0
	})
	for _, c := range waiting {
		text := p.describeCatch(c)
		p.begin(Outage{Text: "network " + text, key: outageKey{kind: event.Caught}, catch: c})
		p.emit(&Row{Kind: Fault, Node: "network", Text: text})
	}
}

// isOf reports whether o is the outage of a message fault. Nth counts down while the fault waits, so its value is not compared.
func (o *Outage) isOf(c sim.Catch) bool {
	return c.Effect == o.catch.Effect && c.API == o.catch.API && (c.Nth == 0) == (o.catch.Nth == 0) && slices.Equal(c.Links, o.catch.Links)
}

func (p *Probe) describeCatch(c sim.Catch) string {
	effect := [...]string{event.Lost: "drop", event.Late: "delay", event.Twice: "duplicate"}[c.Effect]
	form := "%ss every %v %s"
	if c.Nth > 0 {
		form = "will %s one %v %s"
	}
	return fmt.Sprintf(form, effect, p.run.Layout().Names.Request(c.API.String()), p.teller.Links(c.Links))
}
