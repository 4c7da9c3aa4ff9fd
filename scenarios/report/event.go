package report

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/internal/narrate"
)

// Event formats e as a row of a trace: virtual time, node and a sentence. names comes from Result.Names or
// Ledger.Topology.Names. Without names, and for the low-level events that traces omit, it returns e.String().
func Event(e *event.Event, names *id.Names) string {
	if names != nil {
		teller := narrate.Teller{Names: names}
		if text := teller.Sentence(e); text != "" {
			return teller.Row(e, text)
		}
	}
	return e.String()
}
