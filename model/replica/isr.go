package replica

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/protocol"
	"mirrorsim/model/wire"
)

// heard notes a good fetch of a follower: its log end is the fetch offset. A fetch that was answered with a divergence
// or an error never comes here (KAFKA-13141).
func (r *Replica) heard(f *follower, req *wire.FetchRequest, env *Env) {
	moved := f.end != req.FetchOffset || f.cut != req.Cut || f.lastEpoch != req.LastFetchedEpoch
	awaited := r.mayDiffer(*f) && env.Config.AppendsAfterISR()
	f.cut, f.lastEpoch = req.Cut, req.LastFetchedEpoch
	if req.Cut != r.cuts && env.Config.ForgetsFollowers() {
		r.watchLaggards(env)
		return // sent before the cut: it says nothing about the log after it
	}
	endChanged := f.end != req.FetchOffset
	f.end, f.withdrawing = req.FetchOffset, false
	if req.FetchOffset >= min(f.leaderEnd, r.Log.End()) {
		f.recent = true
		env.Out.Arm(r.lagTimer(f.node), env.Settings.ReplicaLag, 0)
	}
	f.leaderEnd, f.start = r.Log.End(), req.LogStart
	r.completeDeletions(env)
	if moved {
		r.Progress = true
	}
	if req.BrokerEpoch == 0 || req.BrokerEpoch == brokerEpoch(f.node, env) {
		r.growISR(f, env)
	}
	if endChanged {
		r.raiseHighWatermark(env)
	}
	if awaited {
		r.answerParked(env) // see withholdRejection
	}
	r.watchLaggards(env)
}

// growISR asks for f to join the ISR when it has caught up: its log end is at or above the high watermark, and at or
// above this leader's log end at its election, or what D34 puts in its place while the log follows a source.
func (r *Replica) growISR(f *follower, env *Env) {
	if r.Reg.ISR.Has(f.node) || r.pending != 0 || !env.Image.Live().Has(f.node) || f.end < r.Log.HighWatermark() {
		return
	}
	if r.followsSource && env.Config.JoinsByLastEpoch() {
		if r.Log.EpochAt(f.end) != r.Log.LatestEpoch() {
			return
		}
	} else if f.end < r.epochStart {
		return
	}
	r.joiningEpoch = brokerEpoch(f.node, env)
	r.alter(r.Reg.ISR.With(f.node), env)
}

// Lagging handles TimerLag: follower n has not caught up for replica.lag.time.max.ms. Only CheckISR removes it from the ISR.
func (r *Replica) Lagging(n id.Node, env *Env) {
	if f := r.follower(n); f != nil {
		f.recent = false
		r.watchLaggards(env)
	}
	if r.awaitsJoiner {
		r.raiseHighWatermark(env)
	}
}

// CheckISR is Kafka's Partition.maybeShrinkIsr. It removes all late followers with one request.
func (r *Replica) CheckISR(env *Env) {
	if late := r.lateMembers(env); late != 0 {
		r.joiningEpoch = 0
		r.alter(r.Reg.ISR&^late, env)
	}
}

// lateMembers returns the followers that an ISR check would remove: none while another change is in flight. A follower whose log end
// equals the leader's is never late, however long it is silent (Kafka's ReplicaState.isCaughtUp). The exceptions are those that our fixes
// wait for, because no write can come to make them late.
func (r *Replica) lateMembers(env *Env) (late id.Set) {
	if r.pending != 0 {
		return 0
	}
	for i := range r.followers {
		f := &r.followers[i]
		awaited := f.withdrawing || f.cut != r.cuts && env.Config.AppendsAfterISR()
		if !f.recent && r.Reg.ISR.Has(f.node) && (f.end != r.Log.End() || awaited) {
			late = late.With(f.node)
		}
	}
	return late
}

// watchLaggards asks the broker for an ISR check if that would remove a follower. It follows every change that can make one late.
func (r *Replica) watchLaggards(env *Env) {
	if r.lateMembers(env) != 0 {
		env.NeedsISRCheck = true
	}
}

func (r *Replica) alter(isr id.Set, env *Env) {
	r.pending = isr
	r.alters++
	env.Out.Await(node.Timer{Kind: TimerAlter, Partition: r.ID()}, env.Controller, env.Settings.RetryBackoffMax)
	if env.Controller == id.None {
		return
	}
	env.Out.Send(env.Controller, &wire.AlterPartitionRequest{Partition: r.ID(), LeaderEpoch: r.Reg.LeaderEpoch,
		PartitionEpoch: r.Reg.PartitionEpoch, ISR: isr, JoiningEpoch: r.joiningEpoch, Correlation: r.alters})
}

// AlterAgain is the time-out of an ISR change: the outcome is unknown, so the same change is asked for again. A change
// that did happen arrives with the metadata and ends this.
func (r *Replica) AlterAgain(env *Env) {
	if r.Role == Leader && r.pending != 0 {
		r.alter(r.pending, env)
	}
}

// Altered is the controller's answer. Only INELIGIBLE_REPLICA says that the change was not made: it is given up, and
// with it what it counted as in. After any other refusal it may have been made by a request whose answer was lost, so
// it counts as in until the metadata show what is so, and the timer asks again meanwhile (KAFKA-12686).
func (r *Replica) Altered(res *wire.AlterPartitionResponse, env *Env) {
	if r.pending != 0 && res.Correlation == r.alters { // the timeout becomes a back-off
		env.Out.Arm(node.Timer{Kind: TimerAlter, Partition: r.ID()}, env.Settings.RetryBackoffMax, 0)
	}
	if r.Role != Leader || r.pending == 0 || res.Correlation != r.alters || res.Code != wire.IneligibleReplica {
		return // accepted: the change itself arrives with the metadata
	}
	r.pending = 0
	r.Progress = true // log alignment may be waiting for the replica that was to join
	env.Out.Cancel(node.Timer{Kind: TimerAlter, Partition: r.ID()})
	r.watchLaggards(env)
	r.raiseHighWatermark(env)
}

// Laggard is a replica that has not followed the leader's truncation yet, of those that wait names (D12, D30); id.None
// when all have.
func (r *Replica) Laggard(wait protocol.Wait, env *Env) id.Node {
	for i := range r.followers {
		f := &r.followers[i]
		if wait != protocol.WaitNone && (wait == protocol.WaitAll || (r.Reg.ISR | r.pending).Has(f.node)) &&
			!r.hasFollowed(f, env.Config.FollowedMeans()) {
			return f.node
		}
	}
	return id.None
}

// AwaitsTruncation reports whether append-wait=isr holds back this leader's appends: an ISR member has not followed its truncation,
// or has not fetched from it yet and so may have missed the previous leader's.
func (r *Replica) AwaitsTruncation(env *Env) bool {
	return env.Config.AppendsAfterISR() && slices.ContainsFunc(r.followers, func(f follower) bool {
		return (r.Reg.ISR | r.pending).Has(f.node) && r.mayDiffer(f)
	})
}

func (r *Replica) hasFollowed(f *follower, means protocol.Followed) bool {
	if f.end == unknownEnd || f.end > r.Log.End() {
		return false
	}
	switch means {
	case protocol.FollowedLeoAndEpoch:
		return f.end == r.Log.Start() || f.lastEpoch == r.Log.EpochAt(f.end-1)
	case protocol.FollowedLeoFresh:
		return f.cut == r.cuts
	}
	return true
}
