package inspect

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/outage"
	"mirrorsim/model/event"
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

	targets []outage.Target // that it still affects; none for a fault of messages
	event   uint64          // the last one that began it on a target
	catch   *sim.Catch      // of a fault of messages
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

// trackFault begins the outage that a line tells of, if it does.
func (p *Probe) trackFault(x *narrate.Line, text string) {
	if x.Kind.Group() != event.WorldEvents {
		return
	}
	p.endOutages()
	o := Outage{Text: text}
	for _, fault := range p.run.Ledger().Outages {
		onLink := fault.Kind == outage.Link && fault.Began >= x.Index && slices.Contains(x.Links, [2]id.Node{fault.From, fault.To})
		if fault.Active && (fault.Began == x.Index || onLink) {
			o.targets, o.event = append(o.targets, fault.Target), max(o.event, fault.Began)
		}
	}
	if o.targets != nil {
		p.begin(o)
	}
}

// endOutages ends those whose faults are over, or have been replaced by later ones.
func (p *Probe) endOutages() {
	p.end(func(o *Outage) bool {
		o.targets = slices.DeleteFunc(o.targets, func(on outage.Target) bool {
			fault := p.run.Ledger().Outages.Active(on)
			return fault == nil || fault.Began > o.event
		})
		return o.catch == nil && len(o.targets) == 0
	})
}

// trackCatches begins and ends the outages of message faults, which have no events of their own until they catch a message.
func (p *Probe) trackCatches() {
	var waiting []sim.Catch
	for c := range p.run.World().Catches { // slices.Collect would allocate after every step
		waiting = append(waiting, c)
	}
	p.end(func(o *Outage) bool {
		if o.catch == nil {
			return false
		}
		i := slices.IndexFunc(waiting, o.isOf)
		if i >= 0 {
			waiting = slices.Delete(waiting, i, i+1)
		} else if o.catch.Nth == 0 { // otherwise the row of the caught message shows the end
			p.emit(&Row{Kind: Recovery, Node: "network", Text: "no longer " + p.describeCatch(*o.catch)})
		}
		return i < 0
	})
	for _, c := range waiting {
		text := p.describeCatch(c)
		p.begin(Outage{Text: "network " + text, catch: &c})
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
