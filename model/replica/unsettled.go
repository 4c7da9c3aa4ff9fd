package replica

import (
	"slices"

	"mirrorsim/model/wire"
)

// withholdRejection implements append-wait=isr for a mirror's fetch. res rejects the mirror's position, and would make it drop records. If
// a clean election could still undo the reason, withholdRejection turns res into OFFSET_NOT_AVAILABLE. The fetch is then parked
// until the followers have fetched, and gets that retriable error only if its wait ends first.
//
// This leader or an earlier one may have truncated, and be deposed in favour of a replica that has not. A rejection is final if this log
// has a committed record where the logs part, or if every replica that can be elected has followed this log.
func (r *Replica) withholdRejection(res *wire.FetchResponse, env *Env) {
	if !env.Config.AppendsAfterISR() || rejectedAt(res) < r.Log.HighWatermark() {
		return
	}
	electable := r.Reg.ISR | r.pending | r.Reg.Eligible
	if slices.ContainsFunc(r.followers, func(f follower) bool { return electable.Has(f.node) && r.mayDiffer(f) }) {
		*res = wire.FetchResponse{Partition: res.Partition, Code: wire.OffsetNotAvailable, LeaderEpoch: res.LeaderEpoch,
			FetchOffset: res.FetchOffset, Correlation: res.Correlation}
	}
}

// rejectedAt returns the offset of the leader's log on which the divergence or the OFFSET_OUT_OF_RANGE in res rests.
func rejectedAt(res *wire.FetchResponse) int64 {
	switch {
	case res.Diverging:
		return res.DivergingOffset
	case res.FetchOffset < res.LogStart:
		return res.LogStart
	}
	return res.LogEnd
}

// mayDiffer reports whether f has not followed this leader's truncation, or has not fetched from it yet and so may have missed the
// previous leader's.
func (r *Replica) mayDiffer(f follower) bool { return f.cut != r.cuts || f.end == unknownEnd }
