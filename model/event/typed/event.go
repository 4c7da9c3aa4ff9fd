package typed

import "mirrorsim/model/event"

//go:generate go run ../../../cmd/dev/eventgen ../../..

// Event is the struct of any kind of event.
type Event interface {
	Pack() event.Event
	String() string
}

// wrongKind is the value with which an As function panics. It builds its text only when asked, so that those functions can be inlined.
type wrongKind struct {
	got, want event.Kind
}

func (w wrongKind) Error() string {
	return "typed: an event of kind " + w.got.String() + " was read as " + w.want.String()
}
