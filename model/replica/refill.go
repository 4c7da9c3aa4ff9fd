package replica

import (
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// Under divergence=refill-first a follower refills its compaction gaps from its leader before it truncates. Package refill explains why.
// Every topic needs this, because a follower can miss an alignment and return after the mirror has been deleted.

// Rewritten reports that this leader's log has changed below its end. As after a truncation, each follower has to hear of that before
// its fetches count again.
func (r *Replica) Rewritten(env *Env) { r.cutOwn(env) }

// refillsBefore reports whether this follower has to fill its side log before it acts on res. If not, it merges what it has read.
func (r *Replica) refillsBefore(res *wire.FetchResponse, env *Env) bool {
	keep := r.Log.End()
	switch {
	case !env.Config.RefillsGaps():
		return false
	case res.Diverging:
		keep = CutPoint(r.Log, res.DivergingEpoch, res.DivergingOffset)
	case res.Code == wire.OffsetOutOfRange && res.LogEnd < keep:
		keep = res.LogEnd
	case res.Code != wire.OK:
		return false
	}
	if r.side.Defers(r.Log, keep, res) {
		return true
	}
	if res.Code == wire.OK && !res.Diverging {
		return r.side.DefersAppend(r.Log, res, env.Out)
	}
	r.side.MergeInto(r.Log, env.Out)
	return false
}

// restoreSurplus refills this leader's gaps with the records that a follower has sent, and brings res up to date. The other followers
// then refill theirs, as after any change below the log end.
func (r *Replica) restoreSurplus(from id.Node, req *wire.FetchRequest, res *wire.FetchResponse, env *Env) {
	switch {
	case env.DiskFull: // the follower sends them again
		res.Code, res.Batches = wire.KafkaStorageError, nil
	case r.Log.Refill(req.Surplus.Batches, env.Out):
		r.Rewritten(env)
		r.read(from, req, res, env)
	}
}

// fillSideLog handles the response to a fetch for the side log, and reports whether it has made progress.
func (r *Replica) fillSideLog(res *wire.FetchResponse, env *Env) bool {
	if res.Code != wire.OK && res.Code != wire.OffsetOutOfRange || r.side.NeedsCorrupt(r.Log, res) || env.DiskFull {
		return false
	}
	return r.side.Add(r.Log, res, res.LogEnd)
}
