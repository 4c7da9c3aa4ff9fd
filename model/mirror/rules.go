package mirror

import (
	"mirrorsim/model/id"
	"mirrorsim/model/internal/plain"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/setting"
)

// nextState returns the state that a partition should move to. It returns actual if that state's activity should continue.
func nextState(c *protocol.Config, desired record.Desired, actual record.State, f failure) record.State {
	machine, failed := c.Machine(), kip1279.Failure{From: plain.State(f.from), RetryDue: f.retryDue}
	if c.FailsTieredInAnyState() && f.reason == record.RemoteStorage {
		switch f.from {
		case record.Paused: // no edge leads from FAILED to PAUSED, so the pause is repeated
			failed.From = kip1279.Pausing
		case record.Stopping, record.Stopped: // the stop would fail again at once, so it waits for a recovery
			machine.StopsFailed = false
		}
	}
	return plain.RecordState(machine.Next(plain.Desired(desired), plain.State(actual), failed))
}

// resetsFailures reports whether a transition resets the count of consecutive failures (retry-limit).
func resetsFailures(c *protocol.Config, from, to record.State) bool {
	switch to {
	case record.Preparing:
		return !c.CountsAlignmentFailures()
	case record.Mirroring:
		return from == record.Preparing && c.CountsAlignmentFailures()
	}
	return to == record.Stopped || to == record.Paused
}

// retryDelay doubles with each consecutive failure, by default from 1 s to 300 s.
func retryDelay(s *setting.Settings, failures int16) id.Duration {
	d := s.FailureRetry
	for i := int16(1); i < failures && d < s.FailureRetryMax; i++ {
		d *= 2
	}
	return min(d, s.FailureRetryMax)
}
