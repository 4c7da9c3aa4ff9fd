package replica

import (
	"math"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/node"
	"mirrorsim/model/wire"
)

// Fetch answers a fetch, or parks it when there is nothing to read yet. A follower's fetch that comes behind a newer one
// of its own, late or for the second time, is dropped: its answer is not waited for any more, and the follower's log may
// be shorter by now. Kafka's connections keep the order, and the broker epoch in the fetch tells starts apart (KIP-903). One for an
// earlier topic of this id is of another count, which the follower begins anew with the topic.
func (r *Replica) Fetch(from id.Node, req *wire.FetchRequest, env *Env) {
	if f := r.follower(req.Replica); f != nil && !r.ofAnother(req) {
		order := uint64(req.BrokerEpoch)<<32 | uint64(req.Correlation) // a long life can count past the next one's first correlation
		if f.fetch != 0 && order <= f.fetch {
			return
		}
		f.fetch = order
	}
	r.unpark(from, env)
	if req.NewSession {
		r.forgetReader(from)
	}
	res := r.read(from, req, new(wire.FetchResponse), env)
	if req.Surplus != nil && res.Code == wire.OK && !res.Diverging {
		r.restoreSurplus(from, req, res, env)
	}
	if f := r.follower(req.Replica); f != nil && res.Code == wire.OK && !res.Diverging && !req.Refill {
		r.heard(f, req, env)
		res.HighWatermark = r.Log.HighWatermark() // the fetch itself may have raised it
	}
	if r.ready(req, res) || req.MaxWait == 0 {
		r.answerOrHold(from, req, res, env)
		return
	}
	r.parked = append(r.parked, parked{from, req})
	env.Out.Arm(node.Timer{Kind: TimerParked, Partition: r.ID(), Peer: from}, req.MaxWait, 0)
}

// ofAnother tells whether a follower fetches for another topic of this id: one was deleted and created again, as a mirror does.
func (r *Replica) ofAnother(req *wire.FetchRequest) bool {
	return req.Replica != id.None && req.CreatedAt != 0 && req.CreatedAt != r.createdAt
}

// ParkedTimedOut answers the parked fetch of peer with what there is.
func (r *Replica) ParkedTimedOut(peer id.Node, env *Env) {
	if req := r.unpark(peer, env); req != nil {
		r.answerOrHold(peer, req, r.read(peer, req, new(wire.FetchResponse), env), env)
	}
}

// answerParked tries every parked fetch again: after an append, a move of the high watermark, a change of the leader
// epoch, or a truncation of this leader's own log. One that is found diverging is answered at once.
func (r *Replica) answerParked(env *Env) {
	kept := r.parked[:0]
	for _, p := range r.parked {
		res := r.read(p.from, p.req, new(wire.FetchResponse), env)
		if !r.ready(p.req, res) {
			kept = append(kept, p)
			continue
		}
		env.Out.Cancel(node.Timer{Kind: TimerParked, Partition: r.ID(), Peer: p.from})
		r.answerOrHold(p.from, p.req, res, env)
	}
	clear(r.parked[len(kept):])
	r.parked = kept
}

func (r *Replica) unpark(peer id.Node, env *Env) *wire.FetchRequest {
	for i, p := range r.parked {
		if p.from == peer {
			r.parked = append(r.parked[:i], r.parked[i+1:]...)
			env.Out.Cancel(node.Timer{Kind: TimerParked, Partition: r.ID(), Peer: peer})
			return p.req
		}
	}
	return nil
}

// ready tells whether an answer is worth sending before the fetch has waited for long enough.
func (r *Replica) ready(req *wire.FetchRequest, res *wire.FetchResponse) bool {
	if res.Code == wire.OffsetNotAvailable { // see withholdRejection
		return false
	}
	if res.Code != wire.OK || res.Diverging || len(res.Batches) > 0 {
		return true
	}
	f := r.follower(req.Replica)
	return f != nil && (f.sentHW < res.HighWatermark || f.cut != r.cuts) // news that the follower waits for
}

