package kiptext

import (
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// adopt takes the record in the reply to a read or a write.
func (m *Monitor) adopt(request leader.Kind, r leader.Record) {
	changed := r.State != m.record.State
	if changed {
		m.progress, m.late = progress{}, 0
	}
	if changed || !m.known {
		m.work = work{fetcher: m.inheritedFetcher(r.State)}
		m.failures.entered(request, m.record, r)
	}
	m.record, m.known = r, true
}

// requested returns the state that mirror.name calls for, with or without the retry of a failure. It is the current one if its work
// should go on. A recovery request is a retry.
func (m *Monitor) requested(backedOff bool) kip1279.State {
	from := m.record.State
	retryDue := backedOff || m.view.Recovery > m.record.Recovery
	to := m.rules.Machine.Next(m.view.Desired, from, kip1279.Failure{From: m.record.Previous, RetryDue: retryDue})
	if !m.rules.Machine.Legal(from, to) {
		return from
	}
	return to
}

func (m *Monitor) writeState(r *leader.Record) *departure {
	switch {
	case r == nil: // the host ends the run
		return nil
	case !m.known:
		return departs("stores %s without knowing the stored state", r.State).from("Add 5")
	}
	m.writing = r.State
	if d := m.checkTransition(r); d != nil {
		return d
	}
	return m.checkRecord(r)
}

func (m *Monitor) checkTransition(r *leader.Record) *departure {
	requested := m.requested(m.backedOff())
	switch from, to := m.record.State, r.State; {
	case to == from, to == requested, from == kip1279.Pausing && to == kip1279.Paused:
		return nil
	case to == kip1279.Mirroring && (from == kip1279.Preparing || from == kip1279.ULERecovery):
		return m.checkPrepared()
	case from == kip1279.Stopping && to == kip1279.Stopped:
		return m.checkStepsBefore(len(m.rules.Stop.Steps), "stores STOPPED")
	case to == kip1279.Failed && (from == kip1279.Preparing || from == kip1279.Mirroring || from == kip1279.ULERecovery):
		return m.checkFailure(r)
	case from == kip1279.Mirroring && to == kip1279.EpochFencing, from == kip1279.EpochFencing && to == kip1279.Mirroring:
		return m.checkFencing(to)
	case from == kip1279.Mirroring && to == kip1279.ULERecovery && m.work.fetcher.due.Next == kip1279.ULERecovery:
		return nil
	default:
		return departs("goes from %s to %s instead of %s, while the desired state is %s", from, to, requested, m.view.Desired).
			from(contradicted(from, to, m.view.Desired))
	}
}

// contradicted cites the steps of the KIP that rule out a transition. The text leaves most others open.
func contradicted(from, to kip1279.State, desired kip1279.Desired) string {
	switch {
	case to == kip1279.Stopped:
		return "Remove 4 and 5, Stop 5 and 6"
	case to == kip1279.Stopping && desired != kip1279.WantStopped:
		return "Remove 3, Stop 4"
	case to == kip1279.Mirroring && (from == kip1279.Unknown || from == kip1279.Stopped):
		return "Add 6 to 8"
	case to == kip1279.Paused && from == kip1279.Mirroring:
		return "Pause 3"
	case from == kip1279.Paused && to == kip1279.Preparing:
		return "Resume 4"
	}
	return ""
}

// checkAccess refuses writes that come too early. Writes that come too late are a lack of progress.
func (m *Monitor) checkAccess(a leader.Access) *departure {
	switch {
	case a.Produce && m.leaving():
		return departs("accepts writes while it is storing %s", m.writing).from("Remove 5, Stop 6")
	case a.Produce && !kip1279.Writable(m.view.Desired, m.state()):
		return departs("accepts writes in %s while the desired state is %s", m.state(), m.view.Desired).from("Remove 5, Stop 6")
	}
	return nil
}

// leaving reports whether another state is being stored.
func (m *Monitor) leaving() bool { return m.waitsFor(leader.WriteState) && m.writing != m.state() }
