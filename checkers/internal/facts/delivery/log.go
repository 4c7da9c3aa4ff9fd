package delivery

import (
	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/production"
	"mirrorsim/model/id"
)

// Log is one replica's log of the group's partition.
type Log interface {
	// Bounds returns where the log is and how far it goes.
	Bounds() Bounds
	// Writes returns the records that any cluster has stored from offset from up to, but not including, offset to.
	Writes(from, to int64) []book.Write
	// Standing says what the log has of one of those records.
	Standing(w *book.Write) Standing
}

// Bounds describes a log as a whole.
type Bounds struct {
	Now           production.Act // its cluster, and the present moment
	Contents      Contents
	LastStable    int64
	HighWatermark int64
}

// Contents identifies the records of a log. While it stays equal, nothing below the last stable offset is replaced.
type Contents struct {
	Broker id.Node
	Cuts   uint64
	// Detached says that another cluster is active, and that this one does not mirror the partition. What the other cluster writes is
	// then foreign to this log, wherever the log starts.
	Detached bool
}

// Standing is what a log has of a record.
type Standing uint8

// The standings.
const (
	Foreign   Standing = iota // the log has another record at its offset, or ends before it
	Committed                 // a read_committed consumer receives it
	Open                      // its transaction has no marker below the high watermark
	Aborted                   // its transaction has been aborted
	Compacted                 // the cleaner has removed it, and not because it was aborted
	Deleted                   // it is below the log start offset, and no group can be owed it
	Uncopied                  // it is below the log start offset, although production may not have deleted it
)

// InLog reports whether the log has the record.
func (s Standing) InLog() bool { return s == Committed || s == Open || s == Aborted }
