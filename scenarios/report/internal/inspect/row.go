package inspect

import (
	"fmt"
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
)

// Kind is the kind of a row.
type Kind string

// The kinds.
const (
	Event     Kind = "event"
	Message   Kind = "message"
	Step      Kind = "step"
	Violation Kind = "violation"
	Fault     Kind = "fault"    // a message fault begins; other faults are events
	Recovery  Kind = "recovery" // a message fault ends
	Rule      Kind = "rule"     // a call of a custom rule
	Exchange  Kind = "exchange" // an input of a leader under test, and its answer
)

// Row is a line of a trace. A message has its row where it is handled or lost.
type Row struct {
	Kind  Kind        `json:"kind"`
	Event uint64      `json:"event"` // its number, or that of the last event before the row
	At    id.Duration `json:"time_us"`
	Node  string      `json:"node,omitempty"` // that acts or sends
	Role  string      `json:"role,omitempty"`
	Text  string      `json:"text"`

	To        string       `json:"to,omitempty"`
	Name      string       `json:"name,omitempty"` // Kafka's name of the request or response
	Sent      *id.Duration `json:"sent_us,omitempty"`
	Delay     id.Duration  `json:"delay_us,omitempty"`
	Duplicate bool         `json:"duplicate,omitempty"`
	Dropped   string       `json:"dropped,omitempty"` // why

	Property string        `json:"-"` // of a violation
	Line     *narrate.Line `json:"-"` // of an event; valid only during the call of Probe.Row
	Idle     bool          `json:"-"` // a poll that brings no news
	Led      id.Partition  `json:"-"` // of an exchange
	Routine  bool          `json:"-"` // an exchange that only fetches and appends
	Internal bool          `json:"-"` // it replicates an internal topic or the metadata log
	About    []Subject     `json:"-"` // the partitions and topics that it names
}

// Subject is a partition, or a whole topic.
type Subject struct {
	Topic     string `json:"topic"`
	Partition string `json:"partition,omitempty"` // such as "t-0"
}

// SubjectOf returns the subject for p.
func SubjectOf(names *id.Names, p id.Partition) Subject {
	return Subject{names.Topic(p.Topic), names.Partition(p)}
}

// Internal reports whether s is one of Kafka's own topics.
func (s Subject) Internal() bool { return format.Internal(s.Topic) }

// Fate says what the network did to a message, or returns "".
func (r *Row) Fate() string {
	var words []string
	if r.Duplicate {
		words = append(words, "duplicate")
	}
	if r.Dropped != "" {
		words = append(words, "dropped: "+r.Dropped)
	} else if r.Delay > 0 {
		words = append(words, "delayed "+narrate.Time(r.Delay))
	}
	return strings.Join(words, ", ")
}

// String formats the row in columns: event number, time, node and text.
func (r *Row) String() string {
	number, who, text := "", strings.TrimSpace(r.Node+" "+r.Role), r.Text
	switch r.Kind {
	case Event, Violation:
		number = fmt.Sprint("#", r.Event)
	case Message:
		who, text = r.Node+" -> "+r.To, strings.TrimSpace(r.Name+" "+text)
		if fate := r.Fate(); fate != "" {
			text += "  [" + fate + "]"
		}
	}
	return fmt.Sprintf("%6s%s", number, narrate.Columns(r.At, who, text))
}
