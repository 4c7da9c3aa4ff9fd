package kiptext

import (
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// failures is what entitles a leader to FAILED, and to stay there. The text does not cover this, so the rules are the manual's.
type failures struct {
	cause       leader.Reason // the last failure since the state changed or a fetch succeeded, or ""
	consecutive int64         // entries into FAILED since PREPARING, a successful fetch or a recovery
}

func (f *failures) note(in leader.Input) {
	switch {
	case in.Failure != "":
		f.cause = in.Failure
	case in.Error == leader.TimedOut:
		f.cause = leader.SourceUnreachable
	}
}

// entered is called when a read or a write shows another state than the previous one.
func (f *failures) entered(request leader.Kind, previous, r leader.Record) {
	f.cause = ""
	switch {
	case request == leader.ReadState:
		f.consecutive = max(int64(r.Attempts), 0)
	case r.State == kip1279.Failed:
		f.consecutive++
	case r.State == kip1279.Preparing, r.Recovery > previous.Recovery:
		f.consecutive = 0
	}
}

func (m *Monitor) checkFailure(r *leader.Record) *departure {
	tiered := r.Reason == leader.RemoteStorage && m.view.Tiered
	if r.Reason == "" || !tiered && r.Reason != m.failures.cause && r.Reason != m.refusal() {
		return departs("stores FAILED with the reason %q, which no reply has given it", r.Reason)
	}
	if count := m.failures.consecutive + 1; r.Reason.Retryable() && count <= m.config.RetryAttempts && !m.retries(*r) {
		return departs("gives up with attempts=%d, but this is consecutive failure %d of %d", r.Attempts, count, m.config.RetryAttempts)
	}
	return nil
}

// retries reports whether a FAILED partition is retried without the operator.
func (m *Monitor) retries(failed leader.Record) bool {
	return failed.Reason.Retryable() && failed.Attempts >= 0 && int64(failed.Attempts) <= m.config.RetryAttempts
}

// backOff adds up the sleeps in FAILED, in milliseconds.
type backOff struct{ slept, sleeping int64 }

func (b *backOff) note(in leader.Input) {
	if in.Kind == leader.Sleep {
		b.slept, b.sleeping = b.slept+b.sleeping, 0
	}
}

// backedOff reports whether a FAILED partition may be retried. Half of the first delay leaves room for jitter. Only a divergence needs
// the operator: a retry after any other failure finds its cause again.
func (m *Monitor) backedOff() bool {
	return m.record.Reason != leader.SourceDiverged && m.work.backOff.slept >= min(m.config.RetryMillis, m.config.RetryMaxMillis)/2
}

// checkBackOff judges a sleep in FAILED. The sleeps may exceed the configured delay by one doubling, and by those of any other state.
func (m *Monitor) checkBackOff(millis int64) *departure {
	const maxDoublings = 20
	b := &m.work.backOff
	b.sleeping = millis
	doublings := min(max(m.record.Attempts, 1), maxDoublings)
	if most := min(m.config.RetryMillis<<doublings, m.config.RetryMaxMillis) + maxSleepMillis; m.retries(m.record) && b.slept+millis > most {
		return departs("backs off for %d ms after failure %d, instead of at most %d ms", b.slept+millis, m.record.Attempts, most)
	}
	return nil
}
