package replica

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// becomeFollower begins to follow the leader of the registration; without one it waits for the next.
func (r *Replica) becomeFollower(env *Env) {
	if r.Role == Leader {
		r.Role = Follower
		r.stepDown(env)
	}
	r.Role = Follower
	env.Out.Report(typed.BecameFollower{Partition: r.ID(), LeaderEpoch: r.Reg.LeaderEpoch, Leader: r.Reg.Leader}.Pack())
	r.fetches = max(r.fetches+1, firstCorrelation(env)) // an answer under way is of another leader epoch
	r.side.Drop()
	r.heardCuts, r.stranded = 0, nil
	r.fetch(env)
}

// fetch asks the leader for what follows this log. The divergence check goes by this log's last epoch, also when the
// leader's name is the same as before (KAFKA-7164).
func (r *Replica) fetch(env *Env) {
	t := node.Timer{Kind: TimerFetch, Partition: r.ID()}
	if r.Role != Follower || r.Reg.Leader == id.None {
		env.Out.Cancel(t)
		return
	}
	r.fetches++
	req := &wire.FetchRequest{Partition: r.ID(), Replica: env.Self, LogStart: r.Log.Start(),
		CurrentLeaderEpoch: r.Reg.LeaderEpoch, LastFetchedEpoch: r.lastEpoch(), FetchOffset: r.Log.End(),
		MaxWait: env.Settings.FetchMaxWait, CreatedAt: r.createdAt, Cut: r.heardCuts,
		BrokerEpoch: brokerEpoch(env.Self, env), Tail: r.tail(env), HasProducers: r.reportsProducers(env), Correlation: r.fetches}
	r.side.Redirect(req)
	if r.stranded != nil {
		req.FetchOffset, req.LastFetchedEpoch = r.stranded.Offset, r.stranded.LastFetchedEpoch
	}
	env.Out.Send(r.Reg.Leader, req)
	env.Out.Await(t, r.Reg.Leader, env.Settings.FetchDeadline(env.Settings.FetchMaxWait))
}

// lastEpoch returns the epoch cache's last entry, which outlives deleted records, as Kafka's fetcher does. The empty log of a mirror has
// none. Its leader may have no epoch either, and would answer every fetch with OFFSET_OUT_OF_RANGE.
func (r *Replica) lastEpoch() int32 {
	if r.mirrored && r.Log.Start() == r.Log.End() {
		return -1
	}
	return r.Log.LatestEpoch()
}

// FetchAgain is the fetch timer: the back-off is over, or the answer was lost.
func (r *Replica) FetchAgain(env *Env) { r.fetch(env) }

// Fetched applies the leader's answer. One that is not the answer to the fetch under way is ignored, and so is one that
// comes when this broker has become the leader meanwhile (KAFKA-13207).
func (r *Replica) Fetched(from id.Node, res *wire.FetchResponse, env *Env) {
	if r.Role != Follower || from != r.Reg.Leader || res.Correlation != r.fetches {
		return
	}
	if r.stranded != nil {
		r.fetchedWhileStranded(res, env)
		return
	}
	if res.FetchOffset != r.side.FetchOffset(r.Log) { // the log has changed since the request, which has to be repeated
		env.Out.Arm(node.Timer{Kind: TimerFetch, Partition: r.ID()}, env.Settings.RetryBackoff, 0)
		return
	}
	r.mirrored = r.mirrored || res.Mirrored
	r.applyResponse(res, env)
	r.Log.CopyDiscarded(res.Discarded) // after any truncation, because an epoch that is still in the cache is not copied
}

// applyResponse appends, truncates or refills as the leader's response says, and then fetches again or backs off.
func (r *Replica) applyResponse(res *wire.FetchResponse, env *Env) {
	switch {
	case r.side.Filling():
		if !r.fillSideLog(res, env) {
			r.backOff(env)
			return
		}
	case r.refillsBefore(res, env):
	case r.mustWithdraw(res, env):
		if res.Eligible && env.Controller != id.None {
			env.Out.Send(env.Controller, &wire.AlterPartitionRequest{Partition: r.ID(), LeaderEpoch: r.Reg.LeaderEpoch, Withdraws: true})
		}
		r.backOff(env)
		return
	case res.Code == wire.OffsetOutOfRange:
		r.outOfRange(res, env)
		if env.Settings.LatencyInside == 0 && r.Log.End() == res.FetchOffset {
			r.backOff(env) // Kafka refetches at once, but without latency that loop would stop the simulated clock
			return
		}
	case res.Code != wire.OK:
		r.backOff(env)
		return
	case res.Diverging:
		r.diverged(res, env)
	case r.followsSource && (r.Log.Start() < r.Log.End() || r.Log.Start() > res.LogStart) && r.startsWithLeader(r.Log.End(), res, env):
		// The leader has started its log anew since this one was cut.
	default:
		r.heardCuts = res.Cut
		if !r.appendFetched(res, env) {
			r.backOff(env) // the same answer would come at once, again and again
			return
		}
	}
	r.fetch(env)
}

