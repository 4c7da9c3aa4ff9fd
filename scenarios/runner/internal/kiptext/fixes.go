package kiptext

import (
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// told is what replies have told the leader in its term. The rules of declared options read it.
type told struct {
	storedLME   *kip1279.LME // in this partition's entry of __mirror_state
	storedRun   int32        // under which storedLME was stored
	lookUpEpoch int32        // the source's leader epoch in the last lookup
	foundEpoch  int32        // that of the source's leader that was found last
	sourceEpoch int32        // the highest that the source has shown
	batchEpoch  int32        // of the last batch of the last fetch response, or None
	createdAt   int64        // in the last fetch response
}

func (t *told) note(in leader.Input) {
	t.sourceEpoch = max(t.sourceEpoch, in.SourceEpoch)
	switch {
	case in.Failure != "":
	case in.Kind == leader.ReadState:
		t.storedLME, t.storedRun = in.LME, in.LMERun
	case in.Kind == leader.LookUp:
		t.lookUpEpoch = in.SourceEpoch
	case in.Kind == leader.FindSource:
		t.foundEpoch = in.SourceEpoch
	case in.Fetched != nil:
		t.batchEpoch = kip1279.LastBatchEpoch(kip1279.Stop{Batches: in.Fetched.Batches})
		t.sourceEpoch = max(t.sourceEpoch, t.batchEpoch)
		t.createdAt = in.Fetched.CreatedAt
	}
}

// checkFencingBump judges a bump outside a stop.
func (m *Monitor) checkFencingBump(c leader.Command) *departure {
	m.usedFreedom = m.usedFreedom || m.work.fetcher.blocked // the kip leader stores EPOCH_FENCING first
	target, _ := m.rules.Fetch.BumpAhead(m.told.batchEpoch, max(m.told.sourceEpoch, m.record.SourceEpoch), m.view.LeaderEpoch)
	switch {
	case !m.rules.Fetch.FencesEpochs:
		return departs("sends bump in %s, which has no such step", m.state())
	case c.Epoch > max(target, m.view.LeaderEpoch):
		return departs("bumps the leader epoch to %d in %s, instead of at most %d", c.Epoch, m.state(), target).under("epoch-floor")
	}
	return nil
}

// checkFencing judges a transition into or out of EPOCH_FENCING. Each must get further, or the leader could alternate forever.
func (m *Monitor) checkFencing(to kip1279.State) *departure {
	admitted := m.rules.Fetch.AdmitsEpoch(m.told.batchEpoch, m.view.LeaderEpoch)
	switch {
	case to == kip1279.EpochFencing && !m.work.fetcher.blocked:
		return departs("stores EPOCH_FENCING, but no fetched batch has to wait for a bump").under("epoch-floor")
	case to == kip1279.Mirroring && !admitted:
		return departs("leaves EPOCH_FENCING in leader epoch %d, below the fetched epoch %d", m.view.LeaderEpoch, m.told.batchEpoch).
			under("epoch-floor")
	}
	return nil
}

// checkAppend judges what a declared option asks for before the first count batches of a response are appended.
func (m *Monitor) checkAppend(batches []kip1279.Batch, count int) *departure {
	epoch := kip1279.LastBatchEpoch(kip1279.Stop{Batches: batches[:min(count, len(batches))]})
	switch {
	case !m.rules.Fetch.AdmitsEpoch(epoch, m.view.LeaderEpoch):
		return departs("appends a batch of epoch %d in leader epoch %d", epoch, m.view.LeaderEpoch).under("epoch-floor")
	case m.rules.Fixes.StoresSourceEpoch && m.record.SourceEpoch < m.told.foundEpoch:
		return departs("appends from a source leader in epoch %d before it has stored that epoch", m.told.foundEpoch).under("source-epoch")
	}
	return m.checkLowered(leader.Append)
}

// checkSourceLeader judges a fetch from the source's leader that was found last.
func (m *Monitor) checkSourceLeader() *departure {
	if least := max(m.record.SourceEpoch, m.told.lookUpEpoch); m.rules.Fixes.StoresSourceEpoch && m.told.foundEpoch < least {
		return departs("fetches from a source leader in epoch %d, but has seen epoch %d", m.told.foundEpoch, least).under("source-epoch")
	}
	return nil
}

// refill is the last refill request.
type refill struct {
	offset int64
	done   bool
}

// checkRefilled judges a truncation. One that removes nothing or everything leaves no gap to fill.
func (m *Monitor) checkRefilled(offset int64) *departure {
	last := m.work.fetcher.refill
	m.work.fetcher.refill = refill{}
	if log := m.view.Log; m.rules.Fixes.RefillsGaps && log.Start < offset && offset < log.End && last != (refill{offset, true}) {
		return departs("truncates to offset %d without a refill to that offset", offset).under("divergence")
	}
	return nil
}

// lowering tracks whether a group's offset may be above the log end.
type lowering struct {
	read  bool // the state has been read
	due   bool
	asked bool // since the last truncation
}

func (l *lowering) note(in leader.Input) {
	switch {
	case in.Kind == leader.ReadState && !l.read: // the previous leader may have truncated and then crashed
		l.read = true
		l.due = in.Record.State != kip1279.Unknown && in.Record.State != kip1279.Stopped
	case in.Kind == leader.LowerOffsets && l.asked:
		l.due = false
	}
}

func (l *lowering) sent(c leader.Command, log kip1279.Log) {
	switch {
	case c.Kind == leader.Truncate && c.Offset < log.End:
		l.due, l.asked = true, false
	case c.Kind == leader.LowerOffsets:
		l.asked = c.Lower
	}
}

// checkLowered judges a command that makes the log grow.
func (m *Monitor) checkLowered(kind leader.Kind) *departure {
	if m.rules.Fixes.LowersOffsets && m.lowering.due {
		return departs("sends %s after a truncation or an election, before it has lowered the group offsets", kind).under("offset-reclamp")
	}
	return nil
}

// checkLowering refuses to lower the offsets of the groups that read a writable log.
func (m *Monitor) checkLowering(c leader.Command) *departure {
	if state := m.state(); c.Lower && m.rules.Fixes.LowersOffsets && (state == kip1279.Unknown || state == kip1279.Stopped) {
		return departs("lowers the group offsets in %s", state).under("offset-reclamp")
	}
	if m.checkLowered(leader.Append) != nil { // it may drop the last response for this
		m.work.fetcher.startDue = false
	}
	return nil
}
