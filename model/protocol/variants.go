package protocol

import (
	"slices"

	"mirrorsim/model/kip1279"
)

// These variants of the reference rules serve first, or an option that no revision chooses.

// leaveOpen is the step of open-transactions=leave, which does nothing.
const leaveOpen kip1279.Step = "leave-transactions"

// lastMirrored returns the last batch that is neither an ABORT nor a reset marker, which could be the stop's own.
func lastMirrored(s kip1279.Stop) (kip1279.Batch, bool) {
	for _, b := range slices.Backward(s.Batches) {
		if b.Type != kip1279.Abort && b.Type != kip1279.PIDReset {
			return b, true
		}
	}
	return kip1279.Batch{LeaderEpoch: kip1279.None}, false
}

// lastMirroredEpoch is epoch-source=mirrored. A lower epoch is safe: the failback only copies more again.
func lastMirroredEpoch(s kip1279.Stop) int32 {
	b, _ := lastMirrored(s)
	return b.LeaderEpoch
}

// epochAtMirroredEnd is epoch-source=mirrored where a repeated stop can tell its own markers from mirrored ones.
func epochAtMirroredEnd(s kip1279.Stop) int32 {
	if s.Stored == nil {
		return lastMirroredEpoch(s)
	}
	end := kip1279.EpochAndMirroredEnd(s, 0).Offset
	for _, b := range slices.Backward(s.Batches) {
		switch end {
		case b.Base:
			if end == s.Stored.Offset {
				return s.Stored.Epoch
			}
		case b.Last + 1:
			return b.LeaderEpoch
		}
	}
	return kip1279.None
}

// currentLeaderEpoch is epoch-source=leader.
func currentLeaderEpoch(s kip1279.Stop) int32 {
	if len(s.Batches) == 0 {
		return kip1279.None
	}
	return s.LeaderEpoch
}

// logEndOnly is marker=offset.
func logEndOnly(s kip1279.Stop, _ int32) kip1279.LME { return kip1279.EpochAndLogEnd(s, kip1279.None) }

// replaceIfEmpty is marker-rerun=keep-first. The log may by now end in the stop's own markers, so the first LME is the better one.
func replaceIfEmpty(s kip1279.Stop) bool {
	_, mirrored := lastMirrored(s)
	return s.Stored != nil && mirrored && *s.Stored == kip1279.NoLME()
}

// replaceIfLonger is marker-rerun=keep-longest where only evidence that more was mirrored counts.
func replaceIfLonger(s kip1279.Stop) bool {
	b, mirrored := lastMirrored(s)
	return s.Stored != nil && mirrored && b.Last >= s.Stored.Offset
}

// bumpByOne is stop-bump=plus-one.
func bumpByOne(s kip1279.Stop) (int32, bool) { return s.LeaderEpoch + 1, true }

// bumpAboveLME is stop-bump=above-position.
func bumpAboveLME(s kip1279.Stop) (int32, bool) {
	if s.Stored != nil {
		s.LeaderEpoch = max(s.LeaderEpoch, s.Stored.Epoch)
	}
	return kip1279.BumpAboveLog(s)
}

// bumpToSourceEpoch is epoch-floor=fenced-exactly.
func bumpToSourceEpoch(batchEpoch, sourceLeaderEpoch, leaderEpoch int32) (int32, bool) {
	return sourceLeaderEpoch, leaderEpoch < batchEpoch
}

// bumpAheadPlusOne is epoch-floor=fenced-plus-one.
func bumpAheadPlusOne(batchEpoch, sourceLeaderEpoch, leaderEpoch int32) (int32, bool) {
	minimum, needed := kip1279.FetchRules{FencesEpochs: true}.BumpAhead(batchEpoch, sourceLeaderEpoch, leaderEpoch)
	return minimum + 1, needed
}

// truncateNothing is marker=none.
func truncateNothing(log kip1279.Log, _ kip1279.LME) int64 { return log.End }

// truncateToOffset is marker=offset.
func truncateToOffset(log kip1279.Log, lme kip1279.LME) int64 {
	return min(log.End, max(lme.Offset, 0))
}

// truncateAfterEpochOrWipe is marker=epoch with lookup-above=cut-all.
func truncateAfterEpochOrWipe(log kip1279.Log, lme kip1279.LME) int64 {
	return kip1279.TruncateToOffsetOrWipe(log, kip1279.LME{Epoch: lme.Epoch, Offset: kip1279.TruncateAfterEpoch(log, lme)})
}
