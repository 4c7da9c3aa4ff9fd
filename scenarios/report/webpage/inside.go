package webpage

import (
	"slices"

	"mirrorsim/scenarios/report/internal/inspect"
)

// message is an arrow of the sequence diagram.
type message struct {
	*inspect.Row
	Fate  string            `json:"fate,omitempty"`
	About []inspect.Subject `json:"about,omitempty"` // the user's partitions and topics that it names
}

func (t *trace) addMessage(r *inspect.Row) {
	about := slices.DeleteFunc(slices.Compact(r.About), inspect.Subject.Internal)
	t.Messages = append(t.Messages, message{r, r.Fate(), about})
	for _, subject := range about { // a message can change a wait without any event
		for _, p := range t.byName[subject.Partition] {
			t.markReplica(p, t.run.Layout().Node[r.To])
		}
	}
}

// addExchange adds a step of a leader under test. The steps of its fetch loop are no key events.
func (t *trace) addExchange(r *inspect.Row) {
	if r.Idle {
		return
	}
	x := entry{Index: r.Event, Seconds: seconds(r.At), Kind: kindExchange, Node: r.Node, Role: r.Role, Text: r.Text,
		Partition: none, Offset: none, Messages: new(len(t.Messages))}
	if r.Routine {
		x.Kind = kindDetail
	}
	if number, ok := t.numbers[r.Led]; ok {
		x.Partition = number
	}
	t.Events = append(t.Events, x)
}