// mustWithdraw reports whether this follower has to put off the truncation that res asks for until it cannot be elected. An electable
// replica may give up only what leader epochs or the leader's log end show to be uncommitted. Anything more may be committed, whether it
// goes to refill a compaction gap, after a comparison of batches, or with a restart of the log. The leader counts no fetch that diverges,
// so it removes the follower from the ISR after replica.lag.time.max.ms. If that leaves it eligible, it asks the controller to remove it.
//
// The leader does count a fetch that succeeds, and may add the follower to the ISR for it. No follower therefore moves its log end back
// on such a response. Its log is empty, so its next fetch has no epoch, and realigns answers that with a divergence. Without
// absent-replica=realign no divergence would come, and a follower that waited would stay in the ISR.
func (r *Replica) mustWithdraw(res *wire.FetchResponse, env *Env) bool {
	if res.Code == wire.OK && !res.Diverging {
		movesBack := r.followsSource && res.LogStart < r.Log.End() && r.mustRestart(r.Log.End(), res, env)
		return movesBack && env.Config.AbsentReplicas() == protocol.AbsentRealigns
	}
	electable := res.InISR || res.Eligible || (r.Reg.ISR | r.Reg.Eligible).Has(env.Self)
	if !electable || !res.Diverging && res.Code != wire.OffsetOutOfRange {
		return false
	}
	cut := min(res.LogEnd, r.Log.End())
	if res.Diverging {
		cut = CutPoint(r.Log, res.DivergingEpoch, res.DivergingOffset)
	}
	keep := max(cut, min(r.Log.Start(), res.LogEnd)) // the leader's offsets below it may be committed
	if res.Realigns {
		keep = r.Log.End()
	}
	cut = r.cutOutsideCleaned(cut, res.LogStart, env)
	if r.mustRestart(cut, res, env) {
		return res.LogStart < keep
	}
	return cut < keep && len(r.Log.Read(cut, keep, 1)) > 0
}

func (r *Replica) backOff(env *Env) {
	r.fetches++
	env.Out.Arm(node.Timer{Kind: TimerFetch, Partition: r.ID()}, env.Settings.RetryBackoff, env.Settings.RetryBackoff/5)
}

// outOfRange follows Kafka's AbstractFetcherThread.fetchOffsetAndTruncate. A log longer than the leader's is truncated to the
// leader's end (KAFKA-2143), and one that ends below the leader's log start restarts there. A log that ends within the leader's
// is kept, and the follower repeats its fetch.
func (r *Replica) outOfRange(res *wire.FetchResponse, env *Env) {
	switch {
	case r.Log.End() > res.LogEnd:
		if cut := r.cutOutsideCleaned(res.LogEnd, res.LogStart, env); !r.startsWithLeader(cut, res, env) {
			r.truncate(cut, event.BeyondLeader, env)
		}
	case r.Log.End() < res.LogStart:
		r.Log.RestartAt(res.LogStart, r.Reg.LeaderEpoch, env.Out)
	case r.Log.Start() < r.Log.End():
		r.startsWithLeader(r.Log.End(), res, env)
	}
}

// diverged cuts this log where it left the leader's history.
func (r *Replica) diverged(res *wire.FetchResponse, env *Env) {
	cut := r.cutOutsideCleaned(CutPoint(r.Log, res.DivergingEpoch, res.DivergingOffset), res.LogStart, env)
	if !r.startsWithLeader(cut, res, env) {
		r.truncate(cut, event.Diverged, env)
	}
}

// startsWithLeader restarts this log at the leader's log start if mustRestart says so, and reports whether it has.
func (r *Replica) startsWithLeader(cut int64, res *wire.FetchResponse, env *Env) bool {
	if !r.mustRestart(cut, res, env) {
		return false
	}
	r.Log.RestartAt(res.LogStart, r.Reg.LeaderEpoch, env.Out)
	r.Report(event.ReportAligned, env)
	return true
}

