package checkers

import "mirrorsim/model/event"

var _ = event.Event{Kind: 1, Offset: 2} // want `raw event slot Offset`
