package inspect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim"
)

// Probe follows one run. Set its functions, call Attach, and run with those options.
type Probe struct {
	// Row is called for each row of the trace, in order.
	Row func(*Row)
	// Between is called between two steps, when the state can be read. The world then goes on to time next, or the run ends.
	Between func(next id.Duration, end bool)
	// NoMessages saves the time to describe messages. It may be set during the run.
	NoMessages bool
	// OnlyNews leaves out the messages that are idle or internal.
	OnlyNews bool

	Outages []*Outage // so far

	run      runner.View
	otherTap sim.Tap // that the options had, or nil
	teller   narrate.Teller
	feed     *narrate.Feed
	last     uint64 // the number of the last event
	active   []*Outage
	polls    pollHistory
	violated []string
	fallen   int         // how many of those are built-in properties
	pending  [][2]string // violations that have no row yet: property and sentence
	over     bool
}

// Attach adds the probe to o. It keeps the tap, observers, rules, leader and invariants that o has.
func (p *Probe) Attach(o *runner.Options) {
	p.otherTap, o.Tap = o.Tap, p
	*o = o.With(runner.Hooks{OnEvent: p.event, OnStep: p.note})
	WatchLeader(o, p.exchanged)
	o.Protocol.Rules, o.Invariants = p.observeRules(o.Protocol.Rules), slices.Clone(o.Invariants)
	for i, x := range o.Invariants {
		if x.Check == nil && x.NewCheck == nil {
			continue
		}
		check := x.Check
		if check == nil {
			check = x.NewCheck()
		}
		o.Invariants[i].NewCheck, o.Invariants[i].Check = nil, func(l *checkers.Ledger, e *event.Event) error {
			err := check(l, e)
			if err != nil {
				p.pending = append(p.pending, [2]string{x.Name, err.Error()})
			}
			return err
		}
	}
}

// Run returns the run, once it has been prepared.
func (p *Probe) Run() runner.View { return p.run }

// LastEvent returns the number of the last event so far.
func (p *Probe) LastEvent() uint64 { return p.last }

// Violated returns the properties that have been violated so far, and runner.Expectation if one is unmet.
func (p *Probe) Violated() []string { return p.violated }

// Cited returns the number of the event at which a trace places a violation that it did not see happen.
func (p *Probe) Cited(v *property.Violation) uint64 { return cmp.Or(slices.Max(v.Events[:]), p.last) }

func (p *Probe) event(v runner.View, e *event.Event) {
	if p.last = e.Index; v.Booted() && !p.over {
		p.feed.Add(v.Ledger(), e)
	}
}

func (p *Probe) note(v runner.View, note runner.Note) {
	if number, text, begins := runner.Heading(note); begins {
		if !p.over {
			p.settle(v.World().Now(), false)
		}
		p.emit(&Row{Kind: Step, Node: fmt.Sprint("step ", number), Text: text})
	}
	switch note.(type) {
	case runner.Prepared:
		p.run, p.teller, p.polls = v, narrate.Teller{Names: v.Layout().Names}, pollHistory{}
		p.feed = narrate.NewFeed(v.Layout().Cluster, p.line)
	case runner.StepsOver:
		p.settle(v.World().Now(), true)
		p.over = true
	}
}

// Before implements sim.Tap.
func (p *Probe) Before(t id.Duration) {
	if p.otherTap != nil {
		p.otherTap.Before(t)
	}
	if !p.over {
		p.settle(t, false)
	}
}

func (p *Probe) settle(next id.Duration, end bool) {
	p.feed.Flush()
	p.endOutages()
	p.trackCatches()
	if n := p.run.Suite().Fallen(); n > p.fallen {
		p.fallen = n
		for _, v := range p.run.Suite().Verdicts() {
			if v.Status == property.Violated {
				p.pending = append(p.pending, [2]string{v.Property, v.Violations[0].Sentence})
			}
		}
	}
	if failures := p.run.Result().Failures; len(failures) > 0 {
		p.pending = append(p.pending, [2]string{runner.Expectation, failures[0].Text + ": " + failures[0].Got})
	}
	for _, v := range p.pending {
		if !slices.Contains(p.violated, v[0]) {
			p.violated = append(p.violated, v[0])
			p.emit(&Row{Kind: Violation, Node: "VIOLATED", Property: v[0], Text: v[0] + ": " + v[1]})
		}
	}
	p.pending = p.pending[:0]
	p.Between(next, end)
}

// emit reports a row that belongs to the present moment.
func (p *Probe) emit(r *Row) {
	r.Event, r.At = p.last, p.run.World().Now()
	p.Row(r)
}

func (p *Probe) exchanged(r *Row) {
	if !p.over {
		p.feed.Flush()
		p.emit(r)
	}
}

func (p *Probe) line(x *narrate.Line) {
	who, what := p.teller.Tell(x)
	if what == "" {
		return
	}
	p.trackFault(x, who+" "+what)
	r := &Row{Kind: Event, Event: x.Index, At: x.At, Node: strings.TrimSuffix(who, " "+x.Role), Role: x.Role, Text: what, Line: x}
	if x.Partition.Topic != 0 && narrate.AboutTopic(x.Kind) {
		r.About = []Subject{{Topic: p.run.Layout().Names.Topic(x.Partition.Topic)}}
	} else if x.Partition.Topic != 0 {
		r.About = []Subject{SubjectOf(p.run.Layout().Names, x.Partition)}
	}
	r.Idle = x.Kind == event.Caught // the row of the message says so
	p.Row(r)
}

// Ended implements sim.Tap. Commands from the scenario are not messages: they have the row of their step.
func (p *Probe) Ended(m sim.Message) {
	if p.otherTap != nil {
		p.otherTap.Ended(m)
	}
	if p.NoMessages || p.over || m.From == id.None || !p.run.Booted() {
		return
	}
	if p.OnlyNews && isInternal(p.run, m) {
		return
	}
	r := p.polls.row(p.run, m, p.OnlyNews)
	if r == nil {
		return
	}
	r.Event = p.last
	p.feed.Flush()
	p.Row(r)
}
