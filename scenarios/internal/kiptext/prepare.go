package kiptext

import (
	"errors"
	"fmt"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// preparing is the progress through Add 7.
type preparing struct {
	phase preparingPhase
	lme   kip1279.LME // from lookedUp on
	// The topic's unclean election config can change meanwhile. The leader may go by any value that it has had since the lookup.
	alwaysUnclean, everUnclean bool
}

type preparingPhase uint8

const (
	entered   preparingPhase = iota
	lookingUp                // a lookup has been sent in this state
	lookedUp
	truncated // or there is nothing to truncate
	followed  // a view has since shown that the followers have truncated too
)

func (m *Monitor) preparingInput(in leader.Input) {
	p := &m.work.preparing
	if p.phase == lookingUp && in.Kind == leader.LookUp && in.Failure == "" {
		*p = preparing{phase: lookedUp, lme: kip1279.NoLME(), alwaysUnclean: true}
		if in.LME != nil {
			p.lme = *in.LME
		}
		if !m.changesLog(m.rules.Truncate(m.view.Log, p.lme)) {
			p.phase = truncated
		}
	}
	p.alwaysUnclean = p.alwaysUnclean && m.view.Unclean
	p.everUnclean = p.everUnclean || m.view.Unclean
	if p.phase == truncated && m.view.Replication.Meets(leader.Replication{ISRTruncated: true, AllTruncated: p.alwaysUnclean}) {
		p.phase = followed
	}
}

func (m *Monitor) preparingCommand(c leader.Command) error {
	p := &m.work.preparing
	switch {
	case c.Kind == leader.LookUp:
		p.phase = lookingUp
		return nil
	case c.Kind != leader.Truncate, !m.changesLog(c.Offset):
		return m.outOfPlace(c)
	case p.phase < lookedUp:
		return errors.New("truncates before the source has returned the LME (Add 7)")
	}
	if want := m.rules.Truncate(m.view.Log, p.lme); min(c.Offset, m.view.Log.End) != want {
		return fmt.Errorf("truncates to offset %d, but LME %d gives offset %d (Add 7)", c.Offset, p.lme.Epoch, want)
	}
	p.phase = truncated
	return nil
}

// checkPrepared judges the transition to MIRRORING.
func (m *Monitor) checkPrepared() error {
	switch p := m.work.preparing; {
	case p.phase < lookedUp:
		return errors.New("stores MIRRORING before the source has returned the LME (Add 7)")
	case p.phase < truncated:
		return fmt.Errorf("stores MIRRORING without truncating to offset %d (Add 7)", m.rules.Truncate(m.view.Log, p.lme))
	case p.phase < followed && p.alwaysUnclean:
		return errors.New("stores MIRRORING before all replicas have truncated, although the topic supports unclean elections (Add 7)")
	case p.phase < followed:
		return errors.New("stores MIRRORING before the ISR has truncated (Add 7, Add 8)")
	}
	return nil
}