// read fills res from the log as it is now. Most answers are never sent, so res stays on the caller's stack.
func (r *Replica) read(from id.Node, req *wire.FetchRequest, res *wire.FetchResponse, env *Env) *wire.FetchResponse {
	*res = wire.FetchResponse{Partition: r.ID(), LeaderEpoch: r.LeaderEpoch(), FetchOffset: req.FetchOffset, Correlation: req.Correlation}
	switch res.Code = r.checkLeader(req.CurrentLeaderEpoch); {
	case res.Code != wire.OK:
		return res
	case req.Replica != id.None && r.follower(req.Replica) == nil:
		// Not one of the replicas (KAFKA-9672): Kafka's Partition.followerReplicaOrThrow.
		res.Code = wire.UnknownLeaderEpoch
		if req.CurrentLeaderEpoch < 0 {
			res.Code = wire.NotLeaderOrFollower
		}
		return res
	case r.ofAnother(req) && env.Config.FencesRecreatedTopic():
		// One of the two has not heard yet that the topic was deleted and created again under its id.
		res.Code = wire.UnknownTopicOrPartition
		return res
	}
	l := r.Log
	res.CleanedEnd, res.SuspectEnd, res.CreatedAt = l.CleanedEnd(), l.SuspectEnd(), r.createdAt
	res.InISR = req.Replica != id.None && (r.Reg.ISR | r.pending).Has(req.Replica)
	res.Eligible = req.Replica != id.None && r.Reg.Eligible.Has(req.Replica)
	if req.Replica != id.None || req.Mirror {
		res.Discarded = l.DiscardedEpochs()
	}
	res.Mirrored = r.mirrored && env.Config.RestartsWithoutOverlap()
	res.HighWatermark, res.LastStable, res.LogStart, res.LogEnd, res.Cut = l.HighWatermark(), l.LastStable(), l.Start(), l.End(), r.cuts
	if r.rejectsPosition(req, res, env) ||
		!req.Refill && (r.realigns(req, res, env) || r.discardsFollower(req, res, env)) ||
		r.collides(req, res) {
		if req.Mirror {
			r.withholdRejection(res, env)
		}
		return res
	}
	bound := l.End()
	switch {
	case req.Replica != id.None:
	case req.ReadCommitted:
		bound = l.StableEnd(req.FetchOffset)
	default:
		bound = l.HighWatermark()
	}
	if env.Throttle != nil && req.Replica == id.None {
		bound = r.throttled(from, req.FetchOffset, bound, res, env)
	}
	res.Batches = l.Read(req.FetchOffset, bound, int(env.Settings.FetchMaxBatches))
	if env.Config.RecopiesHiddenRecords() && (req.Mirror || req.Replica != id.None) {
		res.GapEpochs = l.GapEpochs(req.FetchOffset, res.Batches)
	}
	if n := len(res.Batches); n > 0 && req.ReadCommitted && !req.Mirror {
		for _, t := range l.AbortedInFetch(req.FetchOffset, res.Batches[n-1].Last+1) {
			res.Aborted = append(res.Aborted, wire.AbortedTransaction{ProducerID: t.ProducerID, First: t.First})
		}
	}
	return res
}

// throttled returns the offset at which a lagging fetcher has to stop. Its view of the high watermark is as old as its records, so a
// mirror that lags reports a stale lag of 0.
func (r *Replica) throttled(fetcher id.Node, from, bound int64, res *wire.FetchResponse, env *Env) int64 {
	ready := r.Log.Read(from, bound, math.MaxInt)
	if len(ready) == 0 {
		return bound
	}
	n := env.Throttle.Passes(env.Self, fetcher, r.ID(), ready)
	if n == len(ready) {
		return bound
	}
	bound = max(from, ready[n].Base)
	res.HighWatermark, res.LastStable = bound, min(res.LastStable, bound)
	return bound
}

// checkLeader returns the error for a request that expects this replica to lead in the given epoch. An epoch of -1 matches any.
func (r *Replica) checkLeader(epoch int32) wire.Code {
	switch {
	case r.Role != Leader:
		return r.notLeader()
	case epoch >= 0 && epoch < r.Reg.LeaderEpoch:
		return wire.FencedLeaderEpoch
	case epoch > r.Reg.LeaderEpoch:
		return wire.UnknownLeaderEpoch
	}
	return wire.OK
}

