package kiptext

import (
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// checkRecord judges the fields of a record that a legal transition stores. They are all that the next leader will know, so a write
// must keep each of them, unless something has happened that changes it. The coordinator sets Previous, and these revisions do not
// store Intact.
func (m *Monitor) checkRecord(r *leader.Record) *departure {
	checks := []func(*leader.Record) *departure{m.checkRun, m.checkReason, m.checkRecovery, m.checkAttempts, m.checkSharedFields}
	for _, check := range checks {
		if d := check(r); d != nil {
			return d
		}
	}
	return nil
}

// checkSharedFields judges the fields that are also stored with an LME.
func (m *Monitor) checkSharedFields(r *leader.Record) *departure {
	for _, check := range []func(*leader.Record) *departure{m.checkStateEpoch, m.checkAligned, m.checkSourceEpoch, m.checkCreatedAt} {
		if d := check(r); d != nil {
			return d
		}
	}
	return nil
}

func (m *Monitor) checkRun(r *leader.Record) *departure {
	startsRun := r.State == kip1279.Preparing && (m.record.State == kip1279.Unknown || m.record.State == kip1279.Stopped)
	if r.Run < m.record.Run || startsRun && r.Run == m.record.Run || r.State != kip1279.Preparing && r.Run > m.record.Run {
		return departs("stores %s with run %d after run %d; the number rises at PREPARING, and only there", r.State, r.Run, m.record.Run)
	}
	return nil
}

func (m *Monitor) checkReason(r *leader.Record) *departure {
	switch {
	case r.State != kip1279.Failed && r.Reason != "":
		return departs("stores %s with the reason %q; only FAILED has one", r.State, r.Reason)
	case m.staysFailed(r) && r.Reason != m.record.Reason:
		return departs("stores FAILED again with the reason %q instead of %q", r.Reason, m.record.Reason)
	}
	return nil
}

func (m *Monitor) checkRecovery(r *leader.Record) *departure {
	stored := m.record.Recovery
	switch {
	case r.Recovery < stored || r.Recovery > max(stored, m.view.Recovery):
		return departs("stores %s with recovery=%d, but has read %d, and the last request is %d", r.State, r.Recovery, stored, m.view.Recovery)
	case r.Recovery > stored && m.staysFailed(r) && m.requested(true) != kip1279.Failed:
		return departs("takes recovery request %d, but stores FAILED again", r.Recovery)
	}
	return nil
}

// checkAttempts leaves the count of a new failure to checkFailure.
func (m *Monitor) checkAttempts(r *leader.Record) *departure {
	kept := r.Attempts == m.record.Attempts
	cleared := r.Attempts == 0 && (r.State != kip1279.Failed || r.Recovery > m.record.Recovery)
	newFailure := r.State == kip1279.Failed && !m.staysFailed(r)
	if !kept && !cleared && !newFailure {
		return departs("stores %s with attempts=%d after attempts=%d, without a new failure", r.State, r.Attempts, m.record.Attempts)
	}
	return nil
}

func (m *Monitor) staysFailed(r *leader.Record) bool {
	return r.State == kip1279.Failed && m.record.State == kip1279.Failed
}

// checkStateEpoch accepts an older value, because the coordinators of these revisions do not compare it.
func (m *Monitor) checkStateEpoch(r *leader.Record) *departure {
	if r.StateEpoch < 0 || r.StateEpoch > m.record.StateEpoch {
		return departs("writes with stateEpoch=%d, but the coordinator has returned %d", r.StateEpoch, m.record.StateEpoch)
	}
	return nil
}

func (m *Monitor) checkAligned(r *leader.Record) *departure {
	prepared := m.record.State == kip1279.Preparing && r.State == kip1279.Mirroring
	aligned := prepared || m.record.Aligned && r.Run == m.record.Run
	// A FAILED that overwrites another leader's MIRRORING loses the flag, but still shows that some leader has finished PREPARING.
	failedWhileMirroring := m.record.State == kip1279.Failed && m.record.Previous == kip1279.Mirroring && r.Run == m.record.Run
	switch {
	case r.Aligned && !aligned && !failedWhileMirroring:
		return departs("stores %s with aligned, but PREPARING has not finished in run %d", r.State, r.Run)
	case !r.Aligned && aligned && m.rules.Fixes.ComparesLogs:
		return departs("stores %s without aligned, so that a stop would record no LME", r.State).under("alignment-wait")
	}
	return nil
}

func (m *Monitor) checkSourceEpoch(r *leader.Record) *departure {
	least := m.record.SourceEpoch
	if m.rules.Fixes.StoresSourceEpoch && m.record.State == kip1279.Preparing && r.State == kip1279.Mirroring {
		least = max(least, m.told.lookUpEpoch)
	}
	if most := max(m.record.SourceEpoch, m.told.sourceEpoch); r.SourceEpoch < least || r.SourceEpoch > most {
		return departs("stores %s with sourceEpoch=%d, instead of %d", r.State, r.SourceEpoch, most).under("source-epoch")
	}
	return nil
}

func (m *Monitor) checkCreatedAt(r *leader.Record) *departure {
	stored := m.record.SourceCreatedAt
	if r.Run != m.record.Run && r.SourceCreatedAt == 0 || r.SourceCreatedAt == stored || stored == 0 && r.SourceCreatedAt == m.told.createdAt {
		return nil
	}
	return departs("stores %s with sourceCreatedAt=%d after %d, in the same run", r.State, r.SourceCreatedAt, stored)
}
