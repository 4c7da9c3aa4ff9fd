package kip1279

// FetchRequest is the part of a Fetch request that detects divergence (KIP-595). A mirror fetches as a consumer, from its log end.
type FetchRequest struct {
	Offset           int64 `json:"fetchOffset"`
	LastFetchedEpoch int32 `json:"lastFetchedEpoch"` // of the fetcher's last batch, or None if its log is empty
}

// FetchResponse is the source leader's answer, without the batches. At most one of OutOfRange and Diverging is set.
type FetchResponse struct {
	OutOfRange bool      `json:"outOfRange"`     // the error is OFFSET_OUT_OF_RANGE
	Diverging  *EpochEnd `json:"divergingEpoch"` // where the last common epoch ends on the source, or nil if the logs agree
	LogStart   int64     `json:"logStartOffset"` // the source's log start offset
	LogEnd     int64     `json:"logEndOffset"`   // the source's log end offset
}

// FetchRules decides both ends of a mirror's fetch.
type FetchRules struct {
	// Answer runs on the source's leader.
	Answer func(Log, FetchRequest) FetchResponse
	// Diverged returns the offset from which the log differs from the source's, if the response shows one.
	Diverged func(Log, FetchResponse) (offset int64, ok bool)
	// Discards reports whether to discard the log and restart it at the source's log start offset. The leader asks again after every
	// Truncate action, on the truncated log.
	Discards func(log Log, sourceStart int64) bool
	// OnDivergence and OnDiscard return the state that follows a truncation, and the discarding of records.
	// unclean is the topic's mirror.unclean.leader.election.enable, which the KIP's text calls mirror.support.unclean.leader.election.
	OnDivergence, OnDiscard func(unclean bool) State
	FencesEpochs            bool // see AdmitsEpoch and BumpAhead
	// BumpsOnlyForBatches says that BumpAhead gets the last batch's epoch while the source has no new batches, instead of the source's
	// leader epoch. Two clusters that mirror each other would otherwise overtake each other's epoch forever.
	BumpsOnlyForBatches bool
	// OtherBump replaces the prototype's rule in BumpAhead, unless it is nil.
	OtherBump func(batchEpoch, sourceLeaderEpoch, leaderEpoch int32) (minimum int32, needed bool)
}

// ActionKind is what the mirror fetcher does with a response.
type ActionKind string

// The kinds of action.
const (
	Append   ActionKind = "append"   // the response's batches, unchanged
	Truncate ActionKind = "truncate" // to Action.Offset, then fetch again
	Restart  ActionKind = "restart"  // discard the log and start it at Action.Offset
	Retry    ActionKind = "retry"    // the same fetch, after a backoff
)

// Action is the result of OnFetch.
type Action struct {
	Kind   ActionKind `json:"action"`
	Offset int64      `json:"offset"` // None for Append and Retry
	Next   State      `json:"nextState"`
}

// OnFetch returns what the leader of a partition in MIRRORING does with a response (MirrorFetcherThread).
func (r FetchRules) OnFetch(log Log, res FetchResponse, unclean bool) Action {
	if offset, ok := r.Diverged(log, res); ok {
		return Action{Truncate, offset, r.OnDivergence(unclean)}
	}
	switch {
	case !res.OutOfRange:
		return Action{Append, None, Mirroring}
	case r.Discards(log, res.LogStart) && log.Start < log.End:
		return Action{Restart, res.LogStart, r.OnDiscard(unclean)}
	case log.End < res.LogStart: // the source has deleted the records that would follow
		return Action{Restart, res.LogStart, Mirroring}
	case log.End > res.LogEnd:
		return Action{Truncate, res.LogEnd, r.OnDivergence(unclean)}
	}
	return Action{Retry, None, Mirroring}
}

// AnswerLikeKafka is Kafka's Partition.readRecords. An epoch above all of the leader's is OFFSET_OUT_OF_RANGE.
func AnswerLikeKafka(log Log, req FetchRequest) FetchResponse {
	res := FetchResponse{LogStart: log.Start, LogEnd: log.End}
	found, ok := log.EndOffsetFor(req.LastFetchedEpoch)
	switch {
	case req.Offset < log.Start:
		res.OutOfRange = true
	case req.LastFetchedEpoch < 0:
		res.OutOfRange = req.Offset > log.End
	case !ok:
		res.OutOfRange = true
	case found.Epoch < req.LastFetchedEpoch || found.End < req.Offset:
		res.Diverging = &EpochEnd{found.Epoch, found.End}
	}
	return res
}

// AnswerWithLatestEpoch reports such an epoch as a divergence instead. Otherwise a fetcher whose log ends within the leader's would
// repeat its fetch forever.
func AnswerWithLatestEpoch(log Log, req FetchRequest) FetchResponse {
	if latest := log.LatestEpoch(); latest != None && req.LastFetchedEpoch > latest && req.Offset >= log.Start {
		return FetchResponse{Diverging: &EpochEnd{latest, log.End}, LogStart: log.Start, LogEnd: log.End}
	}
	return AnswerLikeKafka(log, req)
}

// ReportedDivergence is Kafka's AbstractFetcherThread.getOffsetTruncationState (KIP-279). Followers use it too.
func ReportedDivergence(log Log, res FetchResponse) (offset int64, ok bool) {
	if res.Diverging == nil {
		return None, false
	}
	switch own, known := log.EndOffsetFor(res.Diverging.Epoch); {
	case !known:
		offset = res.Diverging.End
	case own.Epoch == res.Diverging.Epoch:
		offset = min(own.End, res.Diverging.End)
	default: // this log lacks the epoch, so the next fetch asks about an earlier one
		offset = own.End
	}
	return min(offset, log.End), true
}

// ReportedOrHiddenDivergence also truncates an empty log that starts above the source's. A fetch from an empty log carries no epoch,
// so the source cannot notice, and its earlier records would be skipped.
func ReportedOrHiddenDivergence(log Log, res FetchResponse) (offset int64, ok bool) {
	if !res.OutOfRange && res.Diverging == nil && log.Start == log.End && res.LogStart < log.Start {
		return res.LogStart, true
	}
	return ReportedDivergence(log, res)
}

// DiscardNever keeps the log.
func DiscardNever(Log, int64) bool { return false }

// DiscardBelowSourceStart discards a log that lies wholly below the source's log start offset, where it cannot be verified. The
// source reports a deleted epoch as ending at that offset, so truncating there can leave records that the source never had.
func DiscardBelowSourceStart(log Log, sourceStart int64) bool {
	return log.End <= sourceStart && log.Start < sourceStart
}

// KeepMirroring continues, as a follower does.
func KeepMirroring(bool) State { return Mirroring }

// RecoverOrFail needs the operator, unless the topic supports unclean elections.
func RecoverOrFail(unclean bool) State {
	if unclean {
		return ULERecovery
	}
	return Failed
}

// RecoverOrKeepMirroring waits for all replicas if the topic supports unclean elections, and otherwise continues.
func RecoverOrKeepMirroring(unclean bool) State {
	if unclean {
		return ULERecovery
	}
	return Mirroring
}