// mustRestart implements follower-restart=no-overlap. It reports whether this log, truncated to cut, would have no offset in common with
// the leader's. A mirror's leader may have restarted its own log, forgetting its epochs and open transactions, and no comparison of epochs
// would show that. In other topics the leader asks for the restart: see realigns and discardsFollower.
func (r *Replica) mustRestart(cut int64, res *wire.FetchResponse, env *Env) bool {
	above := cut <= r.Log.Start() && r.Log.Start() > res.LogStart
	if cut == r.Log.Start() && !r.followsSource && r.Reg.ISR.Has(env.Self) {
		above = false // it has only seen a deletion that the leader has not, and an ISR member must not end below the high watermark
	}
	below := res.LogStart > 0 && cut <= res.LogStart
	realigned := res.Diverging && (env.Config.AbsentReplicas() == protocol.AbsentRealigns || env.Config.RestartsInAnyTopic())
	enabled := r.mirrored && env.Config.RestartsWithoutOverlap() || realigned && (r.mirrored || !res.InISR)
	return enabled && (above || below)
}

// truncate cuts this log where it left the leader's history. The high watermark of an answer that carries a divergence
// is not looked at (KAFKA-14704).
func (r *Replica) truncate(offset int64, cause event.TruncateCause, env *Env) {
	r.Log.TruncateTo(offset, r.Reg.LeaderEpoch, cause, env.Out)
	r.Report(event.ReportAligned, env)
}

// appendFetched appends what the leader sent, then follows its log start and high watermark. A batch above the epoch of
// the fetch, and all after it, are skipped and fetched again (KAFKA-18723); in a mirrored topic D15 says which epochs
// are acceptable. A batch that begins below the log end, where the logs differ within one epoch, does not fit: Kafka
// fails the partition there (UnexpectedAppendOffsetException), unless the log is to start inside it. A full disk takes
// nothing. It answers false when there were batches and none could be appended.
func (r *Replica) appendFetched(res *wire.FetchResponse, env *Env) bool {
	before := r.Log.End()
	for _, b := range res.Batches {
		if env.DiskFull {
			break
		}
		if r.StartsInside(b) && b.Intact() && r.accepts(b, env) {
			r.Log.RestartAt(b.Base, r.Reg.LeaderEpoch, env.Out)
		}
		if b.Base < r.Log.End() || !b.Intact() || !r.accepts(b, env) {
			break
		}
		r.PrepareCopy(b, res, env)
		r.Log.AppendAsIs(b, r.Reg.LeaderEpoch, event.FromLeader, env.Out)
		if r.Log.End() <= b.Base {
			break // the log rejected it (INVALID_TXN_STATE)
		}
		if b.Control == record.MirrorPidReset {
			r.Report(event.ReportStopped, env)
		}
	}
	r.Log.FinishAppend(before)
	r.Log.SetHighWatermark(min(res.HighWatermark, r.Log.End()), r.Reg.LeaderEpoch, env.Out)
	if start := min(res.LogStart, r.Log.HighWatermark()); start > r.Log.Start() {
		r.Log.MoveStart(start, env.Out)
	}
	return len(res.Batches) == 0 || r.Log.End() > before
}

// PrepareCopy is called before batch b of res is appended. It records what res says about a compaction gap before or inside b, and
// about discarded epochs: a group offset that is synced from the source may have one.
func (r *Replica) PrepareCopy(b *record.Batch, res *wire.FetchResponse, env *Env) {
	r.dropUnusedEpochs(b, env)
	r.Log.CopyDiscarded(res.Discarded)
	r.Log.NoteCopiedGap(b, res.CleanedEnd)
	if preserved := env.Config.MirroredEpoch(b.LeaderEpoch, -1) == b.LeaderEpoch; preserved {
		r.Log.CopyGapEpochs(b, res.GapEpochs, env.Out)
	}
	if len(res.GapEpochs) > 0 && env.Config.RefillsGaps() {
		r.Log.FlushEpochs()
	}
}

// StartsInside tells whether an empty log starts inside b, because records were deleted up to there. Kafka then drops the log
// and starts it at the batch's base offset (Partition.appendRecordsToFollowerOrFutureReplica).
func (r *Replica) StartsInside(b *record.Batch) bool {
	end := r.Log.End()
	return r.Log.Start() == end && b.Base < end && end <= b.Last
}

func (r *Replica) accepts(b *record.Batch, env *Env) bool {
	if r.mirrored {
		return env.Config.Floor().FollowerAccepts(b.LeaderEpoch, r.Reg.LeaderEpoch)
	}
	return b.LeaderEpoch <= r.Reg.LeaderEpoch
}
