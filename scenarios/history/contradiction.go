package history

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
)

// contradiction refuses an event whose fields are each valid, but cannot occur together. The checkers rely on these rules.
func contradiction(e *event.Event) *format.SyntaxError {
	switch e.Kind {
	case event.LookupReturned:
		if lookup := typed.AsLookupReturned(e); lookup.Code == wire.OK && lookup.Source == id.None {
			return missing("a successful lookup-returned", "source", broker.accepts)
		}
	case event.AdminCalled:
		if call := typed.AsAdminCalled(e); call.Request.Is(wire.DeleteMirror) && call.Topic != 0 {
			return problem("topic", "DeleteMirrorRequest names a mirror, not a topic", "no topic field")
		}
	}
	return nil
}
