package timeline

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/lists"
)

// Moment is a point of the run. Its order decides between entries of the same virtual time.
type Moment struct {
	Order int
	Time  id.Duration
}

func (m Moment) when() int { return m.Order }

// List is steps or entries in the order of the run.
type List[T interface{ when() int }] []T

// position returns the index of the first element that is not before an order.
func (list List[T]) position(order int) int {
	i, _ := slices.BinarySearchFunc(list, order, func(x T, order int) int { return x.when() - order })
	return i
}

// Last returns the latest match before m, or nil.
func (list List[T]) Last(m Moment, match func(*T) bool) *T {
	for i := list.position(m.Order) - 1; i >= 0; i-- {
		if match(&list[i]) {
			return &list[i]
		}
	}
	return nil
}

// First returns the earliest match after m, or nil.
func (list List[T]) First(m Moment, match func(*T) bool) *T {
	for i := list.position(m.Order + 1); i < len(list); i++ {
		if match(&list[i]) {
			return &list[i]
		}
	}
	return nil
}

// Log has the steps and the entries of a run on one clock.
type Log struct {
	Steps   List[Step] // even those that have had no effect; see [TopicSteps]
	Topics  map[id.Topic]List[Entry]
	Parts   map[id.Partition]List[Entry]
	Stops   List[Entry] // that a controller has accepted, one for each topic
	Members List[Entry]
	Groups  List[Entry] // whether a group has a member, as its coordinator has stored it, and the changes of group filters

	clock     Moment // of the latest entry
	lastEvent uint64 // its index
}

// End returns a moment after every entry.
func (g *Log) End() Moment { return Moment{g.clock.Order + 1, g.clock.Time} }

// During returns the step that was under way at m, or nil.
func (g *Log) During(m Moment) *Step { return g.Steps.Last(m, func(*Step) bool { return true }) }

// Turns counts how often the step on a line has begun.
func (g *Log) Turns(line int) int {
	return len(lists.Filter(g.Steps, func(s Step) bool { return s.Line == line }))
}

// MomentAt returns a moment of the given time that follows the steps which had begun by then, and precedes the others.
func (g *Log) MomentAt(t id.Duration) Moment {
	if i := slices.IndexFunc(g.Steps, func(s Step) bool { return s.Time > t }); i >= 0 {
		return Moment{g.Steps[i].Order - 1, t}
	}
	return Moment{g.End().Order, t}
}

func (g *Log) tick(now id.Duration) Moment {
	g.clock = Moment{g.clock.Order + 1, now}
	return g.clock
}

func (g *Log) noteTopic(l *ledger.Ledger, e *event.Event, t id.Topic, x Entry) {
	x.Moment, x.Cluster = g.tick(e.At), l.Cluster(e.Node)
	g.Topics[t] = append(g.Topics[t], x)
}

func (g *Log) note(e *event.Event, x Entry) {
	x.Moment = g.tick(e.At)
	g.Parts[e.Partition] = append(g.Parts[e.Partition], x)
}

func (g *Log) noteOfLeader(l *ledger.Ledger, e *event.Event, x Entry) {
	x.Cluster = l.Cluster(e.Node)
	if leader, _ := l.Leader(x.Cluster, e.Partition); leader == e.Node {
		g.note(e, x)
	}
}
