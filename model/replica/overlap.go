package replica

import "mirrorsim/model/wire"

// discardsFollower implements follower-restart=any-topic, and reports whether it has put a divergence at the log start offset into res.
//
// Leader epochs verify only the offsets that both logs have. A follower that has none of those must restart at this log's start before its
// fetch counts, so the leader decides: by the time that a follower could act on a response, it may have joined the ISR. An electable
// follower was verified when it joined, and what it has since is committed or above the log start offset.
func (r *Replica) discardsFollower(req *wire.FetchRequest, res *wire.FetchResponse, env *Env) bool {
	if res.InISR || res.Eligible || !env.Config.RestartsInAnyTopic() || r.follower(req.Replica) == nil {
		return false
	}
	start, hasEpoch := r.Log.Start(), req.LastFetchedEpoch >= 0
	remembersDeleted := req.FetchOffset == start && start > 0 && (hasEpoch || req.HasProducers)
	skipsRecords := req.FetchOffset > start && !hasEpoch
	if !remembersDeleted && !skipsRecords {
		return false
	}
	res.Diverging, res.DivergingEpoch, res.DivergingOffset, res.Realigns = true, req.LastFetchedEpoch, start, true
	return true
}

// reportsProducers returns the HasProducers of this follower's fetch. Producer state outlives the batches and their leader epochs.
func (r *Replica) reportsProducers(env *Env) bool {
	if !env.Config.RestartsInAnyTopic() {
		return false
	}
	state := r.Log.ProducerState()
	return len(state.Producers) > 0 || len(state.Open) > 0
}
