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
	if l.state == record.Stopping || l.state == record.Stopped {
		l.stopFetcher()
		return
	}
	l.failInAnyState(reason)
}

// failInAnyState is fail without the exception for a stop. It never replaces a transition that is being stored.
func (l leader) failInAnyState(reason record.Reason) {
	l.stopFetcher()
	if l.leaving() {
		return
	}
	l.setWritable(false)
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

// failIfTiered fails a partition with tiered storage, which mirroring does not support, in the states that tiered-check names.
// One that is FAILED already is checked when it is retried.
func (l leader) failIfTiered(t *metadata.Topic) (failed bool) {
	checked := l.state == record.Preparing || l.state == record.Mirroring || l.Config.FailsTieredInAnyState() && l.state != record.Failed
	if failed = checked && t != nil && t.RemoteStorage; failed {
		l.failInAnyState(record.RemoteStorage)
	}
	return failed
}
