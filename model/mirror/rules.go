package mirror

import (
	"mirrorsim/model/coordinator"
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/setting"
)

// nextState returns the state that a partition should move to. It returns actual if that state's activity should continue.
func nextState(c *protocol.Config, desired record.Desired, actual record.State, f failure) record.State {
	if actual == record.Failed {
		return stateAfterFailure(c, desired, f)
	}
	return stateTowards(c, desired, actual)
}

func stateTowards(c *protocol.Config, desired record.Desired, actual record.State) record.State {
	switch {
	case desired == record.WantStopped:
		if actual == record.Stopped || actual == record.Unknown && !c.StopsUnknown() {
			return actual
		}
		return record.Stopping
	case actual == record.Unknown, actual == record.Stopped:
		return record.Preparing // for a pause too, which is reached through MIRRORING
	case desired == record.WantPaused && actual == record.Mirroring:
		return record.Pausing
	case desired == record.WantMirroring && actual == record.Paused:
		return record.Mirroring // nothing was written meanwhile, so the log is still aligned
	}
	return actual
}

// stateAfterFailure keeps a partition FAILED until its retry is due, and then continues from the state that failed.
func stateAfterFailure(c *protocol.Config, desired record.Desired, f failure) record.State {
	switch {
	case desired == record.WantStopped && c.StopsFailed():
		return record.Stopping
	case !f.retryDue:
		return record.Failed
	}
	from := f.from
	if from == record.EpochFencing || from == record.UleRecovery || from == record.Pausing {
		from = record.Mirroring // which leads there again if it still has to
	}
	if desired == record.WantStopped && from != record.Stopping && from != record.Stopped {
		return stateTowards(c, record.WantMirroring, from) // failed-stop=after-retry
	}
	if to := stateTowards(c, desired, from); coordinator.Legal(record.Failed, to, c) {
		return to
	}
	return from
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
