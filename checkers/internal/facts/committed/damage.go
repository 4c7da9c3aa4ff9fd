package committed

import (
	"math"
	"slices"
	"sort"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// damage is a committed batch that a fault outside the fault model removed, or a removed batch that it brought back.
type damage struct {
	batch *record.Batch
	index uint64
	why   string
}

// Damage records that a fault outside the fault model removed or restored b at the event index.
func (h *History) Damage(b *record.Batch, index uint64, why string) {
	h.damage = append(h.damage, damage{b, index, why})
}

// Fault describes the latest damage to the evidence after the event since, or returns "". It is the only way in which a fault
// excuses a violation, so a fault that changed nothing excuses nothing.
func (h *History) Fault(since uint64, evidence Evidence) string {
	return FaultBetween(h, since, math.MaxUint64, evidence)
}

// FaultBetween is like [History.Fault], but ignores damage after the event until. It is a function because the methods of History are
// public, through package ledger.
func FaultBetween(h *History, since, until uint64, evidence Evidence) string {
	for _, d := range slices.Backward(h.damage[:DamagedBy(h, until)]) {
		if d.index > since && evidence(d.batch) {
			return d.why
		}
	}
	return ""
}

// LastingFault is like FaultBetween, but also counts earlier damage to a batch for which restored reports false. restored gets the batch
// and the event of its damage.
func LastingFault(h *History, since, until uint64, evidence Evidence, restored func(*record.Batch, uint64) bool) string {
	for _, d := range slices.Backward(h.damage[:DamagedBy(h, until)]) {
		if evidence(d.batch) && (d.index > since || !restored(d.batch, d.index)) {
			return d.why
		}
	}
	return ""
}

// FirstCommit returns the earliest event that committed a selected batch, or 0 if the history has none.
func FirstCommit(h *History, evidence Evidence) (index uint64) {
	for _, b := range h.Batches {
		if b.Committed > 0 && (index == 0 || b.Committed < index) && evidence(b.Batch) {
			index = b.Committed
		}
	}
	return index
}

// DamagedBy returns the number of damaged batches up to and including the event until.
func DamagedBy(h *History, until uint64) int {
	return sort.Search(len(h.damage), func(i int) bool { return h.damage[i].index > until })
}

// Evidence selects the batches that a promise depends on.
type Evidence func(*record.Batch) bool

// Any selects every batch.
func Any(*record.Batch) bool { return true }

// Is selects the records of b.
func Is(b *record.Batch) Evidence {
	return func(x *record.Batch) bool { return SameRecords(x, b) }
}

// Record selects the batches that hold a record. Records are unique within a run.
func Record(key, value uint64) Evidence {
	return func(x *record.Batch) bool { return slices.Contains(x.Records, record.Record{Key: key, Value: value}) }
}

// RecordAt selects the batches that hold r at an offset, and the stand-in for that offset if it was deleted and a fault has put it to use
// again. Neither another record at that offset, nor a retry of r at another one, explains the loss of r.
func RecordAt(offset int64, r record.Record) Evidence {
	holds, covers := Record(r.Key, r.Value), Offsets(offset, offset)
	return func(x *record.Batch) bool { return covers(x) && (holds(x) || ReusedOffsets(x)) }
}

// ReusedOffsets selects the stand-ins for deleted batches whose offsets a fault has put to use again.
func ReusedOffsets(b *record.Batch) bool { return b.IsData() && len(b.Records) == 0 }

// Either selects the batches that one of the alternatives selects.
func Either(alternatives ...Evidence) Evidence {
	return func(x *record.Batch) bool {
		return slices.ContainsFunc(alternatives, func(selects Evidence) bool { return selects(x) })
	}
}

// ProducerState selects what a log's state of one producer is built from: its batches and markers, the reset markers, and the deleted
// batches whose offsets are in use again. A producer without an id has no batches among them.
func ProducerState(producerID int64) Evidence {
	return func(x *record.Batch) bool {
		return x.HasProducer() && x.ProducerID == producerID || x.Control == record.MirrorPidReset || ReusedOffsets(x)
	}
}

// Transactions is like ProducerState for every transactional producer.
func Transactions(x *record.Batch) bool {
	return x.Transactional || x.Control == record.MirrorPidReset || ReusedOffsets(x)
}

// Producer selects the batches and markers of a producer.
func Producer(producerID int64) Evidence {
	return func(x *record.Batch) bool { return x.ProducerID == producerID }
}

// Offsets selects the batches that overlap the offsets from first to last.
func Offsets(first, last int64) Evidence {
	return func(x *record.Batch) bool { return x.Base <= last && first <= x.Last }
}

// Supersedes selects the batches above offset that have a record with the key.
func Supersedes(key uint64, offset int64) Evidence {
	return func(x *record.Batch) bool {
		return x.Base > offset && slices.ContainsFunc(x.Records, func(r record.Record) bool { return r.Key == key })
	}
}

// MirrorEntry selects the __mirror_state records of a partition.
func MirrorEntry(p id.Partition) Evidence {
	return func(x *record.Batch) bool {
		return slices.ContainsFunc(x.States, func(s record.MirrorState) bool { return s.Partition == p })
	}
}

// Opaque reports whether t comes from a history file that only counts the records of __transaction_state.
func Opaque(t record.Transaction) bool { return t.Client == 0 }
