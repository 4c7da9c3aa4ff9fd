package kip1279

import "slices"

// LME is the last mirrored epoch, and the offset after the last mirrored record. A stop records it in __mirror_state. The two
// clusters' logs agree up to there, so a later mirror between them truncates only the rest. The KIP texts record no offset.
type LME struct {
	Epoch  int32 `json:"epoch"`  // the last mirrored epoch, or None if nothing was mirrored
	Offset int64 `json:"offset"` // the offset after the last mirrored record, or None
}

// NoLME means that nothing was mirrored. A source without an LME returns it too.
func NoLME() LME { return LME{None, None} }

// LME returns the value that RecordLME sends to the coordinator. If write is false, it sends nothing and lme is NoLME.
func (r StopRules) LME(s Stop) (lme LME, write bool) {
	epoch := r.LMEEpoch(s)
	if len(s.Batches) == 0 && epoch == None {
		return NoLME(), r.RecordsEmptyLog
	}
	return r.LMEValue(s, epoch), true
}

// LastBatchEpoch returns the epoch of the last batch, or None. In a repeated stop that batch can be the stop's own marker.
func LastBatchEpoch(s Stop) int32 {
	if len(s.Batches) == 0 {
		return None
	}
	return s.Batches[len(s.Batches)-1].LeaderEpoch
}

// LatestCachedEpoch returns the last epoch in the leader epoch cache, which outlives deleted records. After an election or a bump
// during the stop, that is a local epoch which was never mirrored.
func LatestCachedEpoch(s Stop) int32 { return s.Log.LatestEpoch() }

// EpochOnly records no offset.
func EpochOnly(_ Stop, epoch int32) LME { return LME{epoch, None} }

// EpochAndLogEnd adds the log end offset.
func EpochAndLogEnd(s Stop, epoch int32) LME { return LME{epoch, s.Log.End} }

// EpochAndMirroredEnd adds the offset at which the stop's own markers start. The offset is exact, but the epoch can still be that of
// the markers. The caller first waits for the high watermark to reach the log end.
func EpochAndMirroredEnd(s Stop, epoch int32) LME {
	if end := mirroredEnd(s); end != None {
		return LME{epoch, end}
	}
	return NoLME()
}

// mirroredEnd returns the end of the log without the markers of an earlier attempt at this stop, or None if nothing else is left.
// Under BumpToOwnRange the markers are in an epoch of this cluster, above the stored one. The cleaner may have removed the batches that
// they aborted, and then the ABORT markers too, so a stored offset between the last mirrored batch and the first marker stands.
func mirroredEnd(s Stop) int64 {
	if s.Stored == nil { // markers follow the LME, so there are none yet
		return s.Log.End
	}
	end, firstMarker := int64(None), int64(None)
	for _, b := range slices.Backward(s.Batches) {
		if !OwnsEpoch(s.Cluster, b.LeaderEpoch) || b.LeaderEpoch <= s.Stored.Epoch {
			end = b.Last + 1
			break
		}
		if firstMarker = b.Base; firstMarker == s.Stored.Offset {
			break
		}
	}
	if end <= s.Stored.Offset && s.Stored.Offset <= firstMarker {
		return s.Stored.Offset
	}
	return end
}

// ReplaceAlways lets the last write win.
func ReplaceAlways(Stop) bool { return true }

// ReplaceIfOffsetDiffers keeps the first LME of a stop, unless this leader has mirrored more or less than the one that recorded it.
func ReplaceIfOffsetDiffers(s Stop) bool {
	if s.Stored == nil {
		return s.Repeated // this log has no markers yet, and beats a write of the previous leader that is still in flight
	}
	return mirroredEnd(s) != s.Stored.Offset
}
