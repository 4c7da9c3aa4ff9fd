package mirror

import (
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// fencing is the activity of EPOCH_FENCING. Mirrored batches keep the source's epochs, and a consumer that sees one above the local
// leader epoch rejects this cluster's metadata as stale. So the leader looks up the source's epoch and bumps its own above that.
type fencing struct{ hasTarget bool }

func (f *fencing) run(l leader) {
	if f.hasTarget {
		l.requestBump(f)
		return
	}
	l.stopFetcher()
	l.startFetcher() // only for its metadata request, which ends in sourceFound
}

func (f *fencing) sourceFound(l leader, sourceEpoch int32) {
	l.stopFetcher()
	target, needed := l.Config.Floor().Bump(sourceEpoch, sourceEpoch, l.epoch())
	if !needed {
		l.transitionTo(record.Mirroring)
		return
	}
	f.hasTarget, l.bumps.awaited = true, target
	l.requestBump(f)
}

func (f *fencing) bumping() bool { return f.hasTarget }

func (f *fencing) bumped(l leader) {
	l.wait.done(l)
	l.transitionTo(record.Mirroring)
}

// epochBumps holds the minimum leader epochs last requested from the controller.
type epochBumps struct {
	awaited    int32 // by an activity. Between activities the highest of any request, which a stop must exceed if it is still in flight
	background int32 // during MIRRORING; 0 if none is pending
}

// bumper is an activity with a step that waits for an epoch bump.
type bumper interface {
	activity
	bumping() bool
	bumped(l leader)
}

// requestBump asks the controller for the awaited epoch, unless the metadata shows that an earlier attempt succeeded.
func (l leader) requestBump(b bumper) {
	if l.bumpVisible() {
		b.bumped(l)
		return
	}
	l.send(l.Controller, l.replica.BumpRequest(l.bumps.awaited, l.request(l.Controller), l.Env))
}

func (l leader) bumpVisible() bool { return l.Config.BumpSeen(l.epoch(), l.bumps.awaited) }

// Bumped handles the controller's response. Appends get the new epoch only once this broker's metadata shows it, so under
// bump-done=metadata the wait continues until then.
func (m *Manager) Bumped(res *wire.BumpLeaderEpochResponse, env *replica.Env) {
	if m.respondHosted(id.None, res.Partition, res.Correlation, res, env) {
		return
	}
	switch b, l, ok := awaiting[bumper](m, res.Partition, res.Correlation, env); {
	case !ok:
	case res.Code != wire.OK:
		l.wait.backOff(l)
	case !l.Config.BumpAwaitsMetadata():
		b.bumped(l)
	}
}

// epochChanged handles a new leader epoch under the same leader. The activity continues and the fetcher restarts.
func (l leader) epochChanged() {
	l.bumps.background = 0
	if l.state == record.Stopping && l.Config.FencesBumps() {
		l.stopFetcher() // the new epoch is in the epoch cache, so a mirrored batch would replace the entry of the batches before it
	}
	if sourceEpoch := l.fetcher.epoch; l.fetcher.running {
		l.stopFetcher()
		l.startFetcher()
		if l.wait.on == onVerification || l.wait.on == onRefill {
			l.fetcher.epoch = sourceEpoch // an earlier leader of the source must not verify the log
		}
	}
	if b, ok := l.activity.(bumper); ok && b.bumping() && l.wait.on == onResponse && l.bumpVisible() {
		b.bumped(l)
	}
	l.reconcile()
}

// admitEpoch reports whether a batch of the given epoch may be appended (epoch-floor). If not, it starts EPOCH_FENCING.
func (l leader) admitEpoch(epoch int32) bool {
	ok := l.Config.Floor().LeaderAccepts(epoch, l.epoch())
	switch {
	case l.state != record.Mirroring || l.leaving(): // a stop does its own bump
	case ok:
		l.keepAhead(epoch)
	default:
		l.transitionTo(record.EpochFencing)
	}
	return ok
}

// keepAhead requests a bump, without waiting for it, if sourceEpoch is close to the local leader epoch.
func (l leader) keepAhead(sourceEpoch int32) {
	target, needed := l.Config.Floor().Bump(sourceEpoch, l.fetcher.epoch, l.epoch())
	if !needed || target <= max(l.bumps.background, l.epoch()) {
		return
	}
	l.bumps.background, l.bumps.awaited = target, max(l.bumps.awaited, target)
	if l.Controller != id.None {
		l.send(l.Controller, l.replica.BumpRequest(target, l.manager.nextCorrelation(), l.Env))
	}
}

// scheduleEpochCheck schedules the periodic check of epoch-floor=fenced-exactly.
func (l leader) scheduleEpochCheck() {
	if l.Config.Floor() == protocol.FloorExact {
		l.Out.Arm(l.timer(TimerEpoch), l.Settings.EpochCheck, 0)
	}
}

// checkEpochsAfterSync schedules the check of epoch-floor=fenced, which the prototype runs at the end of each metadata sync, after
// the group offsets have been written. It must be due before the next sync, which would postpone it.
func (m *Manager) checkEpochsAfterSync(env *replica.Env) {
	for _, p := range m.partitions {
		if p.state == record.Mirroring && env.Config.Floor().KeepsAhead() {
			env.Out.Arm(p.timer(TimerEpoch), min(env.Settings.FetchTimeout, env.Settings.MetadataRefresh/2), 0)
		}
	}
}

// checkSourceEpoch keeps up with a source whose leader epoch rises while it has no new batches. Under stop-bump=own-era it only
// repeats a bump that was lost.
func (l leader) checkSourceEpoch() {
	if l.state != record.Mirroring || !l.fetcher.running {
		return
	}
	l.bumps.background = 0 // the request may have been lost
	l.scheduleEpochCheck()
	switch {
	case l.activity != nil || l.fetcher.source == id.None:
	case l.Config.FetchRules().BumpsOnlyForBatches:
		l.keepAhead(l.replica.Log.LastBatchEpoch())
	case l.Config.Floor().KeepsAhead():
		l.keepAhead(l.fetcher.epoch)
	default:
		l.admitEpoch(l.fetcher.epoch)
	}
}
