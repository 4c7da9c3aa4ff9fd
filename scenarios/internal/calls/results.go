package calls

import (
	"cmp"
	"iter"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
)

// All yields every call, by client and then in order. The caller must not change them.
func (t *Tracker) All() iter.Seq2[Ticket, *Call] {
	return func(yield func(Ticket, *Call) bool) {
		for node := range t.clients {
			for i := range t.clients[node].calls {
				if !yield(Ticket{id.Node(node), i}, &t.clients[node].calls[i]) {
					return
				}
			}
		}
	}
}

// Of returns the calls of one client, in order. The caller must not change them.
func (t *Tracker) Of(node id.Node) []Call { return t.clients[node].calls }

// Assignments returns the partitions that steps have given to clients, oldest first. The caller must not change them.
func (t *Tracker) Assignments() []Assignment { return t.assignments }

// InFlight reports whether c is an admin's request that has been sent and lacks a result.
func (c *Call) InFlight() bool { return c.Op != 0 && c.missing > 0 }

// Waiting returns how many results a call lacks, and whether it is complete.
func (t *Tracker) Waiting(k Ticket) (left int, done bool) {
	c := &t.clients[k.client]
	x := &c.calls[k.index]
	if x.Op != 0 {
		return x.missing, x.missing == 0
	}
	left = cmp.Or(x.lost, x.through-c.returned)
	return left, left <= 0
}

// Code returns the first error of a call.
func (t *Tracker) Code(k Ticket) wire.Code { return t.clients[k.client].calls[k.index].Code }

// Succeeded reports whether a call is complete, without an error that stands.
func (t *Tracker) Succeeded(k Ticket) bool {
	_, done := t.Waiting(k)
	return done && !t.clients[k.client].calls[k.index].hasFailed()
}

// Busy reports whether a client lacks a result of any call.
func (t *Tracker) Busy(node id.Node) bool { return t.clients[node].returned < t.clients[node].asked }

// Returned returns how many results a client has had.
func (t *Tracker) Returned(node id.Node) int { return t.clients[node].returned }

// TotalReturned returns how many results all clients have had.
func (t *Tracker) TotalReturned() (n int) {
	for i := range t.clients {
		n += t.clients[i].returned
	}
	return n
}

// Result returns the first error of the step with that number, and whether all its operations have returned. A step without any is
// never done. The result of a consume step is the error with which its consumer has stopped so far.
func (t *Tracker) Result(number int) (code wire.Code, done bool) {
	asked, complete := false, true
	for ticket, x := range t.All() {
		if x.Number == number {
			_, returned := t.Waiting(ticket)
			asked, complete, code = true, complete && returned, cmp.Or(code, x.Code)
		}
	}
	for _, x := range t.assignments {
		if x.Number == number {
			asked, code = true, cmp.Or(code, x.Code)
		}
	}
	return code, asked && complete
}

// TopicResult returns the result of a step for one topic. ok is false while it is pending, or if the step has none for that topic.
func (t *Tracker) TopicResult(number int, is func(id.Topic) bool) (code wire.Code, ok bool) {
	for _, x := range t.All() {
		for _, r := range x.Topics {
			if x.Number == number && is(r.Topic) {
				return r.Code, true
			}
		}
	}
	return wire.OK, false
}

// Refusal is a step that failed with an error which no expectation covers. A write has not failed if the producer has resent every
// batch that got an error, and all of them were acknowledged.
type Refusal struct {
	Step int       // as expect error counts them, from 1: a repeat is one
	Line int       // of the scenario
	Text string    // the line
	Code wire.Code // the first unexpected error of the step

	// Event is the index of that error for a running producer, which can meet it during any later step. It is 0 for any other step.
	Event uint64
}

// Refusals returns the refusals so far, in the order of the file. A step that is repeated has at most one.
func (t *Tracker) Refusals(l *layout.Layout) (list []Refusal) {
	for _, x := range t.All() {
		if code := x.unexpectedError(l); code != wire.OK {
			list = append(list, x.Refusal(code))
		}
	}
	slices.SortStableFunc(list, func(a, b Refusal) int { return cmp.Or(cmp.Compare(a.Step, b.Step), cmp.Compare(a.Line, b.Line)) })
	return slices.CompactFunc(list, Refusal.SameStep)
}

// Refusal returns the refusal of the call's step with an error. The call must have a step.
func (c *Call) Refusal(code wire.Code) Refusal {
	return Refusal{c.Number, c.Step.Line, string(c.Step.Do.AppendText(nil)), code, c.refusedAt}
}

// SameStep reports whether two refusals are of one statement.
func (x Refusal) SameStep(y Refusal) bool {
	return x.Step == y.Step && x.Line == y.Line && x.Text == y.Text
}

// hasFailed reports whether c has an error that no resend has made up for.
func (c *Call) hasFailed() bool {
	if ofAdmin := c.Op != 0; ofAdmin {
		return c.Code != wire.OK
	}
	return c.failed > 0
}

// unexpectedError returns the first error of a failed call that no expectation covers, or OK.
func (c *Call) unexpectedError(l *layout.Layout) wire.Code {
	const allTopics = ""
	expected := func(topic string) bool {
		return layout.Expects(l.Scenario, func(x format.ErrorIs) bool { return x.Step == c.Number && x.Topic == topic })
	}
	if c.Step == nil || !c.hasFailed() || expected(allTopics) {
		return wire.OK
	}
	if len(format.TopicsIn(c.Step.Do)) == 0 {
		return c.Code
	}
	for _, t := range c.Topics {
		if t.Code != wire.OK && !expected(l.TopicName(t.Topic)) {
			return t.Code
		}
	}
	return wire.OK
}

// ErrorOf returns the error with which an event ends an operation of a client or an admin. It is OK for any other event.
func ErrorOf(e *event.Event) (code wire.Code) {
	switch e.Kind {
	case event.AdminReturned, event.ProduceReturned, event.TransactionReturned, event.GroupReturned:
		code, _ = typed.Code(e)
	}
	return code
}
