package linearize

import (
	"math/bits"
	"slices"

	"github.com/anishathalye/porcupine"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/model/id"
)

// The bounds of a window. Larger ones may take the search minutes.
const (
	WindowOperations = 300
	WindowClients    = 10
)

// CutAfter is the number of operations after which a window is closed at the next opportunity.
const CutAfter = 32

// specified is a state of an object as its sequential specification sees it, small and of constant size.
type specified interface {
	comparable
	describe(*id.Names) string
}

// act is one operation as the sequential specification sees it: what it makes of a state, and whether it may happen
// there and return what it did.
type act[S specified] interface {
	apply(S) (S, bool)
	describe(*id.Names) string
}

// defect says why an operation fits no order, whatever the state. It is empty for most operations.
type defect string

func (d defect) doubt() string { return string(d) }

// window is the operations of one object between two moments at which its state is known.
type window[S specified] struct {
	from    uint64 // the index of the first event that belongs to it
	ops     []porcupine.Operation
	clients [4]uint64 // the nodes that have operations in it
	large   bool      // it has outgrown the bounds, and is not judged
}

// tell adds an operation of a node that was called at the event call and had returned at the event ret. What was called
// before the window began took no effect before it, or the window would not have begun.
func (w *window[S]) tell(n id.Node, a act[S], call, ret uint64) {
	w.add(n, a, 2*int64(max(call, w.from)), 2*int64(ret))
}

// claim adds what is so right behind the event at.
func (w *window[S]) claim(n id.Node, a act[S], at uint64) { w.add(n, a, 2*int64(at)+1, 2*int64(at)+1) }

// add counts time in half events.
func (w *window[S]) add(n id.Node, a act[S], call, ret int64) {
	w.clients[n>>6] |= 1 << (n & 63)
	if w.large = w.large || len(w.ops) >= WindowOperations || w.width() > WindowClients; w.large {
		w.ops = nil
		return
	}
	w.ops = append(w.ops, porcupine.Operation{ClientId: int(n), Input: a, Call: call, Return: ret})
}

func (w *window[S]) width() int {
	n := 0
	for _, word := range w.clients {
		n += bits.OnesCount64(word)
	}
	return n
}

// close judges a window that begins in state init and ends at the event end, and empties it.
func (w *window[S]) close(c *CrossCheck, subject about.Subject, object string, init S, end uint64) {
	ops, from, large := w.ops, w.from, w.large
	*w = window[S]{from: end}
	switch {
	case large:
		c.counts.NotChecked++
		return
	case len(ops) == 0:
		return
	}
	c.counts.Windows++
	c.counts.Operations += uint64(len(ops))
	if inOrder(init, ops) || porcupine.CheckOperations(specification(init), ops) {
		w.ops = ops[:0]
		return
	}
	p := picture(c, object, init, ops)
	_, log := any(init).(logState)
	for _, o := range p.cited {
		if a, ok := o.Input.(interface {
			addTo(about.Subject) about.Subject
		}); ok {
			subject = a.addTo(subject)
		}
	}
	c.anomaly = append(c.anomaly, Anomaly{Object: object, Sentence: p.sentence, Events: [2]uint64{from, end}, log: log, subject: subject})
	if len(c.pictures) < property.KeptViolations {
		c.pictures = append(c.pictures, p)
	}
}

// inOrder reports whether the order in which the operations were recorded is a linearization, which saves the search.
func inOrder[S specified](state S, ops []porcupine.Operation) bool {
	latest, ok := int64(0), true
	for i := 0; ok && i < len(ops); i++ {
		latest = max(latest, ops[i].Call)
		state, ok = ops[i].Input.(act[S]).apply(state)
		ok = ok && ops[i].Return >= latest
	}
	return ok
}

// full reports whether the window should be closed at the next opportunity. It leaves room for a final claim.
func (w *window[S]) full() bool {
	return w.large || len(w.ops) >= CutAfter || w.width() >= WindowClients-1
}

func specification[S specified](init S) porcupine.Model {
	return porcupine.Model{
		Init: func() any { return init },
		Step: func(state, input, _ any) (bool, any) {
			next, ok := input.(act[S]).apply(state.(S))
			return ok, next
		},
	}
}

// complain says how far the search came: the operation that could be placed last, and the first one that could not. It also returns
// those operations.
func complain(
	names *id.Names, object string, ops []porcupine.Operation, info porcupine.LinearizationInfo,
) (sentence string, cited []porcupine.Operation) {
	var longest []int
	for _, list := range info.PartialLinearizations()[0] {
		if len(list) > len(longest) || len(list) == len(longest) && slices.Compare(list, longest) < 0 {
			longest = list
		}
	}
	stuck := -1
	for i := range ops {
		if !slices.Contains(longest, i) && (stuck < 0 || ops[i].Return < ops[stuck].Return) {
			stuck = i
		}
	}
	text := "the history of " + object + " (" + spell.Several(len(ops), "operation", "operations") + ") is not linearizable: "
	if n := len(longest); n > 0 {
		cited = append(cited, ops[longest[n-1]])
		text += "after " + spoken(names, ops[longest[n-1]])
	} else {
		text += "from the initial state"
	}
	return text + ", no valid order can include " + spoken(names, ops[stuck]), append(cited, ops[stuck])
}

func spoken(names *id.Names, o porcupine.Operation) string {
	text := o.Input.(interface{ describe(*id.Names) string }).describe(names)
	if d, ok := o.Input.(interface{ doubt() string }); ok && d.doubt() != "" {
		text += ": " + d.doubt()
	}
	return text
}
