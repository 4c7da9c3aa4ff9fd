package webpage

import (
	"encoding/json"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/report/internal/inspect"
)

// logTail is how many batches of each log the node state lists. The picture of the logs has them all.
const logTail = 100

// message is an arrow of the sequence diagram.
type message struct {
	*inspect.Row
	Fate  string            `json:"fate,omitempty"`
	About []inspect.Subject `json:"about,omitempty"` // the user's partitions and topics that it names
}

// fault is a bar of the timeline, from one event index to another.
type fault struct {
	Text   string `json:"text"`
	First  uint64 `json:"first"`
	Last   uint64 `json:"last"`
	Active bool   `json:"active"` // it lasts until the end of the run
}

func (t *trace) addMessage(r *inspect.Row) {
	if r.Idle || r.Internal {
		return
	}
	about := slices.DeleteFunc(slices.Compact(r.About), inspect.Subject.Internal)
	t.Messages = append(t.Messages, message{r, r.Fate(), about})
	for _, p := range t.Partitions { // a message can change a wait without any event
		if slices.Contains(about, inspect.SubjectOf(t.run.Layout().Names, p.id)) {
			t.stale[p.id] = true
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

// markStale notes the partitions whose state e may have changed.
func (t *trace) markStale(e *event.Event) {
	if e.Kind == event.FetchAnswered {
		return
	}
	internalChange := e.Kind == event.PartitionChanged && format.Internal(t.run.Layout().Names.Topic(e.Partition.Topic))
	whole := e.Kind == event.Crashed || e.Kind == event.Started || internalChange
	if t.stale[e.Partition] = true; whole || e.Kind == event.IntentChanged || e.Kind == event.IntentSeen {
		for _, p := range t.Partitions {
			t.stale[p.id] = t.stale[p.id] || whole || p.id.Topic == e.Partition.Topic
		}
	}
}

// readStates stores the state of the stale partitions. It holds from the first event of the step that has just ended, as for run --at.
func (t *trace) readStates(id.Duration, bool) {
	var waits []string
	for which, stale := range t.stale {
		if number, ok := t.numbers[which]; ok && stale {
			if waits == nil {
				waits = append([]string{}, t.run.Waits()...)
			}
			text, _ := json.Marshal(t.probe.Partition(which, &waits, logTail)) // it has only strings and numbers
			t.Partitions[number].States.set(t.settled, string(text))
		}
	}
	clear(t.stale)
	t.settled = uint64(len(t.times))
}
