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
	Start  int64        `json:"logStartOffset"`
	End    int64        `json:"logEndOffset"`
	Epochs []EpochEntry `json:"epochs"` // ascending; a new leader's entry may start at End
}

// EpochEntry is an entry of Kafka's LeaderEpochFileCache.
type EpochEntry struct {
	Epoch int32 `json:"epoch"`
	Start int64 `json:"startOffset"`
}

// EpochEnd is a leader epoch and the offset at which it ends.
type EpochEnd struct {
	Epoch int32 `json:"epoch"`
	End   int64 `json:"endOffset"`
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
	Data     BatchType = "DATA"
	Abort    BatchType = "ABORT"
	Commit   BatchType = "COMMIT"
	PIDReset BatchType = "MIRROR_PID_RESET"
)

// Batch is the header of a record batch. Mirroring copies it unchanged.
type Batch struct {
	Type             BatchType `json:"type"`
	Base             int64     `json:"baseOffset"`
	Last             int64     `json:"lastOffset"` // inclusive
	LeaderEpoch      int32     `json:"leaderEpoch"`
	ProducerID       int64     `json:"producerId"`
	ProducerEpoch    int16     `json:"producerEpoch"`
	BaseSequence     int32     `json:"baseSequence"`
	Transactional    bool      `json:"transactional"`
	CoordinatorEpoch int32     `json:"coordinatorEpoch"` // of an ABORT or COMMIT marker, otherwise 0
}