// rejectsPosition checks the fetch offset and the last fetched epoch against this log. It reports whether it has put
// OFFSET_OUT_OF_RANGE or a divergence into res.
func (r *Replica) rejectsPosition(req *wire.FetchRequest, res *wire.FetchResponse, env *Env) bool {
	answer := kip1279.AnswerLikeKafka
	if req.Replica != id.None || req.Mirror {
		answer = env.Config.FetchRules().Answer
	}
	switch a := answer(r.Log.View(), kip1279.FetchRequest{Offset: req.FetchOffset, LastFetchedEpoch: req.LastFetchedEpoch}); {
	case a.OutOfRange:
		res.Code = wire.OffsetOutOfRange
	case a.Diverging != nil:
		res.Diverging, res.DivergingEpoch, res.DivergingOffset = true, a.Diverging.Epoch, a.Diverging.End
	default:
		return false
	}
	return true
}

// answer sends the answer and writes down what it said.
func (r *Replica) answer(to id.Node, req *wire.FetchRequest, res *wire.FetchResponse, env *Env) {
	answered := typed.FetchAnswered{
		Partition:        r.ID(),
		To:               to,
		Fetcher:          event.Follower,
		LeaderEpoch:      res.LeaderEpoch,
		FetchOffset:      req.FetchOffset,
		LastFetchedEpoch: req.LastFetchedEpoch,
		Code:             res.Code,
		End:              res.LogEnd,
		Diverging:        res.Diverging,
	}
	if res.Diverging {
		answered.DivergingEpoch, answered.End = res.DivergingEpoch, res.DivergingOffset
	}
	switch {
	case req.Mirror:
		answered.Fetcher = event.MirrorFetcher
	case req.Replica == id.None:
		answered.Fetcher = event.Consumer
	}
	env.Out.Report(answered.Pack())
	switch f := r.follower(req.Replica); {
	case f == nil:
	case res.Diverging || res.Code == wire.OffsetOutOfRange:
		f.withdrawing = env.Config.FollowersWithdraw()
		r.watchLaggards(env)
	case res.Code == wire.OK:
		f.sentHW = res.HighWatermark
	}
	env.Out.Send(to, new(*res))
}

func (r *Replica) follower(n id.Node) *follower {
	if n == id.None {
		return nil
	}
	for i := range r.followers {
		if r.followers[i].node == n {
			return &r.followers[i]
		}
	}
	return nil
}

// ListOffsets answers a client as Kafka's Partition.fetchOffsetForTimestamp does. The earliest offset comes with its own epoch,
// the latest with the current leader epoch. A new leader withholds the latest offset until its high watermark has reached the
// start of its epoch, because the previous leader may have answered a higher one (KIP-207).
func (r *Replica) ListOffsets(from id.Node, req *wire.ListOffsetsRequest, env *Env) {
	r.forgetReader(from)
	res := &wire.ListOffsetsResponse{Partition: r.ID(), Offset: -1, LeaderEpoch: -1, Correlation: req.Correlation}
	switch {
	case r.Role != Leader:
		res.Code = r.notLeader()
	case req.Earliest:
		res.Offset, res.LeaderEpoch = r.Log.Start(), r.Log.EpochAt(r.Log.Start())
	case r.Log.HighWatermark() < r.epochStart:
		res.Code = wire.OffsetNotAvailable
	case req.ReadCommitted:
		res.Offset, res.LeaderEpoch = r.Log.LastStable(), r.Reg.LeaderEpoch
	default:
		res.Offset, res.LeaderEpoch = r.Log.HighWatermark(), r.Reg.LeaderEpoch
	}
	env.Out.Send(from, res)
}

// OffsetForLeaderEpoch responds with the end of a leader epoch, as Kafka's Partition.lastOffsetForLeaderEpoch does, unless a mirror has
// discarded that epoch.
func (r *Replica) OffsetForLeaderEpoch(from id.Node, req *wire.OffsetForLeaderEpochRequest, env *Env) {
	r.forgetReader(from)
	res := &wire.OffsetForLeaderEpochResponse{Partition: r.ID(), LeaderEpoch: -1, EndOffset: -1, Correlation: req.Correlation}
	if res.Code = r.checkLeader(req.CurrentLeaderEpoch); res.Code == wire.OK {
		if epoch, end, ok := r.Log.EndOffsetForReader(req.LeaderEpoch); ok {
			res.LeaderEpoch, res.EndOffset = epoch, end
		}
	}
	env.Out.Send(from, res)
}
