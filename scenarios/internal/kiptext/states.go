package kiptext

import (
	"errors"
	"fmt"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// adopt takes the record in the reply to a read or a write.
func (m *Monitor) adopt(request leader.Kind, r leader.Record) {
	changed := r.State != m.record.State
	if changed {
		m.progress = progress{}
	}
	if changed || !m.known {
		m.work = work{}
		m.failures.entered(request, m.record, r)
	}
	m.record, m.known = r, true
}

// requested returns the state that mirror.name and the retry of a failure call for. It is the current one if its work should go on.
func (m *Monitor) requested() kip1279.State {
	from := m.record.State
	retryDue := m.work.backedOff || m.view.Recovery > m.record.Recovery
	to := m.rules.Machine.Next(m.view.Desired, from, kip1279.Failure{From: m.record.Previous, RetryDue: retryDue})
	if !m.rules.Machine.Legal(from, to) {
		return from
	}
	return to
}

func (m *Monitor) writeState(r *leader.Record) error {
	switch {
	case r == nil: // the host ends the run
		return nil
	case !m.known:
		return fmt.Errorf("stores %s without knowing the stored state (Add 5)", r.State)
	}
	m.writing = r.State
	if err := m.checkTransition(r); err != nil {
		return err
	}
	return m.checkRecord(r)
}

func (m *Monitor) checkTransition(r *leader.Record) error {
	switch from, to := m.record.State, r.State; {
	case to == from, to == m.requested(), from == kip1279.Pausing && to == kip1279.Paused:
		return nil
	case from == kip1279.Preparing && to == kip1279.Mirroring:
		return m.checkPrepared()
	case from == kip1279.Stopping && to == kip1279.Stopped:
		return m.checkStepsBefore(len(m.rules.Stop.Steps), "stores STOPPED")
	case to == kip1279.Failed && (from == kip1279.Preparing || from == kip1279.Mirroring):
		return m.checkFailure(r)
	default:
		return fmt.Errorf("goes from %s to %s while the desired state is %s; the text has %s", from, to, m.view.Desired, m.requested())
	}
}

// checkAccess holds the leader to Remove 5 and Stop 6. It may refuse writes while it reads or stores STOPPED again.
func (m *Monitor) checkAccess(a leader.Access) error {
	leaving := m.waitsFor(leader.WriteState) && m.writing != m.state()
	writable := kip1279.Writable(m.view.Desired, m.state()) && !leaving
	switch {
	case a.Produce && leaving:
		return fmt.Errorf("accepts writes while it is storing %s (Remove 5, Stop 6)", m.writing)
	case a.Produce && !writable:
		return fmt.Errorf("accepts writes in %s while the desired state is %s (Remove 5, Stop 6)", m.state(), m.view.Desired)
	case !a.Produce && writable && !m.waitsForState():
		return errors.New("refuses writes in STOPPED (Remove 5, Stop 6)")
	}
	return nil
}
