package processing

import (
	"iter"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/model/id"
)

// Logs is the partitions as a consumer finds them, each on the cluster that counts, and the account of their records.
type Logs interface {
	// Read yields the records of p that are not aborted. stable is false for those that a read_committed consumer does not get yet.
	Read(p id.Partition) iter.Seq2[book.Key, bool]
	// Promised yields the records of p whose commit a producer was told of, whatever has become of them.
	Promised(p id.Partition) iter.Seq[book.Key]
	// Settled says whether Read lacks a record because production deleted or superseded it.
	Settled(p id.Partition, k book.Key) Settlement
	// Superseded reports whether a newer value has replaced a record of p, in production or in the log that Read reads. Replicas are
	// cleaned separately, so Read may still yield it. An expired tombstone is not superseded.
	Superseded(p id.Partition, k book.Key) bool
	// Deleted reports whether the cluster of p has ever deleted a record on purpose. An election can bring it back.
	Deleted(p id.Partition, k book.Key) bool

	// Cluster returns the cluster that Read reads p on.
	Cluster(p id.Partition) id.Cluster
	// With returns the logs of that cluster, as if every topic had moved with p.
	With(p id.Partition) Logs
	// Partitions returns the partitions of a topic.
	Partitions(t id.Topic) []id.Partition
	// Name returns the name of a topic.
	Name(t id.Topic) string
}

// Settlement says whether production has deleted or superseded a record, and whether a read_committed consumer could get it before.
type Settlement uint8

// The settlements.
const (
	Unsettled        Settlement = iota // it is in the log, was aborted there, or is lost
	SettledInDoubt                     // the log did not show the outcome of its transaction
	SettledCommitted                   // it did, or the record is in no transaction
)
