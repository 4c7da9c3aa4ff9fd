package kipsteps_test

import (
	"slices"
	"testing"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/checks/kipsteps"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// history is the run of a catalogue case on the default schedule.
type history struct {
	topology  ledger.Topology
	events    []event.Event
	exercised []string // the properties
}

func record(t *testing.T, name, revision string, change ...func(*protocol.Config)) history {
	t.Helper()
	file, err := catalogue.Find(name)
	if err != nil {
		t.Fatal(err)
	}
	s, err := file.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	return recordScenario(t, s, revision, change...)
}

func recordScenario(t *testing.T, s *format.Scenario, revision string, change ...func(*protocol.Config)) history {
	t.Helper()
	d, err := runner.Choose(s, revision, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range change {
		f(&d.Config)
	}
	var h history
	r, err := runner.Run(s, runner.Options{Protocol: d.Config, Observers: []runner.Observer{runner.Listener(func(e *event.Event) {
		h.events = append(h.events, *e)
	})}})
	if err != nil {
		t.Fatal(err)
	}
	h.topology = r.Ledger.Topology
	for _, v := range r.Verdicts {
		if v.Occasions > 0 {
			h.exercised = append(h.exercised, v.Property)
		}
	}
	return h
}

// judge returns the verdict on kip-step, and the steps that were checked.
func (h history) judge(t *testing.T) (property.Verdict, []kipsteps.Step) {
	t.Helper()
	var tally checks.Tally
	if err := tally.Select(nil); err != nil {
		t.Fatal(err)
	}
	l, c := ledger.NewLedger(h.topology), kipsteps.Checkers()[0]
	kinds := c.Kinds()
	for i := range h.events {
		l.Fold(&h.events[i])
		if slices.Contains(kinds, h.events[i].Kind) {
			c.Observe(l, &h.events[i], &tally.Reporter)
		}
	}
	return tally.Verdict(property.KIPStep, true), kipsteps.Exercised(c)
}

func (h history) without(k event.Kind) history {
	h.events = slices.DeleteFunc(slices.Clone(h.events), func(e event.Event) bool { return e.Kind == k })
	return h
}
