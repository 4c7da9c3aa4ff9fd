package replica

import (
	"math"
	"slices"

	"mirrorsim/model/assert"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/internal/refill"
	"mirrorsim/model/node"
	"mirrorsim/model/plog"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// becomeLeader begins a leader epoch. A broker that led the epoch before as well (a bump) keeps what it knows of its
// followers and who waits; a newly elected one knows nothing of them yet. Unless the log is the source's to write, the
// leader-epoch cache gets the new epoch at the log end at once (KAFKA-7415).
func (r *Replica) becomeLeader(env *Env) {
	again := r.Role == Leader
	r.Role = Leader
	r.side, r.stranded = refill.SideLog{}, nil
	env.Out.Cancel(node.Timer{Kind: TimerFetch, Partition: r.ID()})
	r.epochStart = r.Log.End()
	if !r.followsSource {
		r.Log.AssignEpoch(r.Reg.LeaderEpoch, r.Log.End(), env.Out)
	}
	env.Out.Report(typed.BecameLeader{
		Partition:     r.ID(),
		LeaderEpoch:   r.Reg.LeaderEpoch,
		LogEnd:        r.Log.End(),
		HighWatermark: r.Log.HighWatermark(),
	}.Pack())
	if !again {
		r.alters, r.cuts = max(r.alters, firstCorrelation(env)), 0
		r.followers = r.followers[:0]
	}
	r.trackFollowers(env)
	for i := range r.followers {
		r.followers[i].recent = r.Reg.ISR.Has(r.followers[i].node)
		env.Out.Arm(r.lagTimer(r.followers[i].node), env.Settings.ReplicaLag, 0)
	}
	r.answerParked(env)
	r.Progress = true
	r.complete()
	r.raiseHighWatermark(env)
}

// trackFollowers makes the leader's list of followers match the assignment, and keeps what it knows of those that stay.
func (r *Replica) trackFollowers(env *Env) {
	r.followers = slices.DeleteFunc(r.followers, func(f follower) bool { return !slices.Contains(r.Reg.Replicas, f.node) })
	for _, n := range r.Reg.Replicas {
		if n != env.Self && r.follower(n) == nil {
			r.followers = append(r.followers, follower{node: n, end: unknownEnd, lastEpoch: -1, leaderEnd: math.MaxInt64, sentHW: -1})
		}
	}
}

// stepDown ends a leader epoch: who waits is refused, what is parked is answered with an error.
func (r *Replica) stepDown(env *Env) {
	for i := range r.followers {
		env.Out.Cancel(r.lagTimer(r.followers[i].node))
	}
	r.followers = r.followers[:0]
	r.failWaiters(wire.NotLeaderOrFollower, func(Waiter) bool { return true })
	r.completeDeletions(env)
	r.pending = 0
	env.Out.Cancel(node.Timer{Kind: TimerAlter, Partition: r.ID()})
	r.answerParked(env)
	r.dropReaders(env)
}

func (r *Replica) lagTimer(n id.Node) node.Timer {
	return node.Timer{Kind: TimerLag, Partition: r.ID(), Peer: n}
}

// Produce appends a producer's batch and answers it, or keeps a waiter for acks=all. The caller has checked that
// clients may write. The rules are those of section 4, "Produce".
func (r *Replica) Produce(from id.Node, req *wire.ProduceRequest, env *Env) {
	refuse := func(c wire.Code) {
		r.answerProduce(Completion{Waiter{To: from, Correlation: req.Correlation, Base: -1}, c}, req.Acks, env)
	}
	switch {
	case r.Role != Leader:
		refuse(r.notLeader())
		return
	case req.Acks == wire.AcksAll && !r.enoughReplicas():
		refuse(wire.NotEnoughReplicas)
		return
	case !req.Batch.Intact():
		refuse(wire.CorruptMessage)
		return
	}
	rule := unknownRule(env.Config.UnknownProducer())
	if req.Batch.Transactional && env.Settings.TxnVerify != 0 {
		rule = plog.StartAtZero
	}
	base, duplicate, code := r.Log.CheckProducer(req.Batch, rule)
	if duplicate || code != wire.OK {
		r.Log.AssignEpoch(r.Reg.LeaderEpoch, r.Log.End(), env.Out) // Kafka updates the cache before it validates
	}
	if code != wire.OK {
		refuse(code)
		return
	}
	if !duplicate && env.DiskFull {
		refuse(wire.KafkaStorageError)
		return
	}
	if duplicate {
		r.raiseHighWatermark(env)
	} else {
		base = r.append(req.Batch, event.FromClient, env).Base
	}
	w := Waiter{Kind: ForProduce, End: base + req.Batch.Count(), Base: base, To: from, Correlation: req.Correlation}
	if req.Acks != wire.AcksAll {
		r.answerProduce(Completion{w, wire.OK}, req.Acks, env)
		return
	}
	r.wait(w)
}

func unknownRule(u protocol.UnknownProducer) plog.UnknownRule {
	switch u {
	case protocol.AcceptUnlessNew:
		return plog.AcceptUnlessNew
	case protocol.RejectUnknown:
		return plog.Reject
	}
	return plog.Accept
}

func (r *Replica) answerProduce(c Completion, acks int8, env *Env) {
	if acks == 0 && c.Code == wire.OK { // an error stands for the connection that Kafka closes
		return
	}
	env.Out.Send(c.To, &wire.ProduceResponse{Partition: r.ID(), Code: c.Code, Base: c.Base, Correlation: c.Correlation})
}

// AnswerProduce answers a producer whose waiter completed.
func (r *Replica) AnswerProduce(c Completion, env *Env) { r.answerProduce(c, wire.AcksAll, env) }

// AppendOwn appends a batch of this leader's own: a marker, the reset, or a record of __mirror_state.
func (r *Replica) AppendOwn(b *record.Batch, origin event.Origin, env *Env) *record.Batch {
	assert.That(r.Role == Leader, "only a leader appends")
	return r.append(b, origin, env)
}

// Wait has the stop sequence wait, as a producer with acks=all does, until the high watermark reaches end.
func (r *Replica) Wait(end int64) { r.wait(Waiter{Kind: ForStop, End: end}) }

func (r *Replica) append(b *record.Batch, origin event.Origin, env *Env) *record.Batch {
	assert.That(!env.DiskFull, "nothing is appended to a full disk")
	b = r.Log.AppendLeader(b, r.Reg.LeaderEpoch, origin, env.Out)
	if b.Control == record.MirrorPidReset {
		r.Report(event.ReportStopped, env)
	}
	r.appended(env)
	return b
}

// AppendMirrored appends batches that the mirror fetcher brought; they keep their offsets, and their epochs unless D8
// rewrites them. The log may reject a batch: see plog.Log.AppendAsIs.
func (r *Replica) AppendMirrored(b *record.Batch, env *Env) {
	assert.That(r.Role == Leader && !env.DiskFull, "only a leader whose disk is not full appends mirrored batches")
	r.dropUnusedEpochs(b, env)
	r.Log.AppendAsIs(b, r.Reg.LeaderEpoch, event.FromMirror, env.Out)
	r.appended(env)
}

// dropUnusedEpochs implements unused-epoch=drop before b is appended to a mirrored log: it removes higher epochs that have no records.
// An empty log is restarted, because recovery would find those epochs again in the deleted part of its active segment.
// follower-restart=no-overlap restarts a log whose deleted batches have such an epoch too: they are no part of the new history.
func (r *Replica) dropUnusedEpochs(b *record.Batch, env *Env) {
	switch l := r.Log; {
	case !r.mirrored:
	case env.Config.RestartsWithoutOverlap() && l.Start() == l.End() && b.LeaderEpoch < l.DeletedEpoch():
		l.RestartAt(l.End(), r.Reg.LeaderEpoch, env.Out)
	case !env.Config.DropsUnusedEpoch():
	case b.LeaderEpoch >= max(l.LatestEpoch(), l.DeletedEpoch()):
	case l.Start() == l.End() && l.Start() > 0:
		l.RestartAt(l.End(), r.Reg.LeaderEpoch, env.Out)
	case b.LeaderEpoch == l.LastBatchEpoch():
		l.TruncateTo(l.End(), r.Reg.LeaderEpoch, event.Diverged, env.Out)
	}
}

func (r *Replica) appended(env *Env) {
	r.watchLaggards(env)
	r.raiseHighWatermark(env)
	r.answerParked(env)
}

// TruncateOwn cuts the leader's own log, in alignment, at the stop or where the source's history differs. What it knows
// of its followers from before the cut it keeps or forgets, by D52.
func (r *Replica) TruncateOwn(offset int64, cause event.TruncateCause, env *Env) {
	assert.That(r.Role == Leader, "only a leader calls TruncateOwn")
	before := r.Log.View()
	if cause != event.CutToLastStable {
		offset = r.cutOutsideCleaned(offset, 0, env)
	}
	r.Log.TruncateTo(offset, r.Reg.LeaderEpoch, cause, env.Out)
	if r.Log.End() == before.End {
		return
	}
	if cause != event.CutToLastStable && env.Config.RecopiesHiddenRecords() && r.solidEnd() < r.Log.End() {
		r.Log.TruncateTo(r.cutOutsideCleaned(r.solidEnd(), 0, env), r.Reg.LeaderEpoch, cause, env.Out)
	}
	if env.Config.ForgetsFollowers() {
		// Kafka caches the last stable offset until the next append or high watermark. The truncation may have removed a marker.
		r.Log.SetHighWatermark(r.Log.HighWatermark(), r.Reg.LeaderEpoch, env.Out)
	}
	if env.Config.FencesOffsets() {
		r.Log.NoteDiscarded(before)
	}
	r.cutOwn(env)
}

// solidEnd is where the newest batch ends, the log start if there is none. A cut ends above it inside a batch, or where
// compaction had removed what stood there. With D11=truncate-or-recover the log of a mirror is cut back to it, for it goes on from its
// end with what the source has: nobody could tell whether the gap is the source's too. In the design it ends there, gap or not
// (section 4).
func (r *Replica) solidEnd() int64 {
	if b := r.Log.LastBatch(); b != nil {
		return b.Last + 1
	}
	return r.Log.Start()
}

// cutOutsideCleaned returns where to truncate instead of at offset, so that records which were compacted in favour of truncated
// ones are copied again (divergence=truncate-or-recover). Gaps below from, the leader's log start offset, cannot be refilled.
func (r *Replica) cutOutsideCleaned(offset, from int64, env *Env) int64 {
	if !r.mirrored || env.Config.OnDivergence() != protocol.DivergenceRecovers {
		return offset
	}
	return r.Log.FirstGapToRefill(from, offset)
}

// RestartOwn drops the leader's whole log and starts it at offset.
func (r *Replica) RestartOwn(offset int64, env *Env) {
	assert.That(r.Role == Leader, "only a leader calls RestartOwn")
	before := r.Log.View()
	r.Log.RestartAt(offset, r.Reg.LeaderEpoch, env.Out)
	if env.Config.FencesOffsets() {
		r.Log.NoteDiscarded(before)
	}
	if env.Config.ForgetsFollowers() { // the high watermark may now be above their batches, which are gone
		r.failWaiters(wire.NotLeaderOrFollower, func(Waiter) bool { return true })
	}
	r.cutOwn(env)
}

// DeleteRecords moves the start of the leader's log to offset, -1 for the high watermark, and returns the log start. An
// offset above the high watermark deletes nothing. Followers and mirror fetchers learn the new start from their next fetch.
func (r *Replica) DeleteRecords(offset int64, env *Env) int64 {
	assert.That(r.Role == Leader, "only a leader calls DeleteRecords")
	if offset < 0 {
		offset = r.Log.HighWatermark()
	}
	if offset <= r.Log.HighWatermark() {
		r.Log.MoveStart(offset, env.Out)
	}
	return r.Log.Start()
}

// Retain deletes the oldest whole batches that end below before and below the high watermark.
func (r *Replica) Retain(before int64, env *Env) {
	assert.That(r.Role == Leader, "only a leader calls Retain")
	r.Log.MoveStart(r.Log.Deletable(before), env.Out)
}

func (r *Replica) cutOwn(env *Env) {
	r.cuts++
	r.epochStart = min(r.epochStart, r.Log.End())
	r.truncateWaiters(env)
	if env.Config.ForgetsFollowers() {
		for i := range r.followers {
			r.followers[i].end = unknownEnd
		}
	}
	r.watchLaggards(env)
	r.answerParked(env)
	r.Progress = true
}

// wait keeps w until the high watermark passes its end.
func (r *Replica) wait(w Waiter) {
	r.waiters = append(r.waiters, w)
	r.complete()
}

// truncateWaiters handles the waiters whose batches this leader has truncated. With leader-cut=forget they are refused. Kafka's
// DelayedProduce looks at the high watermark alone, so with leader-cut=keep a request waits until that passes it or it times out.
func (r *Replica) truncateWaiters(env *Env) {
	r.failWaiters(wire.NotLeaderOrFollower, func(w Waiter) bool {
		return r.truncated(w) && (w.Kind == ForStop || env.Config.ForgetsFollowers())
	})
	if slices.ContainsFunc(r.waiters, r.truncated) {
		env.Out.Arm(node.Timer{Kind: TimerTruncated, Partition: r.ID()}, env.Settings.RequestTimeout, 0)
	}
}

// ExpireTruncated handles TimerTruncated: requests that wait for offsets beyond the log end time out.
func (r *Replica) ExpireTruncated() { r.failWaiters(wire.RequestTimedOut, r.truncated) }

func (r *Replica) truncated(w Waiter) bool { return w.End > r.Log.End() }

// failWaiters completes the waiters that match with code.
func (r *Replica) failWaiters(code wire.Code, match func(Waiter) bool) {
	kept := r.waiters[:0]
	for _, w := range r.waiters {
		if match(w) {
			r.Done = append(r.Done, Completion{w, code})
		} else {
			kept = append(kept, w)
		}
	}
	r.waiters = kept
}

// complete moves the waiters that the high watermark has passed to Done. Only then does the size of the ISR matter, as in Kafka's
// Partition.checkEnoughReplicasReachOffset: until then the ISR may grow again.
func (r *Replica) complete() {
	kept := r.waiters[:0]
	for _, w := range r.waiters {
		switch {
		case w.End > r.Log.HighWatermark():
			kept = append(kept, w)
		case w.Kind != ForStop && !r.enoughReplicas():
			r.Done = append(r.Done, Completion{w, wire.NotEnoughReplicasAfterAppend})
		default:
			r.Done = append(r.Done, Completion{w, wire.OK})
		}
	}
	r.waiters = kept
}

// CommitWaiting commits the records that a lowered min.insync.replicas has left above the high watermark. A stop that waits for the high
// watermark must call it, because no write can release them while the partition is read-only.
func (r *Replica) CommitWaiting(env *Env) { r.raiseHighWatermark(env) }

// raiseHighWatermark sets the high watermark to the smallest log end over this leader, the ISR (an expansion under way
// counts as done) and the followers that are caught up and about to join, while the ISR has enough members.
//
// As in Kafka, it runs after a write, or a change of the partition or of a follower's log end. An idle fetch does not trigger it.
func (r *Replica) raiseHighWatermark(env *Env) {
	r.awaitsJoiner = false
	if r.Role != Leader {
		return
	}
	if !r.enoughReplicas() {
		return
	}
	hw := r.Log.End()
	live := env.Image.Live()
	for i := range r.followers {
		f := &r.followers[i]
		if (r.Reg.ISR | r.pending).Has(f.node) || f.recent && live.Has(f.node) {
			hw = min(hw, f.end)
			r.awaitsJoiner = r.awaitsJoiner || f.end < r.Log.End() && !r.Reg.ISR.Has(f.node)
		}
	}
	if hw > r.Log.HighWatermark() && r.Log.SetHighWatermark(hw, r.Reg.LeaderEpoch, env.Out) {
		r.Progress = true
		r.complete()
		r.answerParked(env)
	}
}
