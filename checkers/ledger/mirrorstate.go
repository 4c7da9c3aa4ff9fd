package ledger

import (
	"slices"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// MirrorState is what the mirror coordinator of one cluster has stored for a partition: its state and its last mirrored epoch (LME).
//
// A state that is only stored (StateStored) starts no mirroring and no stop. It takes effect at most once: when its batch or the state is
// reported as committed, or when a leader's read or write returns it. State can lag behind that, because it waits for the coordinator to
// report the commit or to load its log. Late commits from a deposed coordinator are ignored.
type MirrorState struct {
	Mirrors   []MirrorEntry
	proposed  []proposal   // oldest first; never changed in place
	State     record.State // committed last, over all mirrors
	committed bool         // PREPARING is committed, and STOPPED is not: clients must not be acknowledged
	moved     uint64       // the event at which the state last changed
	lostState string       // the fault that has rolled the stored state back since the last reset marker, if any

	position     MirrorPosition
	ForgottenEnd int64 // the highest failover offset whose LME was deleted with its mirror

	Failure    failure
	Retry      retry
	recovering recovery // the latest request
	recovered  uint64   // the event that called the latest successful one

	Described []Description // newest last; never changed in place
}

func newMirrorState() MirrorState { return MirrorState{position: unknownPosition} }

// afterTopicDeletion returns what stays stored until the mirror is deleted.
func (m *MirrorState) afterTopicDeletion() MirrorState {
	return MirrorState{Mirrors: m.Mirrors, State: m.State, position: m.position}
}

// Entry returns the entry of a mirror. It is the zero value if no event has named that mirror with this partition.
func (m *MirrorState) Entry(mirror id.Mirror) MirrorEntry {
	if i := slices.IndexFunc(m.Mirrors, func(x MirrorEntry) bool { return x.Mirror == mirror }); i >= 0 {
		return m.Mirrors[i]
	}
	return MirrorEntry{}
}

// addEntry returns the entry of a mirror. One that is missing gets the next number.
func (m *MirrorState) addEntry(mirror id.Mirror, next func() int) *MirrorEntry {
	for i := range m.Mirrors {
		if m.Mirrors[i].Mirror == mirror {
			return &m.Mirrors[i]
		}
	}
	m.Mirrors = append(m.Mirrors, MirrorEntry{Mirror: mirror, Number: next()})
	return &m.Mirrors[len(m.Mirrors)-1]
}

// propose records a state that a coordinator has stored.
func (m *MirrorState) propose(x *MirrorEntry, p proposal) {
	x.ended = false
	m.proposed = append(slices.Clip(m.proposed[max(0, len(m.proposed)-maxProposed):]), p)
}

// countFailure applies a state that the current coordinator has stored to the failures and their retries.
func (m *MirrorState) countFailure(stored typed.StateStored, now, lastChange id.Duration) {
	m.Failure.fold(stored, now)
	m.Retry.fold(stored, now, lastChange)
}

// guardRecords records that the partition has failed to protect records that no LME covers.
func (m *MirrorState) guardRecords() { m.Failure.Guards = true }

// leaderTruncated starts the count of undisturbed retries again.
func (m *MirrorState) leaderTruncated() { m.Retry.undisturbed = 0 }

// takeEffect makes a stored state that of its entry, at the event index. left has the proposals that can still follow it.
func (m *MirrorState) takeEffect(x *MirrorEntry, stored typed.StateStored, left []proposal, index uint64) {
	if x.state != stored.State {
		m.moved = index
	}
	x.state, x.Run, m.proposed = stored.State, stored.Run, left
}

// setLostState names the fault that has rolled the stored state back, or is "" once a reset marker has made up for it.
func (m *MirrorState) setLostState(fault string) { m.lostState = fault }

// commit takes a state as committed.
func (m *MirrorState) commit(state record.State) {
	m.State = state
	switch state {
	case record.Preparing:
		m.committed = true
	case record.Stopped, record.Unknown:
		m.allowWrites()
	}
}

func (m *MirrorState) allowWrites() { m.committed = false }

// removeEntry applies the tombstone of a state. What is stored under that name later is another mirror's, so it gets a new number.
// The states that other mirrors have stored can still take effect.
func (m *MirrorState) removeEntry(x *MirrorEntry, number int) {
	*x = MirrorEntry{Mirror: x.Mirror, Number: number, Position: x.Position, ended: true, positionEnded: x.positionEnded}
	x.Position.Run = -1 // its own tombstone may never come, and the next entry numbers its runs afresh
	m.proposed = slices.DeleteFunc(slices.Clone(m.proposed), func(p proposal) bool { return p.stored.Mirror == x.Mirror })
	m.State, m.committed = record.Unknown, false
	for i := range m.Mirrors {
		if m.Mirrors[i].state != record.Unknown {
			m.State = m.Mirrors[i].state
		}
	}
}

// expectLME says whether a tombstone is the last record of an entry's LME. A commit of the LME then stands before that tombstone.
func (x *MirrorEntry) expectLME(expected bool) { x.positionEnded = !expected }

func (m *MirrorState) commitLME(x *MirrorEntry, lme MirrorPosition) {
	m.position, x.Position = lme, lme
}

func (m *MirrorState) removeLME(x *MirrorEntry) {
	x.Position = MirrorPosition{}
	if m.position.Mirror == x.Mirror {
		m.position = unknownPosition
	}
}

// mirrorRemoved keeps the failover offset, if the LME belongs to a mirror that has been deleted.
func (m *MirrorState) mirrorRemoved(mirror id.Mirror, failoverOffset int64) {
	if m.position.Known && m.position.Mirror == mirror {
		m.ForgottenEnd = max(m.ForgottenEnd, m.position.Offset, failoverOffset)
	}
}

func (m *MirrorState) recoveryCalled(op uint32, index uint64) {
	m.recovering = recovery{op: op, called: index}
}

func (m *MirrorState) recoverySucceeded(op uint32) {
	if m.recovering.op == op {
		m.recovered = m.recovering.called
	}
}

// WasRecovered reports whether a RecoverMirrorTopics request has succeeded that was sent after the last change of the state.
func (m *MirrorState) WasRecovered() bool { return m.recovered > m.moved }

// IsStarting reports whether the partition is on its way to MIRRORING: it aligns its log, or has yet to act on a recovery.
func (m *MirrorState) IsStarting() bool {
	aligns := func(x MirrorEntry) bool { return x.state == record.Preparing || x.state == record.EpochFencing }
	return m.State == record.Failed && m.WasRecovered() || slices.ContainsFunc(m.Mirrors, aligns)
}

// describe keeps the last DescribeMirrors response of each mirror.
func (m *MirrorState) describe(d Description) {
	m.Described = append(slices.DeleteFunc(slices.Clone(m.Described), func(x Description) bool { return x.Mirror == d.Mirror }), d)
}

// unshare completes a copy of m.
func (m *MirrorState) unshare() { m.Mirrors = slices.Clone(m.Mirrors) }

func (m *MirrorState) appendState(dst []byte) []byte {
	dst = Words(m.position.Append(dst), uint64(m.ForgottenEnd),
		uint64(m.State)<<8|flagBits(m.committed, m.lostState != "", m.WasRecovered(), m.recovering.called > m.moved),
		uint64(m.Retry.Reason)<<2|flagBits(m.Retry.UnderWay, m.Retry.longest > 0),
		uint64(len(m.Described))<<32|uint64(len(m.Mirrors))<<16|uint64(len(m.proposed)))
	for _, d := range m.Described {
		dst = Words(dst, uint64(d.Mirror)<<40|uint64(uint16(d.Attempts))<<24|uint64(d.Reason)<<16|uint64(d.State)<<8|uint64(d.Desired),
			uint64(d.Lag)<<1|id.Bit64(d.LagKnown), uint64(uint32(d.Epoch)), uint64(d.Offset))
	}
	for _, x := range m.Mirrors {
		dst = Words(dst, uint64(x.Mirror)<<16|flagBits(x.ended, x.positionEnded)<<8|uint64(x.state), uint64(x.Run))
		dst = x.Position.Append(dst)
	}
	for _, p := range m.proposed {
		dst = Words(dst, p.digest())
	}
	return m.Failure.appendState(dst)
}

// Append appends the position to a state fingerprint.
func (p MirrorPosition) Append(dst []byte) []byte {
	return Words(dst, uint64(uint32(p.Epoch))<<32|uint64(uint32(p.Run)), uint64(p.Offset), uint64(p.Mirror)<<1|id.Bit64(p.Known))
}
