package sim

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// Report adds an event to the history on behalf of node n.
func (w *World) Report(n id.Node, e event.Event) { w.report(n, e) }

// Send sends a message over the network on behalf of a node. Use Intercept to receive the response.
func (w *World) Send(from, to id.Node, b wire.Body) { w.send(from, to, b) }

// Intercept offers every arriving message to take. If take returns true, the receiver does not get the message.
// A fork does not inherit it.
func (w *World) Intercept(take func(to id.Node, b wire.Body) bool) { w.intercept = take }
