package kiptext

import (
	"slices"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// preparing is the progress through Add 7. ULE_RECOVERY has the same last phases.
type preparing struct {
	phase  preparingPhase
	lookUp *leader.Input // the reply, from lookedUp on
	ownLME *kip1279.LME
	hasOwn bool // look-up-own has been answered in this state
	// The topic's unclean election config can change meanwhile. The leader may go by any value that it has had since the lookup.
	alwaysUnclean, everUnclean bool
}

type preparingPhase uint8

const (
	entered   preparingPhase = iota
	lookingUp                // a lookup has been sent in this state
	lookedUp
	truncated // or there is nothing to truncate
	compared  // a fetch has since found no divergence, or none is needed
	followed  // a view has since shown that the followers have truncated too
)

func (m *Monitor) preparingInput(in leader.Input) {
	p := &m.work.preparing
	recovers := m.state() == kip1279.ULERecovery
	switch {
	case in.Failure != "":
	case recovers:
		p.phase = max(p.phase, truncated)
	case in.Kind == leader.LookUpOwn:
		p.ownLME, p.hasOwn = in.LME, true
	case in.Kind == leader.LookUp && p.phase == lookingUp:
		p.phase, p.lookUp, p.alwaysUnclean = lookedUp, new(in), true
	}
	p.alwaysUnclean = recovers || p.alwaysUnclean && m.view.Unclean
	p.everUnclean = recovers || p.everUnclean || m.view.Unclean
	if p.phase == lookedUp && m.checkLookUps() == nil && !m.changesLog(m.truncation()) {
		p.phase = truncated
	}
	agreed := in.Fetched != nil && m.work.fetcher.agreed
	if p.phase == truncated && (agreed || !recovers && !m.rules.Fixes.ComparesLogs) {
		p.phase = compared
	}
	if p.phase == compared && m.view.Replication.Meets(leader.Replication{ISRTruncated: true, AllTruncated: p.alwaysUnclean}) {
		p.phase = followed
	}
}

// lme returns the LME that the lookups have found, or nil.
func (m *Monitor) lme() *kip1279.LME {
	p := &m.work.preparing
	source, own := p.lookUp.LME, p.ownLME
	if source == nil || own != nil && (own.Epoch > source.Epoch || own.Epoch == source.Epoch && own.Offset > source.Offset) {
		return own
	}
	return source
}

// truncation returns the offset to which the lookups call for a truncation.
func (m *Monitor) truncation() int64 {
	switch lme := m.lme(); {
	case lme == nil:
		return m.rules.Truncate(m.view.Log, kip1279.NoLME())
	case m.rules.OnlyAtDivergence && m.work.preparing.lookUp.SourceNumber != 0 && len(m.view.Tail) > 0:
		return noTruncation
	default:
		return m.rules.Truncate(m.view.Log, *lme)
	}
}

const noTruncation = 1 << 62

// refusal returns the reason for which the lookups call for FAILED, or "".
func (m *Monitor) refusal() leader.Reason {
	fromClient := func(b kip1279.Batch) bool { return b.Type == kip1279.Data || b.Type == kip1279.Commit }
	switch p := &m.work.preparing; {
	case m.state() != kip1279.Preparing || p.phase != lookedUp:
	case m.rules.Fixes.KeepsUnmirroredRecords && m.lme() == nil && slices.ContainsFunc(m.view.Tail, fromClient):
		return leader.LMEMissing
	case m.rules.OnlyAtDivergence && p.lookUp.SourceNumber == m.config.ClusterNumber:
		return leader.EqualNumbers
	}
	return ""
}

// checkLookUps judges a leader that acts on the reply to its lookup.
func (m *Monitor) checkLookUps() *departure {
	if m.rules.Fixes.LooksUpOwnLME && !m.work.preparing.hasOwn {
		return departs("continues PREPARING without look-up-own").under("lookup-over")
	}
	switch m.refusal() {
	case leader.LMEMissing:
		return departs("continues PREPARING, although its log has records and there is no LME").under("lookup-missing")
	case leader.EqualNumbers:
		return departs("continues PREPARING, although the source has the same cluster number").under("alignment-truncation")
	default:
		return nil
	}
}

func (m *Monitor) preparingCommand(c leader.Command) *departure {
	p := &m.work.preparing
	switch {
	case c.Kind == leader.LookUp:
		p.phase = lookingUp
		return nil
	case c.Kind != leader.Truncate && c.Kind != leader.Restart, c.Kind == leader.Truncate && !m.changesLog(c.Offset):
		return m.otherCommand(c)
	case p.phase < lookedUp:
		return departs("truncates before the source has returned the LME").from("Add 7")
	case p.phase > lookedUp && m.fetches():
		p.phase = min(p.phase, truncated)
		if c.Kind == leader.Restart && m.work.fetcher.agreed { // the response stands for an empty log too
			p.phase = compared
		}
		return m.fetcherCommand(c)
	case c.Kind == leader.Restart:
		return departs("sends restart in PREPARING, which has no such step")
	}
	return m.truncateToLME(c.Offset)
}

func (m *Monitor) truncateToLME(offset int64) *departure {
	if d := m.checkLookUps(); d != nil {
		return d
	}
	want := min(m.truncation(), m.view.Log.End)
	if offset < want {
		epoch := int32(kip1279.None)
		if lme := m.lme(); lme != nil {
			epoch = lme.Epoch
		}
		return departs("truncates to offset %d, but LME %d gives offset %d", offset, epoch, want).from("Add 7").under("marker")
	}
	if min(offset, m.view.Log.End) == want { // otherwise a further truncation has to follow
		m.work.preparing.phase = truncated
	}
	m.work.fetcher.due = kip1279.Action{} // a response from before says nothing about the truncated log
	return m.checkRefilled(offset)
}

// checkPrepared judges the transition to MIRRORING.
func (m *Monitor) checkPrepared() *departure {
	switch p := m.work.preparing; {
	case p.phase < lookedUp:
		return departs("stores MIRRORING before the source has returned the LME").from("Add 7")
	case p.phase == lookedUp && m.checkLookUps() != nil:
		return m.checkLookUps()
	case p.phase < truncated:
		return departs("stores MIRRORING without truncating to offset %d", m.truncation()).from("Add 7")
	case p.phase < compared && m.state() == kip1279.ULERecovery:
		return departs("leaves ULE_RECOVERY before a fetch has found no divergence").under("divergence")
	case p.phase < compared:
		return departs("stores MIRRORING before a fetch has found no divergence").under("alignment-wait")
	case p.phase < followed && m.state() == kip1279.ULERecovery:
		return departs("leaves ULE_RECOVERY before all replicas have truncated").under("divergence")
	case p.phase < followed && p.alwaysUnclean:
		return departs("stores MIRRORING before all replicas have truncated, although the topic supports unclean elections").from("Add 7")
	case p.phase < followed:
		return departs("stores MIRRORING before the ISR has truncated").from("Add 7, Add 8")
	}
	return nil
}
