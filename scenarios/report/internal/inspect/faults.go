package inspect

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/narrate"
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
}

// outageKey matches the event that ends a fault with the one that began it.
type outageKey struct {
	kind      event.Kind
	node      id.Node
	hindrance event.Hindrance // of a NodeSet
	offset    int64           // of a corrupted batch
}

func (p *Probe) begin(o Outage) {
	o.Since, o.First, o.Active = p.run.World.Now(), p.last, true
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
	var waiting []string
	for c := range p.run.World.Catches {
		effect := [...]string{event.Lost: "drop", event.Late: "delay", event.Twice: "duplicate"}[c.Effect]
		form := "%ss every %v %s"
		if c.Nth > 0 {
			form = "will %s one %v %s"
		}
		waiting = append(waiting, fmt.Sprintf(form, effect, p.run.Names.Request(c.API.String()), p.teller.Links(c.Links)))
	}
	p.end(func(o *Outage) bool {
		if o.key.kind != event.Caught {
			return false
		}
		i := slices.IndexFunc(waiting, func(text string) bool { return "network "+text == o.Text })
		if i >= 0 {
			waiting = slices.Delete(waiting, i, i+1)
		} else if text := strings.TrimPrefix(o.Text, "network "); !strings.HasPrefix(text, "will") { // or else the message's row says so
			p.emit(&Row{Kind: Recovery, Node: "network", Text: "no longer " + text})
		}
		return i < 0
	})
	for _, text := range waiting {
		p.begin(Outage{Text: "network " + text, key: outageKey{kind: event.Caught}})
		p.emit(&Row{Kind: Fault, Node: "network", Text: text})
	}
}
