package history

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// slot is a field of an event.Event that holds a number.
type slot uint8

const (
	slotPeer slot = iota
	slotMirror
	slotFrom
	slotTo
	slotCause
	slotPartition // the partition
	slotLeaderEpoch
	slotBatchEpoch
	slotOffset
	slotEnd
	slotProducerID
	slotSequence
	slotOp
	slotDigest
	slotTopic // the topic of the partition, and its index, where they are two fields
	slotIndex
	slotBatch     // the batch, which no number stands for
	slots     int = iota
)

// accessor reads and writes the number in a slot.
type accessor struct {
	get func(*event.Event) int64
	set func(*event.Event, int64)
}

// integerAt is the accessor of the integer field that at points to.
func integerAt[T ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~int32 | ~int64](at func(*event.Event) *T) accessor {
	return accessor{func(e *event.Event) int64 { return int64(*at(e)) }, func(e *event.Event, v int64) { *at(e) = T(v) }}
}

var accessors = [slotBatch]accessor{
	slotPeer:        integerAt(func(e *event.Event) *id.Node { return &e.Peer }),
	slotMirror:      integerAt(func(e *event.Event) *id.Mirror { return &e.Mirror }),
	slotFrom:        integerAt(func(e *event.Event) *uint8 { return &e.From }),
	slotTo:          integerAt(func(e *event.Event) *uint8 { return &e.To }),
	slotCause:       integerAt(func(e *event.Event) *uint8 { return &e.Cause }),
	slotLeaderEpoch: integerAt(func(e *event.Event) *int32 { return &e.LeaderEpoch }),
	slotBatchEpoch:  integerAt(func(e *event.Event) *int32 { return &e.BatchEpoch }),
	slotOffset:      integerAt(func(e *event.Event) *int64 { return &e.Offset }),
	slotEnd:         integerAt(func(e *event.Event) *int64 { return &e.End }),
	slotProducerID:  integerAt(func(e *event.Event) *int64 { return &e.ProducerID }),
	slotSequence:    integerAt(func(e *event.Event) *int32 { return &e.Sequence }),
	slotOp:          integerAt(func(e *event.Event) *uint32 { return &e.Op }),
	slotDigest:      integerAt(func(e *event.Event) *uint64 { return &e.Digest }),
	slotIndex:       integerAt(func(e *event.Event) *uint16 { return &e.Partition.Index }),
	slotPartition: {func(e *event.Event) int64 { return int64(e.Partition.Word()) },
		func(e *event.Event, v int64) { e.Partition = partitionOf(v) }},
	slotTopic: {func(e *event.Event) int64 { return int64(e.Partition.Topic) << 16 },
		func(e *event.Event, v int64) { e.Partition.Topic = partitionOf(v).Topic }},
}

// partitionOf is the inverse of id.Partition.Word.
func partitionOf(word int64) id.Partition {
	return id.Partition{Topic: id.Topic(word >> 16), Index: uint16(word)}
}

// get is the number in a slot.
func (s slot) get(e *event.Event) int64 { return accessors[s].get(e) }

// set puts a number into a slot; the form of the field has bounded it.
func (s slot) set(e *event.Event, v int64) { accessors[s].set(e, v) }

// field is one field of a kind of event: its name in a line, where it stands in an event.Event, and how it is written.
type field struct {
	name     string
	slot     slot
	form     form
	optional bool
	none     int64 // what stands in the slot where an optional field is left out
	means    string
}

// row is the format of a kind's lines. The table of rows is generated from the structs of package typed.
type row struct {
	doc    string // the struct's doc comment, which starts with its name
	from   []Role // the roles that report it
	fields []field
}

// kinds are the kinds by name.
var kinds = func() map[string]event.Kind {
	m := map[string]event.Kind{}
	for k := event.Kind(1); int(k) < event.Kinds; k++ {
		m[k.String()] = k
	}
	return m
}()
