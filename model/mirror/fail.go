package mirror

import (
	"math"

	"mirrorsim/model/metadata"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
)

// failure describes a partition's consecutive failures. All but retryDue is stored, so a new leader continues the back-off.
type failure struct {
	from     record.State // the state before FAILED
	reason   record.Reason
	count    int16
	recovery int32 // the last RecoverMirrorTopics request handled
	retryDue bool
}

func (f *failure) reset() { f.count, f.reason = 0, record.NoReason }

// fail removes the fetcher and moves the partition to FAILED. A stop continues, since a broken source is the usual reason for it.
func (l leader) fail(reason record.Reason) {
	l.stopFetcher()
	if l.leaving() || l.state == record.Stopping || l.state == record.Stopped {
		return
	}
	l.takeRecoveryRequest()
	l.failure.reason, l.failure.count = reason, min(l.failure.count, math.MaxInt16-1)+1
	switch {
	case l.Config.FailureIsState():
		l.transitionTo(record.Failed)
		return
	case l.entered:
		l.setActivity(retryInPlace{})
	default: // the failure interrupted a read from a new coordinator
		l.setActivity(&stateRead{invalidate: true})
	}
	l.wait.sleep(l, retryDelay(l.Settings, l.failure.count))
}

// retryInPlace is the activity that replaces FAILED under failure-state=in-place. It retries whatever the reason.
type retryInPlace struct{}

func (retryInPlace) run(l leader) {
	l.setActivity(nil)
	l.enter(l.state)
}

// scheduleRetry is all that FAILED does. Without a retry, the partition waits for RecoverMirrorTopics or a stop.
func (l leader) scheduleRetry() {
	if !l.willRetry() {
		l.Out.Cancel(l.timer(TimerFailure))
		return
	}
	delay := retryDelay(l.Settings, l.failure.count)
	l.Out.Arm(l.timer(TimerFailure), delay, delay/5)
}

func (l leader) willRetry() bool {
	return l.failure.reason.Retryable() && int64(l.failure.count) <= l.Settings.FailureAttempts
}

func (l leader) retryFailed() {
	if l.state == record.Failed {
		l.failure.retryDue = true
		l.reconcile()
	}
}

// takeRecoveryRequest resets the failure count if there is a new RecoverMirrorTopics request, and reports whether there was.
func (l leader) takeRecoveryRequest() bool {
	t := l.Image.Topic(l.id.Topic)
	if t == nil || t.Recovery <= l.failure.recovery {
		return false
	}
	l.failure.count, l.failure.recovery = 0, t.Recovery
	return true
}

// clearFailures resets the failure count after a successful fetch. If the stored state is being read or written, a later fetch does.
func (l leader) clearFailures() {
	switch {
	case l.failure.count == 0 || l.state != record.Mirroring:
	case !l.Config.FailureIsState():
		l.failure.reset()
	case l.activity == nil:
		l.failure.reset()
		l.transitionTo(record.Mirroring)
	}
}

// StorageChanged reports that tiered storage was switched on or off for the topic of r, which this broker leads.
func (m *Manager) StorageChanged(r *replica.Replica, t *metadata.Topic, env *replica.Env) {
	if m.changeHosted(r, env) {
		return
	}
	if l, ok := m.leader(r.ID(), env); ok && l.entered {
		l.failIfTiered(t)
	}
}

// failIfTiered fails a partition that would mirror into tiered storage, which is unsupported.
func (l leader) failIfTiered(t *metadata.Topic) (failed bool) {
	if failed = t != nil && t.RemoteStorage && (l.state == record.Preparing || l.state == record.Mirroring); failed {
		l.fail(record.RemoteStorage)
	}
	return failed
}
