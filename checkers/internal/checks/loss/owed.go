package loss

import (
	"slices"
	"sort"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// This file is the bookkeeping of the property promotion-keeps. A cluster owes a record from the moment that it commits it, and
// stops owing it only for one of the reasons that [Status] lists.
//
// It does not use the fates of package committed. Those justify each truncation when it happens, and accept that a record can be
// copied again. A promotion can come before that.
//
// A fault outside the fault model excuses a missing record only if it damaged the record, its own COMMIT marker, the record that it was
// compacted in favour of, or the stored state by which it was truncated. In a chain, that compaction can be upstream, if this cluster
// followed the truncation of the gap. A corrupt batch on the promoted leader counts as damage to every record from that batch on: a
// consumer stops there, and Kafka does not repair a leader's batch.

// owedStatus says whether a cluster still owes a record.
type owedStatus uint8

const (
	// statusOwed records must be readable whenever the cluster becomes writable.
	statusOwed owedStatus = iota
	// statusReleased records are not owed until they are committed, or committed again. They have no COMMIT marker, a failover has left them
	// behind, or their loss has been reported.
	statusReleased
	// statusDeleted records were removed on purpose. They stay so, although an election can bring them back for a while.
	statusDeleted
)

// owedRecord is a record that a cluster has committed.
type owedRecord struct {
	record.Record
	Offset    int64
	Batch     *record.Batch // that holds it
	Committed uint64        // the event that committed it
	Status    owedStatus
	Dropped   *drop // nil unless a leader has dropped it while it was owed
	InGap     bool  // it was dropped to follow a source that had truncated the compaction gap where it used to be

	Marker     *record.Batch // the COMMIT marker of its transaction, or nil
	ReplacedBy []successor   // the records that this cluster's cleaners removed it in favour of; never changed in place
}

// successor is the next record of a key in the log of a cleaner.
type successor struct {
	record.Record
	Offset int64
	Batch  *record.Batch // that holds it
}

// Replace records that a cleaner has removed x in favour of next.
func (x *owedRecord) Replace(next successor) {
	if !slices.ContainsFunc(x.ReplacedBy, func(s successor) bool { return s.Offset == next.Offset && s.Record == next.Record }) {
		x.ReplacedBy = append(slices.Clip(x.ReplacedBy), next)
	}
}

// drop is the removal of owed records from a leader's log. It is never changed.
type drop struct {
	Index  uint64 // of the event
	Leader id.Node
	Source id.Cluster // that the leader was mirroring
	Excuse string     // the damage that can have caused it, or ""
}

// owedList holds the records of one partition on one cluster, by offset. Records of diverged logs can share an offset.
type owedList struct {
	records []owedRecord

	// forgotten is the offset after the last deleted record that Forget has dropped. A broker that crashes before it has checkpointed its
	// log start offset gets such records back, and they stay deleted.
	forgotten int64

	// Unchecked holds the leaders that became writable after another had taken over, and still are. An election promotes them.
	Unchecked id.Set

	Corrupt []corruption // never changed in place

	Purged  purges
	Sources book.Clusters // that it has fetched from, even through a mirror that has been deleted since
}

// corruption is a batch that a fault has corrupted on one replica. A copy that the replica appends later is intact.
type corruption struct {
	Node     id.Node
	Base     int64
	Appended uint64 // the event that appended the corrupt copy
}

// All returns every record. The caller may change their status.
func (l *owedList) All() []owedRecord { return l.records }

// between returns the records at or above offset from and below offset to. The caller may change their status.
func (l *owedList) between(from, to int64) []owedRecord {
	return l.records[l.search(from):l.search(max(from, to))]
}

// search returns the index of the first record at or above offset. Most records are added at the end.
func (l *owedList) search(offset int64) int {
	n := len(l.records)
	if n == 0 || l.records[n-1].Offset < offset {
		return n
	}
	return sort.Search(n, func(i int) bool { return l.records[i].Offset >= offset })
}

// Find returns the entry of r at offset, or nil. It is valid until the next call of Add or Forget.
func (l *owedList) Find(offset int64, r record.Record) *owedRecord {
	for i := l.search(offset); i < len(l.records) && l.records[i].Offset == offset; i++ {
		if l.records[i].Record == r {
			return &l.records[i]
		}
	}
	return nil
}

// Add inserts x, which the list must not have, unless it is a deleted record that the list has forgotten.
func (l *owedList) Add(x owedRecord) {
	if x.Offset >= l.forgotten {
		l.records = slices.Insert(l.records, l.search(x.Offset+1), x)
	}
}

// reuse records that a leader's log ends at offset. What it appends from there on is new, even at the offsets of forgotten records.
func (l *owedList) reuse(offset int64) { l.forgotten = min(l.forgotten, offset) }

// forget drops the oldest records below offset, up to the first that is owed.
func (l *owedList) forget(offset int64) {
	for len(l.records) > 0 && l.records[0].Offset < offset && l.records[0].Status != statusOwed {
		if x := &l.records[0]; x.Status == statusDeleted {
			l.forgotten = max(l.forgotten, x.Offset+1)
		}
		l.records = l.records[1:]
	}
}

// Clone returns an independent copy.
func (l *owedList) Clone() owedList {
	c := *l
	c.records, c.Purged = slices.Clone(l.records), l.Purged.clone()
	return c
}

// digest hashes what later verdicts depend on. The only event indexes in it are those that identify corrupt batches.
func (l *owedList) digest() (sum uint64) {
	sum = uint64(l.Unchecked) + uint64(l.forgotten)<<32 + l.Purged.digest()
	for c := range l.Sources.All() {
		sum += event.Mix(^uint64(0), uint64(c))
	}
	for _, x := range l.Corrupt {
		sum += event.Mix(event.Mix(event.Mix(^uint64(0), uint64(x.Node)), uint64(x.Base)), x.Appended)
	}
	for i := range l.records {
		x := &l.records[i]
		state := uint64(x.Status)
		if d := x.Dropped; d != nil {
			state |= 1<<2 | id.Bit64(d.Excuse != "")<<3 | uint64(d.Source)<<4 | id.Bit64(x.InGap)<<32
		}
		if x.Marker != nil {
			state = event.MixBatch(event.Mix(0, state), x.Marker)
		}
		for _, next := range x.ReplacedBy {
			state += event.MixBatch(event.Mix(event.Mix(0, uint64(next.Offset)), next.Value), next.Batch)
		}
		sum += event.Mix(event.Mix(event.Mix(event.Mix(event.MixBatch(0, x.Batch), uint64(x.Offset)), x.Key), x.Value), state)
	}
	return sum
}
