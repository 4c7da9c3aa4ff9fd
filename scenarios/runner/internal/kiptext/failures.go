package kiptext

import (
	"slices"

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

// noteFailureHandling compares the answer to a failure with the kip leader's.
func (m *Monitor) noteFailureHandling(in leader.Input, out leader.Output) {
	fails := slices.ContainsFunc(out.Commands, func(c leader.Command) bool { return c.Record != nil && c.Record.State == kip1279.Failed })
	stops := slices.ContainsFunc(out.Commands, func(c leader.Command) bool { return c.Kind == leader.StopTopic })
	switch {
	case in.Failure == leader.SourceDeleted && !stops,
		in.Failure != "" && in.Failure != leader.SourceDeleted && !m.waitsForState(),
		in.Error == leader.TimedOut && fails,
		m.state() == kip1279.Mirroring && m.failures.consecutive == 0 && m.record.Attempts > 0 && !m.waitsForState():
		m.usedFreedom = true
	}
}

func (m *Monitor) checkFailure(r *leader.Record) *departure {
	tiered := r.Reason == leader.RemoteStorage && m.view.Tiered
	if r.Reason == "" || !tiered && r.Reason != m.failures.cause && r.Reason != m.refusal() {
		return departs("stores FAILED with the reason %q, which no reply has given it", r.Reason)
	}
	switch count := m.failures.consecutive + 1; {
	case !r.Reason.Retryable():
	case count <= m.config.RetryAttempts && !m.retries(*r):
		return departs("gives up with attempts=%d, but this is consecutive failure %d of %d", r.Attempts, count, m.config.RetryAttempts)
	case int64(r.Attempts) > count:
		return departs("stores FAILED with attempts=%d, but this is consecutive failure %d", r.Attempts, count)
	case int64(r.Attempts) < count:
		m.usedFreedom = true
	}
	return nil
}

// retries reports whether a FAILED partition is retried without the operator.
func (m *Monitor) retries(failed leader.Record) bool {
	return failed.Reason.Retryable() && failed.Attempts >= 0 && int64(failed.Attempts) <= m.config.RetryAttempts
}

// backOff is the wait in FAILED.
type backOff struct {
	slept, sleeping int64 // in milliseconds
	untried         int64 // the part of slept since the source was last asked
	sourceAnswered  bool
}

func (b *backOff) note(in leader.Input) {
	switch in.Kind {
	case leader.Sleep:
		b.slept, b.untried, b.sleeping = b.slept+b.sleeping, b.untried+b.sleeping, 0
	case leader.FindSource, leader.LookUp:
		b.sourceAnswered = in.Failure == ""
		if !b.sourceAnswered {
			b.untried = 0
		}
	default:
	}
}

// backedOff reports whether a FAILED partition may be retried. Half of the first delay leaves room for jitter. Only a divergence needs
// the operator: a retry after any other failure finds its cause again.
func (m *Monitor) backedOff() bool {
	b := &m.work.backOff
	if m.record.Reason == leader.SourceUnreachable && b.sourceAnswered {
		return true
	}
	return m.record.Reason != leader.SourceDiverged && b.slept >= min(m.config.RetryMillis, m.config.RetryMaxMillis)/2
}

// checkBackOff judges a sleep in FAILED. The sleeps may exceed the configured delay by one doubling, and by those of any other state.
func (m *Monitor) checkBackOff(millis int64) *departure {
	const maxDoublings = 20
	b := &m.work.backOff
	b.sleeping = millis
	delay := min(m.config.RetryMillis<<min(max(m.record.Attempts, 1)-1, maxDoublings), m.config.RetryMaxMillis)
	m.usedFreedom = m.usedFreedom || millis != delay || !m.retries(m.record)
	if most := min(2*delay, m.config.RetryMaxMillis) + maxSleepMillis; m.retries(m.record) && b.untried+millis > most {
		return departs("backs off for %d ms after failure %d, instead of at most %d ms", b.untried+millis, m.record.Attempts, most)
	}
	return nil
}
