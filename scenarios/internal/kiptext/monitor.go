package kiptext

import (
	"errors"
	"fmt"
	"slices"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// Monitor follows one machine through its term of leadership. It never changes anything that its fields point to, so a copy is a clone.
type Monitor struct {
	rules  *kip1279.Revision
	config leader.Config
	view   leader.View

	outstanding []leader.Kind // the requests that have no reply yet
	record      leader.Record // as last read or stored
	known       bool          // record has been read, and no write has been rejected since
	writing     kip1279.State // of the last WriteState

	work     work
	failures failures
	progress progress
}

// work is how far the leader is in its state. Storing or reading the same state again does not reset it.
type work struct {
	preparing preparing
	mirroring mirroring
	stopping  stopping
	backedOff bool // FAILED: a sleep has ended
}

// NewMonitor returns a monitor for a machine that has had no input yet. rules are those of add-remove or start-stop.
func NewMonitor(rules kip1279.Revision) Monitor { return Monitor{rules: &rules} }

// Observe takes one step of the machine. The error continues the sentence "the leader ...", and says what the text has instead.
// The monitor must not be used after an error.
func (m *Monitor) Observe(in leader.Input, out leader.Output) error {
	m.input(in)
	for _, c := range out.Commands {
		if err := m.command(c); err != nil {
			return err
		}
	}
	if err := m.checkAccess(out.Access); err != nil {
		return err
	}
	return m.checkProgress()
}

func (m *Monitor) input(in leader.Input) {
	m.view = in.View
	if in.Kind == leader.Elected {
		m.config = *in.Config
	}
	if m.waitsFor(in.Kind) {
		m.forget(in.Kind)
		m.progress.replied(in)
	}
	m.failures.note(in)
	switch {
	case in.Rejected && in.Kind != leader.Append:
		m.known = false
	case in.Record != nil:
		m.adopt(in.Kind, *in.Record)
	}
	switch m.state() {
	case kip1279.Preparing:
		m.preparingInput(in)
	case kip1279.Mirroring:
		m.mirroringInput(in)
	case kip1279.Stopping:
		m.stoppingInput(in)
	case kip1279.Failed:
		m.work.backedOff = m.work.backedOff || in.Kind == leader.Sleep
	default:
	}
}

func (m *Monitor) command(c leader.Command) error {
	if err := m.checkCommand(c); err != nil {
		return err
	}
	switch c.Kind {
	case leader.Cancel:
		m.forget(c.Of)
	case leader.Restart, leader.MoveStart, leader.StopTopic: // these have no reply
	default:
		m.forget(c.Kind)
		m.outstanding = append(m.outstanding, c.Kind)
	}
	return nil
}

func (m *Monitor) checkCommand(c leader.Command) error {
	if err := m.checkWait(c); err != nil {
		return err
	}
	if m.waitsFor(leader.WriteState) && (c.Of == leader.WriteState || c.Kind == leader.WriteState) {
		return fmt.Errorf("abandons its write of %s, which may still take effect", m.writing)
	}
	if c.Record != nil && c.Record.LeaderEpoch != m.view.LeaderEpoch {
		return fmt.Errorf("sends %s with leader epoch %d, but leads in epoch %d", c.Kind, c.Record.LeaderEpoch, m.view.LeaderEpoch)
	}
	switch c.Kind {
	case leader.ReadState, leader.LookUpOwn, leader.Refill, leader.LowerOffsets, leader.Await, leader.Sleep, leader.Cancel:
		return nil // under these revisions they change nothing
	case leader.WriteState:
		return m.writeState(c.Record)
	case leader.StopTopic:
		if m.failures.cause != leader.SourceDeleted {
			return errors.New("sends stop-topic, but the source has not deleted the topic")
		}
		return nil
	}
	switch m.state() {
	case kip1279.Preparing:
		return m.preparingCommand(c)
	case kip1279.Mirroring:
		return m.mirroringCommand(c)
	case kip1279.Stopping:
		return m.stoppingCommand(c)
	default:
		return m.outOfPlace(c)
	}
}

// outOfPlace judges a command that is no part of the current state's work.
func (m *Monitor) outOfPlace(c leader.Command) error {
	switch {
	case c.Kind == leader.LookUp, c.Kind == leader.FindSource, c.Kind == leader.Truncate && !m.changesLog(c.Offset):
		return nil
	case !m.known:
		return fmt.Errorf("sends %s without knowing the stored state (Add 5)", c.Kind)
	case c.Kind == leader.Fetch || c.Kind == leader.Append:
		return fmt.Errorf("sends %s in %s, where the text has no fetcher (Add 8, Pause 4, Remove 4.1, Stop 5.1)", c.Kind, m.state())
	}
	return fmt.Errorf("sends %s in %s, where the text has no such step", c.Kind, m.state())
}

// changesLog reports whether a truncation to offset removes a batch or an entry of the epoch cache.
func (m *Monitor) changesLog(offset int64) bool {
	log := m.view.Log
	return offset < log.End || len(log.Epochs) > 0 && log.Epochs[len(log.Epochs)-1].Start >= log.End
}

// state returns the state that the leader is entitled to act on.
func (m *Monitor) state() kip1279.State {
	if !m.known {
		return kip1279.Unknown
	}
	return m.record.State
}

func (m *Monitor) waitsFor(kinds ...leader.Kind) bool {
	return slices.ContainsFunc(m.outstanding, func(k leader.Kind) bool { return slices.Contains(kinds, k) })
}

func (m *Monitor) waitsForState() bool { return m.waitsFor(leader.ReadState, leader.WriteState) }

// forget replaces the list, which clones share.
func (m *Monitor) forget(kind leader.Kind) {
	m.outstanding = slices.DeleteFunc(slices.Clone(m.outstanding), func(k leader.Kind) bool { return k == kind })
}
