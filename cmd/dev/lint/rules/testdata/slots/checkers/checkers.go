package checkers

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

type wrapped struct{ *event.Event }

func observe(e *event.Event, s event.Schema) {
	_, _ = e.Kind, s.Name
	_ = typed.AsTruncated(e).Offset
	_ = e.Offset           // want `raw event slot Offset`
	e.To = 1               // want `raw event slot To`
	_ = wrapped{e}.To      // want `raw event slot To`
	_ = event.Event{To: 1} // want `raw event slot To`
}
