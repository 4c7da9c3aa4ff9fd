package kip1279

// None is a missing epoch, offset, sequence or producer id.
const None = -1

// Log is the bounds of a replica's log and its leader epoch cache. The log is empty if Start equals End.
//
// This package only reads the cache. The caller keeps it as Kafka's LeaderEpochFileCache does:
//   - An election or a bump adds an entry at the log end, and so does a batch of another epoch, at its base offset.
//   - A new entry first removes those whose epoch or start offset is not below its own.
//   - A truncation removes the entries that start at or above the new log end.
//   - A higher log start offset removes the entries that end at or below it, and the first one then starts there.
type Log struct {
	Start  int64        `json:"logStartOffset"` // the first offset
	End    int64        `json:"logEndOffset"`   // the offset of the next record
	Epochs []EpochEntry `json:"epochs"`         // the cache, ascending; a new leader's entry may start at End
}

// EpochEntry is an entry of Kafka's LeaderEpochFileCache.
type EpochEntry struct {
	Epoch int32 `json:"epoch"`       // a leader epoch
	Start int64 `json:"startOffset"` // the first offset of that epoch
}

// EpochEnd is a leader epoch and the offset at which it ends.
type EpochEnd struct {
	Epoch int32 `json:"epoch"`     // a leader epoch
	End   int64 `json:"endOffset"` // the offset after the last one of that epoch
}

// LatestEpoch returns the last epoch in the cache, or None.
func (l Log) LatestEpoch() int32 {
	if len(l.Epochs) == 0 {
		return None
	}
	return l.Epochs[len(l.Epochs)-1].Epoch
}

// EndOffsetFor is LeaderEpochFileCache.endOffsetFor. It returns the largest cached epoch at or below epoch, which ends where the
// next entry starts. An epoch below every entry is returned as it is, and ends where the first one starts.
// ok is false for None and for an epoch above every entry.
func (l Log) EndOffsetFor(epoch int32) (found EpochEnd, ok bool) {
	if epoch < 0 || epoch > l.LatestEpoch() {
		return EpochEnd{None, None}, false
	}
	end := l.End
	for i := len(l.Epochs) - 1; i >= 0; i-- {
		if l.Epochs[i].Epoch <= epoch {
			return EpochEnd{l.Epochs[i].Epoch, end}, true
		}
		end = l.Epochs[i].Start
	}
	return EpochEnd{epoch, end}, true
}

// BatchType tells data from the kinds of control batch.
type BatchType string

// The batch types. Kafka's ControlRecordType is 0 for ABORT, 1 for COMMIT and 7 for MIRROR_PID_RESET.
const (
	Data     BatchType = "DATA"             // the records of a producer
	Abort    BatchType = "ABORT"            // the marker that aborts a transaction
	Commit   BatchType = "COMMIT"           // the marker that commits a transaction
	PIDReset BatchType = "MIRROR_PID_RESET" // the marker with which a stop clears the producer state
)

// Batch is the header of a record batch. A mirror copies it unchanged.
type Batch struct {
	Type             BatchType `json:"type"`             // data, or the kind of marker
	Base             int64     `json:"baseOffset"`       // the first offset
	Last             int64     `json:"lastOffset"`       // the last offset, inclusive
	LeaderEpoch      int32     `json:"leaderEpoch"`      // the epoch of the leader that first appended the batch
	ProducerID       int64     `json:"producerId"`       // the producer's id, or None
	ProducerEpoch    int16     `json:"producerEpoch"`    // the producer's epoch, or None
	BaseSequence     int32     `json:"baseSequence"`     // the sequence number of the first record, or None
	Transactional    bool      `json:"transactional"`    // the batch belongs to a transaction
	CoordinatorEpoch int32     `json:"coordinatorEpoch"` // the coordinator's epoch in an ABORT or COMMIT marker, otherwise 0
}
