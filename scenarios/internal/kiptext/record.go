package kiptext

import (
	"fmt"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// checkRecord judges the fields of a record that a legal transition stores. They are all that the next leader will know, so a write
// must keep each of them, unless something has happened that changes it.
func (m *Monitor) checkRecord(r *leader.Record) error {
	for _, check := range []func(*leader.Record) error{m.checkRun, m.checkReason, m.checkRecovery, m.checkAttempts} {
		if err := check(r); err != nil {
			return err
		}
	}
	return nil
}

func (m *Monitor) checkRun(r *leader.Record) error {
	startsRun := r.State == kip1279.Preparing && (m.record.State == kip1279.Unknown || m.record.State == kip1279.Stopped)
	if r.Run < m.record.Run || startsRun && r.Run == m.record.Run || r.State != kip1279.Preparing && r.Run > m.record.Run {
		return fmt.Errorf("stores %s with run %d after run %d; the number rises at PREPARING, and only there", r.State, r.Run, m.record.Run)
	}
	return nil
}

func (m *Monitor) checkReason(r *leader.Record) error {
	switch {
	case r.State != kip1279.Failed && r.Reason != "":
		return fmt.Errorf("stores %s with the reason %q; only FAILED has one", r.State, r.Reason)
	case m.staysFailed(r) && r.Reason != m.record.Reason:
		return fmt.Errorf("stores FAILED again with the reason %q instead of %q", r.Reason, m.record.Reason)
	}
	return nil
}

func (m *Monitor) checkRecovery(r *leader.Record) error {
	stored := m.record.Recovery
	switch {
	case r.Recovery < stored || r.Recovery > max(stored, m.view.Recovery):
		return fmt.Errorf("stores %s with recovery=%d, but has read %d, and the last request is %d", r.State, r.Recovery, stored, m.view.Recovery)
	case r.Recovery > stored && m.staysFailed(r) && m.requested() != kip1279.Failed:
		return fmt.Errorf("takes recovery request %d, but stores FAILED again", r.Recovery)
	}
	return nil
}

// checkAttempts leaves the count of a new failure to checkFailure.
func (m *Monitor) checkAttempts(r *leader.Record) error {
	kept := r.Attempts == m.record.Attempts
	cleared := r.Attempts == 0 && (r.State != kip1279.Failed || r.Recovery > m.record.Recovery)
	newFailure := r.State == kip1279.Failed && !m.staysFailed(r)
	if !kept && !cleared && !newFailure {
		return fmt.Errorf("stores %s with attempts=%d after attempts=%d, without a new failure", r.State, r.Attempts, m.record.Attempts)
	}
	return nil
}

func (m *Monitor) staysFailed(r *leader.Record) bool {
	return r.State == kip1279.Failed && m.record.State == kip1279.Failed
}
