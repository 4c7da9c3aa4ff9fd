package replica

import (
	"math"
	"slices"

	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// tail returns what this follower's fetch says about the end of its log.
func (r *Replica) tail(env *Env) wire.LogTail {
	if env.Config.AbsentReplicas() != protocol.AbsentRealigns {
		return wire.LogTail{}
	}
	return wire.LogTail{LastData: r.Log.LastDataBatch(), Last: r.Log.LastBatch()}
}

// realigns implements absent-replica=realign, and reports whether it has put a divergence into res.
//
// A follower outside the ISR may have missed an alignment. Leader epochs cannot show that if both clusters have written in the
// same epoch, so the leader compares the follower's newest batches with its own. The follower drops those that differ and asks
// again. It drops a batch that the leader has only if it lacks earlier ones (lacksFront).
//
// An empty log has no epoch to compare, so it is checked inside the ISR too: its broker may have restarted it as the leader.
//
// Every topic needs this. A deleted mirror leaves no trace in the metadata, and once the leader has deleted all of a follower's
// offsets, epochs cannot show that the follower has the producer state of uncommitted batches.
func (r *Replica) realigns(req *wire.FetchRequest, res *wire.FetchResponse, env *Env) bool {
	suspect := !res.InISR || r.mirrored && req.LastFetchedEpoch < 0
	if !suspect || r.follower(req.Replica) == nil || env.Config.AbsentReplicas() != protocol.AbsentRealigns {
		return false
	}
	end, differs := r.sharedEnd(req, env)
	if differs {
		res.Diverging, res.DivergingEpoch, res.DivergingOffset, res.Realigns = true, req.LastFetchedEpoch, end, true
	}
	return differs
}

// collides reports whether one of a mirror's last batches overlaps a different one in this log, and then puts a divergence into res.
// Leader epochs cannot show that if two clusters have written in the same epoch. A gap proves nothing, because the mirror may keep
// a batch that compaction has removed here.
func (r *Replica) collides(req *wire.FetchRequest, res *wire.FetchResponse) bool {
	for _, b := range [...]*record.Batch{req.Tail.LastData, req.Tail.Last} {
		if !req.Mirror || b == nil {
			continue
		}
		own := r.Log.Read(b.Base, math.MaxInt64, 1)
		if len(own) == 0 || own[0] == b || own[0].Base > b.Last || own[0].Compacted() && b.Compacted() || r.holds(b) || !b.Intact() {
			continue
		}
		res.Diverging, res.DivergingEpoch, res.DivergingOffset = true, req.LastFetchedEpoch, b.Base
		return true
	}
	return false
}

// sharedEnd returns the highest offset up to which the follower's log can match this one, and whether it has to be truncated there.
func (r *Replica) sharedEnd(req *wire.FetchRequest, env *Env) (end int64, differs bool) {
	start, last := r.Log.Start(), req.Tail.Last
	if req.LastFetchedEpoch < 0 || last != nil && last.Last < start {
		// Nothing can be compared. The follower restarts at this log's start, which also clears its producer state.
		return start, last != nil || req.FetchOffset > start
	}
	if r.lacksFront(req) {
		return start, true
	}
	for _, b := range []*record.Batch{req.Tail.LastData, last} {
		if b != nil && b.Last >= start && !r.holds(b) && !r.hasCompacted(b, env) {
			return r.endBelow(b.Base), true
		}
	}
	if end = start; last != nil {
		end = last.Last + 1
	}
	// If the follower's log ends in a compaction gap, this log must have no records there.
	next := r.Log.Read(end, math.MaxInt64, 1)
	return end, end < req.FetchOffset && len(next) > 0 && next[0].Base < req.FetchOffset
}

// lacksFront reports whether the follower's log starts above records that a mirror may have copied into this log while it was away. If the
// mirror has been deleted since, its stop has left a reset marker that the follower lacks. In any other log, a follower with a higher
// log start offset has only seen a deletion that this leader has not, and keeps its records.
func (r *Replica) lacksFront(req *wire.FetchRequest) bool {
	isReset := func(b *record.Batch) bool { return b.Control == record.MirrorPidReset }
	return req.LogStart > r.Log.Start() &&
		(r.mirrored || slices.ContainsFunc(r.Log.Read(req.FetchOffset, math.MaxInt64, math.MaxInt32), isReset))
}

// hasCompacted reports whether this log had b, and its cleaner has removed records of it. The follower would otherwise drop b and every
// committed batch after it. Only the leader epoch can show that, so it needs the distinct epochs of alignment-truncation=divergence.
func (r *Replica) hasCompacted(b *record.Batch, env *Env) bool {
	log := r.Log
	inGap := log.FirstGap(b.Base) <= b.Last && b.Last < log.End()
	return inGap && log.EpochAt(b.Last) == b.LeaderEpoch && env.Config.TruncatesOnlyAtDivergence()
}

// endBelow returns where this log's batches below offset end. It lets a follower drop a whole compaction gap in one round trip.
func (r *Replica) endBelow(offset int64) int64 {
	start := r.Log.Start()
	if below := r.Log.Read(start, max(offset, start), math.MaxInt32); len(below) > 0 {
		return min(below[len(below)-1].Last+1, offset)
	}
	return start
}

// holds reports whether this log has b. Either copy may have been compacted. A corrupt batch of this log is no reason to drop the
// follower's, which may be the only good copy.
func (r *Replica) holds(b *record.Batch) bool {
	return slices.ContainsFunc(r.Log.Read(b.Base, math.MaxInt64, 1), func(own *record.Batch) bool {
		return !own.Intact() || own.Same(b) || own.LeaderEpoch == b.LeaderEpoch && own.ProducerID == b.ProducerID &&
			(own.Compacted() && b.Covers(own) || b.Compacted() && own.Covers(b))
	})
}
