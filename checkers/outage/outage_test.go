package outage

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

func TestEnd(t *testing.T) {
	const retry = 7
	slow := func(by id.Duration) typed.Event {
		return typed.NodeSet{Hindrance: event.SlowInputs, Begins: by > 0, Delay: by}
	}
	pause := typed.NodeSet{Hindrance: event.Paused, Begins: true}
	for _, c := range []struct {
		name   string
		events []typed.Event // at 100, 200, and so on
		want   id.Duration
	}{
		{"a first start is no fault", []typed.Event{typed.Started{}}, -Forever},
		{"a node is down", []typed.Event{typed.Crashed{}}, Forever},
		{"a crash ends a pause", []typed.Event{pause, typed.Crashed{}, typed.Started{}}, 300 + retry},
		{"a node stays slow after a restart", []typed.Event{slow(5), typed.Crashed{}, typed.Started{}}, Forever},
		{"a delay outlasts its fault", []typed.Event{slow(5), slow(0)}, 205},
		{"a replaced delay still counts", []typed.Event{slow(900), slow(5), slow(0)}, 1100},
		{"one of two faults ends", []typed.Event{pause, slow(5), slow(0)}, Forever},
		{"a link is healed", []typed.Event{typed.LinkSet{To: 1}, typed.LinkSet{To: 1, Up: true}}, 200 + retry},
		{"another link is healed", []typed.Event{typed.LinkSet{To: 1}, typed.LinkSet{To: 2, Up: true}}, Forever},
		{"a message is lost", []typed.Event{typed.Caught{To: 1, Became: event.Lost}}, 100 + retry},
		{"the latest arrival counts", []typed.Event{typed.Caught{To: 1, Became: event.Late, Delay: 900}, typed.Caught{To: 1}}, 1000},
		{"another batch is repaired", []typed.Event{typed.Corrupted{Corrupt: true}, typed.Corrupted{BaseOffset: 6}}, Forever},
		{"a corruption ends with its disk", []typed.Event{typed.Corrupted{Corrupt: true}, typed.Crashed{Cause: event.DiskLost}, typed.Started{}},
			300 + retry},
		{"a corruption outlasts a crash", []typed.Event{typed.Corrupted{Corrupt: true}, typed.Crashed{}, typed.Started{}}, Forever},
		{"a batch is repaired", []typed.Event{typed.Corrupted{Corrupt: true}, typed.Corrupted{}}, 200},
	} {
		t.Run(c.name, func(t *testing.T) {
			var s Set
			for i, x := range c.events {
				e := x.Pack()
				e.At = id.Duration(100 * (i + 1))
				s.Observe(&e)
			}
			if got := s.End(retry, func(Target) bool { return true }); got != c.want {
				t.Errorf("End = %d, want %d", got, c.want)
			}
		})
	}
}

func TestSeparates(t *testing.T) {
	for _, c := range []struct {
		name   string
		events []typed.Event // of node 0
		want   bool
	}{
		{"a node is down", []typed.Event{typed.Crashed{}}, true},
		{"it has restarted", []typed.Event{typed.Crashed{}, typed.Started{}}, false},
		{"it is paused", []typed.Event{typed.NodeSet{Hindrance: event.Paused, Begins: true}}, true},
		{"it is slow", []typed.Event{typed.NodeSet{Hindrance: event.SlowInputs, Begins: true, Delay: 5}}, false},
		{"one direction is cut", []typed.Event{typed.LinkSet{To: 1}}, true},
		{"the link is slow", []typed.Event{typed.LinkSet{To: 1, Up: true, Delay: 5}}, false},
		{"another link is cut", []typed.Event{typed.LinkSet{To: 2}}, false},
		{"a message was lost", []typed.Event{typed.Caught{To: 1, Became: event.Lost}}, false},
	} {
		var s Set
		for _, x := range c.events {
			e := x.Pack()
			e.Node = 0
			s.Observe(&e)
		}
		if Separates(s, 0, 1) != c.want || Separates(s, 1, 0) != c.want {
			t.Errorf("%s: want Separates to be %v in both directions", c.name, c.want)
		}
	}
}
