package explore

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

// step makes a move in which a node handles something and, if nodes may crash, the same move once more for each point that is
// reached in it, with a crash there, for good and with a start at once.
func (e *expander) step(s *state, do func(*state)) *state {
	before := s.World.Reached()
	f := e.fork(s, nil)
	e.move(f, do)
	if int(s.crashes) == e.options.Crashes {
		return f
	}
	for i := range int(f.World.Reached() - before) {
		e.crashIn(s, i, false, do)
		e.crashIn(s, i, true, do)
	}
	return f
}

// crashIn makes a move in which a node crashes at the ith point that is reached in it, if it is one that may.
func (e *expander) crashIn(s *state, i int, bounce bool, do func(*state)) {
	c := &crashAt{left: i, answer: 1 + uint32(id.Bit(bounce))}
	f := e.fork(s, c)
	f.crashes++
	turn := f.World.Turns()
	do(f)
	for _, d := range f.World.Choices().Deviations() {
		if d.Key.Label != choice.PointFault || d.Key.Nth != turn+1 {
			continue
		}
		n, _ := choice.Unpair(d.Key.Subject)
		if !slices.Contains(e.nodes, id.Node(n)) {
			return
		}
		if !bounce {
			f.down, f.since = f.down.With(id.Node(n)), turn
		}
	}
	e.arrived(f)
}

// fork is a state that another move goes on from.
func (e *expander) fork(s *state, c choice.Chooser) *state {
	begin := e.price.begin()
	f := s.forked(c)
	f.World.Work(&e.space)
	e.price.end(partFork, begin)
	return f
}

// move makes a move on a state that is nobody else's.
func (e *expander) move(s *state, do func(*state)) {
	begin := e.price.begin()
	do(s)
	e.price.end(partStep, begin)
	e.arrived(s)
}

// arrived takes the state that a move led to into the list, judged, unless it is known.
func (e *expander) arrived(s *state) {
	begin := e.price.begin()
	s.id = s.key()
	e.price.end(partPrint, begin)
	e.price.next(s)
	if e.visited.has(s.id, s.departures) && !e.options.Apart {
		e.list = append(e.list, successor{})
		return
	}
	if s.over {
		e.finish(s)
	}
	y := successor{state: s, broken: s.violates(), failed: len(s.Result.Failures) > 0, stall: s.stalled()}
	if len(y.broken) > 0 {
		y.schedule = s.World.Choices().Deviations()
	}
	e.list = append(e.list, y)
}

// finish judges a run that is over.
func (e *expander) finish(s *state) {
	s.Finish()
	e.reachedBound = e.reachedBound || s.Result.ReachedBound
}

// violates are the properties that a run violates so far and, if it is over, whether an expectation was not met. A wait that did
// not come to its end is none: a node may be down for good.
func (s *state) violates() (list []string) {
	if s.Suite().Violated() || s.over {
		list = s.ViolatedProperties()
	}
	if s.over && s.hasUnmetExpectation() {
		list = append(list, runner.Expectation)
	}
	return list
}
