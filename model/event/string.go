package event

import (
	"cmp"
	"fmt"
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// String returns the event's index, time and node, followed by its Description.
func (e Event) String() string {
	return fmt.Sprintf("#%d %v node %d %s", e.Index, e.At, e.Node, e.Description())
}

// Description returns the event's kind, then the name and value of each field as package typed declares them.
// An event has no names, so nodes, clusters, topics and mirrors appear as numbers.
func (e Event) Description() string {
	var phrases []string
	for _, v := range e.values() {
		if phrase := v.phrase(); phrase != "" {
			phrases = append(phrases, phrase)
		}
	}
	if phrases == nil {
		return e.Kind.String()
	}
	return e.Kind.String() + ": " + strings.Join(phrases, ", ")
}

// value is a field of an event, with its name in words.
type value struct {
	label string
	value any
}

// phrase describes the field. It is empty for a topic, partition, mirror or batch that is absent.
func (v value) phrase() string {
	switch v.value {
	case id.Topic(0), id.Partition{}, id.Mirror(0), (*record.Batch)(nil):
		return ""
	case true:
		return v.label
	case false:
		return "not " + v.label
	}
	if v.label == "partition" { // its text says so
		return v.String()
	}
	return v.label + " " + v.String()
}

// String returns the value without its label.
func (v value) String() string {
	switch x := v.value.(type) {
	case id.Node:
		if x == id.None {
			return "none"
		}
		return fmt.Sprintf("node %d", x)
	case id.Set:
		return fmt.Sprint(members(x))
	case id.Partition:
		return fmt.Sprintf("topic %d partition %d", x.Topic, x.Index)
	case *record.Batch:
		return fmt.Sprintf("of offsets %d-%d in leader epoch %d", x.Base, x.Last, x.LeaderEpoch)
	case record.Reason:
		return cmp.Or(x.Token(), "none")
	case uint32, uint64: // operation ids and hashes, which are only ever compared
		return fmt.Sprintf("%#x", x)
	}
	return fmt.Sprint(v.value)
}

func members(s id.Set) []int {
	var nodes []int
	for n := range id.MaxBrokers {
		if s.Has(id.Node(n)) {
			nodes = append(nodes, n)
		}
	}
	return nodes
}
