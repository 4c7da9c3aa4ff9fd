package mirror

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/mirror/internal/metasync"
	"mirrorsim/model/point"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// alignment is the activity of PREPARING. It makes the local log a prefix of the source's, on the leader and its followers.
//
// No progress is stored. A new leader starts a new run, looks up the LME again and truncates its own log, which removes nothing if
// it had already followed the old leader's truncation. A stop request ends the alignment at any step.
type alignment struct {
	step        alignmentStep
	local       kip1279.LME // the LME that this cluster recorded
	hasLocal    bool
	lme         kip1279.LME // the LME to truncate to
	hasLME      bool        // one of the two clusters has recorded it, and the source supports mirroring
	sourceEpoch int32       // the source's leader epoch at the lookup

	pending metasync.PendingLookup // while the request in flight is DescribeConfigs
}

type alignmentStep uint8

// The steps, in order.
const (
	lookUpLocalLME     alignmentStep = iota // how far did this cluster mirror the source? It matters when a stopped mirror restarts
	lookUpSourceLME                         // how far did the source mirror this cluster? It matters in a failback
	announceTruncation                      // store that the log may no longer be intact, for the next leader
	truncateToLME                           // truncate to the later of the two, unless alignment-truncation leaves it to the next step
	verifyWithSource                        // truncate any divergence that a fetch reports
	awaitFollowers                          // they learn of the truncation by fetching
	startMirroring
)

func (l leader) startAlignment() {
	l.side.Drop()
	a := &alignment{step: lookUpSourceLME, local: kip1279.NoLME(), lme: kip1279.NoLME()}
	if byEpoch, byOffset := l.Config.MarkerParts(); !byEpoch && !byOffset && !l.Config.ChecksReverse() {
		l.setActivity(a)
		a.truncate(l, l.replica.Log.End()) // there is nothing to look up
		return
	}
	if l.Config.LookupOver() == protocol.LookupOwnToo {
		a.step = lookUpLocalLME
	}
	l.start(a)
}

func (a *alignment) run(l leader) {
	switch a.step {
	case lookUpLocalLME:
		n := l.request(l.Self)
		if r := l.Image.Mirror(l.mirror); r != nil {
			l.send(l.Self, &wire.LastMirroredPositionRequest{Asker: r.Source, Mirror: l.mirror, Partition: l.id, Own: true, Correlation: n})
		}
	case lookUpSourceLME:
		a.pending = metasync.PendingLookup{}
		to := l.nextSourceBroker()
		l.send(to, &wire.LastMirroredPositionRequest{Asker: l.Cluster, Mirror: l.mirror, Partition: l.id, Correlation: l.request(to)})
	case announceTruncation:
		a.step = truncateToLME
		l.startTransition(&transition{to: record.Preparing, resume: a})
	case truncateToLME:
		if a.cancelled(l) {
			return
		}
		if offset := truncationOffset(l.Config, l.replica.Log, a.lme, a.hasLME); !l.refillsBeforeTruncating(offset, a.sourceEpoch) {
			a.truncate(l, offset)
		}
	case verifyWithSource:
		a.step = awaitFollowers
		l.verifyLog(a.sourceEpoch) // an earlier leader of the source may lack records below the LME
	case awaitFollowers:
		if l.replicated(a.laggard(l) == id.None && !a.lacksMinISR(l)) {
			a.complete(l)
		}
	case startMirroring:
		if !a.cancelled(l) {
			l.transitionTo(record.Mirroring)
		}
	}
}

// cancelled acts on a stop request that had to wait for the previous step, and reports whether there was one.
func (a *alignment) cancelled(l leader) bool {
	l.reconcile()
	return l.activity != a
}

// LookedUp handles the response to an LME lookup.
func (m *Manager) LookedUp(from id.Node, res *wire.LastMirroredPositionResponse, env *replica.Env) {
	if m.respondHosted(from, res.Partition, res.Correlation, res, env) {
		return
	}
	switch a, l, ok := awaiting[*alignment](m, res.Partition, res.Correlation, env); {
	case !ok:
	case a.step == lookUpLocalLME:
		a.localResponded(l, res)
	case metasync.NeedsDescribeConfigs(res, env):
		a.pending = metasync.DescribeConfigs(from, res, l.request(from), env)
	default:
		a.sourceResponded(l, from, res)
	}
}

// completeLookup passes the source's configs to the alignment that has asked for them, if there is one.
func (m *Manager) completeLookup(configs *wire.DescribeConfigsResponse, env *replica.Env) {
	for _, p := range m.partitions {
		if a, ok := p.activity.(*alignment); ok && a.pending.Waiting() && p.wait.awaits(configs.Correlation) {
			from, res := a.pending.Complete(configs)
			a.sourceResponded(leader{p, env, m}, from, res)
			return
		}
	}
}

func (a *alignment) localResponded(l leader, res *wire.LastMirroredPositionResponse) {
	if res.Code != wire.OK {
		l.wait.backOff(l)
		return
	}
	l.Out.Report(typed.PositionRecalled{
		Partition: l.id,
		Mirror:    l.mirror,
		Epoch:     res.Epoch,
		Offset:    res.Offset,
		Found:     res.Found,
	}.Pack())
	l.wait.done(l)
	a.step, a.local, a.hasLocal = lookUpSourceLME, kip1279.LME{Epoch: res.Epoch, Offset: res.Offset}, res.Found
	a.run(l)
}

