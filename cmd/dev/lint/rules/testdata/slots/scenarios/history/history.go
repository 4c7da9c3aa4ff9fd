package history

import "mirrorsim/model/event"

func read(e *event.Event) { e.To = 1 }
