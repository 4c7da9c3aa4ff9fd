package explore

import (
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

// With several crashes every run can be written down and repeated: in one turn at most one thing befalls a node, and what befalls
// several comes in the order of their numbers, as in a replay. Replayed, the deviations of such a run lead to the state it led to.
func TestSeveralCrashesCanBeWrittenDown(t *testing.T) {
	testenv.Long(t)
	s, o := exploredUnder(t, oneStop, ExploreOptions{Crashes: 2, From: 4, MaxStates: 20_000})
	together, wrong := 0, 0
	o.seen = func(s *state, key [2]uint64, _ bool) {
		if s == nil || s.Execution == nil || s.fell.turn > s.World.Turns() { // known, gone on at once, or with more to befall it in this turn
			return
		}
		list := s.World.Choices().Deviations()
		several, ordered := inOneTurn(list)
		if !several {
			return
		}
		if together++; !ordered || replayed(t, s, list).key() != key {
			if wrong++; wrong == 1 {
				t.Errorf("turn %d: %v; in the order of the nodes: %v; if so, a replay leads elsewhere", s.World.Turns(), list, ordered)
			}
		}
	}
	x, first, err := newExploration(s, o)
	if err != nil {
		t.Fatal(err)
	}
	if err := x.search(t.Context(), first); err != nil {
		t.Fatal(err)
	}
	if together < 100 || wrong > 0 {
		t.Errorf("%d of %d runs in which two things befall nodes in one turn are not as they are written down", wrong, together)
	}
}

// inOneTurn tells whether several things befall nodes in one turn, and whether they do in the order of the nodes' numbers.
func inOneTurn(list []choice.Deviation) (several, ordered bool) {
	var last choice.Key
	ordered = true
	for _, d := range list {
		if d.Key.Label == choice.NodeFault && last.Label == choice.NodeFault && last.Nth == d.Key.Nth {
			several, ordered = true, ordered && last.Subject < d.Key.Subject
		}
		last = d.Key
	}
	return several, ordered
}

// replayed is where a replay stands before the turn before which s stands; what the exploration has noted of s it is told.
func replayed(t *testing.T, s *state, list []choice.Deviation) *state {
	t.Helper()
	r, err := runner.Prepare(s.Scenario, runner.Options{Protocol: s.Options.Protocol, Choices: choice.Replay(list, nil)})
	if err != nil {
		t.Fatal(err)
	}
	r.Options.Lean = true
	if err := r.Boot(); err != nil {
		t.Fatal(err)
	}
	r.Begin()
	again := &state{Execution: r, crashes: s.crashes, down: s.down, since: s.since, fell: s.fell}
	for again.settle(); !again.over && r.World.Turns() < s.World.Turns(); again.settle() {
		r.Elapse(again.NextOwn())
	}
	return again
}
