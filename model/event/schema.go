package event

import (
	"slices"
	"strings"

	"mirrorsim/model/id"
)

// Kind is what happened. The constants are generated from the structs of package typed.
type Kind uint8

// Group is the part of the system that a kind of event is about.
type Group uint8

// The groups. An unknown kind is in none of them.
const (
	WorldEvents       Group = iota + 1 // starts, crashes and injected faults
	MetadataEvents                     // a cluster's metadata log, which is the event's Node
	ReplicaEvents                      // one broker's replicas
	MirrorEvents                       // the mirror state machine and its coordinator
	CoordinatorEvents                  // the transaction and group coordinators
	ClientEvents                       // producers and consumers
	AdminEvents                        // the operator's requests and their responses
	OutsideEvents                      // the contents of calls and the read-back, which the outside view checks
)

// Group returns the group that the kind is declared in.
func (k Kind) Group() Group {
	if int(k) < Kinds {
		return groups[k]
	}
	return 0
}

// Schema is one row a kind: its name in histories and the fields that it fills. A field is named after Event's own,
// with what it holds there after a colon when the name does not say it.
type Schema struct {
	Name   string
	Fields []string
}

// Schemas is the table by Kind; row 0 is unused.
func Schemas() []Schema { return schemas[:] }

// String is the kind's name in histories.
func (k Kind) String() string {
	if int(k) < Kinds {
		return schemas[k].Name
	}
	return "?"
}

// Undeclared is a field that e fills although its kind does not have it, "" if there is none. An event fills what its
// schema says and nothing else, or a reader of histories would not find it.
func (e *Event) Undeclared() string {
	fields := schemas[e.Kind].Fields
	for _, f := range []struct {
		name string
		set  bool
	}{
		{"Peer", e.Peer != id.None}, {"Mirror", e.Mirror != 0}, {"From", e.From != 0}, {"To", e.To != 0}, {"Cause", e.Cause != 0},
		{"Partition", e.Partition != id.Partition{}}, {"LeaderEpoch", e.LeaderEpoch != 0}, {"BatchEpoch", e.BatchEpoch != 0},
		{"Offset", e.Offset != 0}, {"End", e.End != 0}, {"ProducerID", e.ProducerID != 0}, {"Sequence", e.Sequence != 0},
		{"Op", e.Op != 0}, {"Digest", e.Digest != 0}, {"Batch", e.Batch != nil},
	} {
		declares := func(field string) bool { return field == f.name || strings.HasPrefix(field, f.name+":") }
		if f.set && !slices.ContainsFunc(fields, declares) {
			return f.name
		}
	}
	return ""
}
