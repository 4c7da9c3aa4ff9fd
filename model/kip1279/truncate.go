package kip1279

// These rules return an offset from 0 to the log end offset. Truncating below the log start offset empties the log.
// An LME cannot show where the logs diverge inside its own epoch. The first fetch finds that; see FetchRules.OnFetch.

// TruncateAfterEpoch keeps the epochs up to the LME, and ignores its offset. With no LME it returns 0, wherever the log starts.
func TruncateAfterEpoch(log Log, lme LME) int64 {
	if lme.Epoch == None {
		return 0
	}
	return endOfEpoch(log, lme.Epoch)
}

// TruncateToEpochAndOffset truncates to the end of the LME's epoch, or to its offset if that is lower. An epoch of None leaves only
// the offset as the limit. An offset of None wipes the log, whatever the epoch.
func TruncateToEpochAndOffset(log Log, lme LME) int64 {
	return min(endOfEpoch(log, lme.Epoch), max(lme.Offset, 0))
}

// TruncateToOffsetOrWipe is the prototype's ReplicaManager.maybeTruncateForLeaderEpoch. It also wipes a log whose cache has entries
// but cannot place the LME, as when the LME is above every local epoch.
func TruncateToOffsetOrWipe(log Log, lme LME) int64 {
	if _, ok := log.EndOffsetFor(lme.Epoch); !ok && len(log.Epochs) > 0 {
		return 0
	}
	return TruncateToEpochAndOffset(log, lme)
}

// endOfEpoch returns where the first epoch above the given one starts, or the log end offset if the cache cannot tell.
func endOfEpoch(log Log, epoch int32) int64 {
	if found, ok := log.EndOffsetFor(epoch); ok {
		return min(found.End, log.End)
	}
	return log.End
}
