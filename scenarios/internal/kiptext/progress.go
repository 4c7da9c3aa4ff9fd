package kiptext

import (
	"errors"
	"fmt"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// A leader may add requests and sleeps of its own, up to these limits. Both are well below what violates a property.
const (
	maxReplies     = 50
	maxSleepMillis = 30_000
)

// progress is what the leader has spent since it last got further, or backed off from something that it cannot help.
type progress struct {
	replies     int
	sleepMillis int64
	mustBackOff bool // a reply has said that the request cannot succeed yet
}

func (p *progress) replied(in leader.Input) {
	p.replies++
	switch {
	case in.Error == leader.TimedOut, in.Failure == leader.SourceUnreachable: // the host has waited already
		*p = progress{}
	case in.Error != "", in.Failure != "", in.Rejected:
		p.mustBackOff = true
	}
}

// checkWait refuses a wait that can last longer than any of the text's. A wait for the ISR cannot: the ISR heals once the faults end.
func (m *Monitor) checkWait(c leader.Command) error {
	p := &m.progress
	if p.mustBackOff && (c.BackOff || c.Millis > 0) {
		*p = progress{}
	}
	switch {
	case c.Kind == leader.Sleep && m.state() == kip1279.Failed:
		return m.checkBackOff(c.Millis)
	case c.Kind == leader.Sleep:
		if p.sleepMillis += c.Millis; p.sleepMillis > maxSleepMillis {
			return fmt.Errorf("sleeps for %d ms in %s", p.sleepMillis, m.state())
		}
	case c.Until.AllTruncated && !m.work.preparing.everUnclean:
		return errors.New("waits for all replicas, which the text does only in PREPARING and if the topic supports unclean elections (Add 7)")
	case c.Kind == leader.FindSource && c.Epoch > 0:
		return fmt.Errorf("waits for a source leader in epoch %d or later, where the text takes any (Add 8)", c.Epoch)
	}
	return nil
}

// checkProgress returns an error if the text has work to do, and no outstanding request leads there.
func (m *Monitor) checkProgress() error {
	state := m.state()
	switch {
	case m.progress.replies > maxReplies:
		return fmt.Errorf("has had %d replies in %s without getting further or backing off", m.progress.replies, state)
	case m.waitsForState():
		return nil
	case !m.known:
		return errors.New("does not read the stored state (Add 5)")
	case m.requested() != state:
		return fmt.Errorf("stays in %s while the desired state is %s; the text goes to %s at once", state, m.view.Desired, m.requested())
	case m.view.Tiered && (state == kip1279.Preparing || state == kip1279.Mirroring):
		return fmt.Errorf("stays in %s, although the topic uses tiered storage", state)
	case !m.busy():
		return fmt.Errorf("has no request outstanding that continues the work of %s", state)
	}
	return nil
}

// busy reports whether the state has no work, or a reply will come that can continue it. A stop must not depend on the source.
func (m *Monitor) busy() bool {
	switch m.state() {
	case kip1279.Preparing, kip1279.Mirroring:
		return len(m.outstanding) > 0
	case kip1279.Pausing, kip1279.Stopping:
		return m.waitsFor(leader.WriteLME, leader.Bump, leader.Truncate, leader.AppendMarkers, leader.LowerOffsets, leader.Await, leader.Sleep)
	case kip1279.Failed:
		return m.waitsFor(leader.Sleep) || m.work.backedOff || !m.retries(m.record)
	default:
		return true
	}
}