// sourceResponded decides whether it is safe to truncate. Each retry asks another source broker.
func (a *alignment) sourceResponded(l leader, from id.Node, res *wire.LastMirroredPositionResponse) {
	unmodified := res.Code == wire.UnsupportedVersion
	if unmodified { // a source without mirroring has no LME
		res = &wire.LastMirroredPositionResponse{Cluster: res.Cluster, LeaderEpoch: res.LeaderEpoch,
			Epoch: record.NoPosition, Offset: record.NoPosition, Configs: res.Configs}
	}
	l.Out.Report(typed.LookupReturned{
		Partition: l.id,
		Mirror:    l.mirror,
		Source:    from,
		Epoch:     res.Epoch,
		Offset:    res.Offset,
		Code:      res.Code,
		Found:     res.Found,
	}.Pack())
	found, noTopic := res.Found || a.hasLocal, res.Code == wire.UnknownTopicOrPartition
	a.sourceEpoch = res.LeaderEpoch
	l.source.responded(noTopic, res.Lacks)
	switch r := l.Image.Mirror(l.mirror); {
	case r != nil && res.Cluster != r.Source:
		l.fail(record.SourceReplaced)
	case res.Code == wire.InvalidClusterMirrorState: // the source is still mirroring this cluster
		l.fail(record.ReverseActive)
	case l.Config.TruncatesOnlyAtDivergence() && res.ClusterNumber == clusterNumber(l.Env):
		l.fail(record.EqualNumbers)
	case noTopic && l.failIfTopicMissing(), res.Lacks && l.failIfPartitionMissing():
	case noTopic, res.Lacks, res.Code != wire.OK && l.Config.RetriesLookup():
		l.wait.backOff(l)
	case res.Code == wire.OK && !found && l.Config.MissingRowFails(holdsRecords(l.replica.Log)):
		l.fail(record.PositionMissing)
	case l.manager.syncer.AwaitsConfigs(r, res.Configs, l.manager.syncEnv(l.Env)):
		if unmodified {
			l.source.turn-- // ask the same broker again: without versions, two that disagree would undo each other's configs forever
		}
		l.wait.backOff(l)
	default:
		l.noteSourceEpoch(res.LeaderEpoch)
		if res.Code == wire.OK && found {
			a.hasLME = res.ClusterNumber != 0 // an unmodified source reports no divergence for an epoch above its own
			a.lme = later(kip1279.LME{Epoch: res.Epoch, Offset: res.Offset}, a.local)
		}
		a.lookupDone(l)
	}
}

func (a *alignment) timedOut(l leader) {
	switch {
	case a.step == lookUpLocalLME:
		a.run(l)
	case !l.Config.RetriesLookup(): // continue as if nothing had been mirrored
		l.Out.Report(typed.LookupReturned{
			Partition: l.id,
			Mirror:    l.mirror,
			Source:    id.None,
			Epoch:     record.NoPosition,
			Offset:    record.NoPosition,
			Code:      wire.RequestTimedOut,
		}.Pack())
		a.lookupDone(l)
	case !l.failIfUnreachable():
		a.run(l)
	}
}

func (a *alignment) lookupDone(l leader) {
	l.wait.done(l)
	a.step = truncateToLME
	if l.run.intact {
		a.step = announceTruncation
	}
	l.yield(point.LookupAnswered)
}

func (a *alignment) truncate(l leader, offset int64) {
	l.run.intact = false // even if nothing is removed, because the log now counts as a copy
	l.truncate(offset, event.AlignedToLME)
	l.replica.Report(event.ReportAligned, l.Env)
	a.step = verifyWithSource
	l.yield(point.LogAligned)
}

// laggard returns a follower that has yet to truncate, or id.None. alignment-wait chooses between the ISR and all replicas.
func (*alignment) laggard(l leader) id.Node {
	replicas, _ := l.Config.AlignmentWaits(l.supportsUnclean())
	if l.Config.AbsentReplicas() == protocol.AbsentWaitAll {
		replicas = protocol.WaitAll
	}
	return l.replica.Laggard(replicas, l.Env)
}

func (*alignment) lacksMinISR(l leader) bool {
	return l.Config.AlignmentNeedsMinISR() && l.replica.Refusal(l.Env) == wire.NotEnoughReplicas
}

func (a *alignment) complete(l leader) {
	l.run.verified, l.run.aligned = true, true
	// Unless this is the first run here, an earlier leader may have truncated without lowering the group offsets.
	l.offsets.due = l.offsets.truncated || !l.offsets.firstRun || a.hasLocal
	l.store.alignedEnd = l.replica.Log.End()
	l.Out.Report(typed.Aligned{Partition: l.id, Mirror: l.mirror, LeaderEpoch: l.epoch(), LogEnd: l.replica.Log.End()}.Pack())
	a.step = startMirroring
	l.yield(point.ReplicasFollowed)
}
