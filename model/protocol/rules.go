package protocol

// Rules replaces the three core rules of mirroring with Go functions. A nil function keeps the revision's rule.
// The functions must depend only on their arguments: concurrent runs share them, and failing runs are repeated.
type Rules struct {
	// LastMirroredEpoch returns the epoch that a stop records. It is not called for an empty log, or when the marker
	// option stores no epoch.
	LastMirroredEpoch func(StopInput) int32
	// TruncationOffset returns the offset to which the leader truncates after it has looked up the last mirrored epoch.
	// The result is clamped to the range from 0 to the log end offset.
	TruncationOffset func(TruncationInput) int64
	// BumpEpoch returns the minimum leader epoch that a stop requests. There is no bump unless it exceeds LeaderEpoch.
	BumpEpoch func(StopInput) int32
}

// LogView is the leader's log as a rule sees it. An epoch is -1 where there is none.
type LogView interface {
	Start() int64 // the log start offset
	End() int64   // the log end offset
	HighWatermark() int64
	LastBatchEpoch() int32    // of the last batch
	LastMirroredEpoch() int32 // of the last batch, ignoring the markers that a stop appends
	LatestEpoch() int32       // of the last entry in the leader epoch cache
	// EndOffsetFor returns the largest cached epoch at or below epoch and its end offset, like OffsetsForLeaderEpoch.
	EndOffsetFor(epoch int32) (found int32, end int64, ok bool)
}

// StopInput is the state of a partition during a stop.
type StopInput struct {
	Log         LogView
	LeaderEpoch int32
	Default     int32 // the result of the revision's own rule
}

// TruncationInput is the state of a partition that is about to start mirroring.
type TruncationInput struct {
	Log                LogView
	LastMirroredEpoch  int32 // from the lookup; -1 if there is none
	LastMirroredOffset int64 // from the lookup; -1 if there is none
	Default            int64 // the result of the revision's own rule; under alignment-truncation=divergence usually the log end offset
}
