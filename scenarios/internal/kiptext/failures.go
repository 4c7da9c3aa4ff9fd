package kiptext

import (
	"fmt"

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

func (m *Monitor) checkFailure(r *leader.Record) error {
	tiered := r.Reason == leader.RemoteStorage && m.view.Tiered
	if !tiered && (r.Reason == "" || r.Reason != m.failures.cause) {
		return fmt.Errorf("stores FAILED with the reason %q, which no reply has given it", r.Reason)
	}
	if count := m.failures.consecutive + 1; r.Reason.Retryable() && count <= m.config.RetryAttempts && !m.retries(*r) {
		return fmt.Errorf("gives up with attempts=%d, but this is consecutive failure %d of %d", r.Attempts, count, m.config.RetryAttempts)
	}
	return nil
}

// retries reports whether a FAILED partition is retried without the operator.
func (m *Monitor) retries(failed leader.Record) bool {
	return failed.Reason.Retryable() && failed.Attempts >= 0 && int64(failed.Attempts) <= m.config.RetryAttempts
}

// checkBackOff judges a sleep in FAILED. It allows one doubling more than the manual has.
func (m *Monitor) checkBackOff(millis int64) error {
	const maxDoublings = 20
	doublings := min(max(m.record.Attempts, 1), maxDoublings)
	least, most := min(m.config.RetryMillis, m.config.RetryMaxMillis), min(m.config.RetryMillis<<doublings, m.config.RetryMaxMillis)
	if millis < least || millis > most {
		return fmt.Errorf("backs off for %d ms after failure %d, instead of %d to %d ms", millis, m.record.Attempts, least, most)
	}
	return nil
}
