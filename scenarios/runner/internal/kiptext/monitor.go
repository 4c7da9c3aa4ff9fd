package kiptext

import (
	"slices"

	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
)

// Monitor follows one machine through its term of leadership. It never changes anything that its fields point to, so a copy is a clone.
// What it remembers does not depend on the rules, wherever that is possible, so that one step can be judged under other rules.
type Monitor struct {
	revision string
	options  *protocol.Config
	rules    *kip1279.Revision
	config   leader.Config
	view     leader.View

	outstanding []leader.Kind // the requests that have no reply yet
	record      leader.Record // as last read or stored
	known       bool          // record has been read, and no write has been rejected since
	writing     kip1279.State // of the last WriteState

	work      work
	told      told
	lowering  lowering
	failures  failures
	progress  progress
	lastSleep int64 // in milliseconds
	late      int   // consecutive inputs after which the leader has put off something that was due

	usedFreedom bool
}

// work is how far the leader is in its state. Storing or reading the same state again does not reset it.
type work struct {
	preparing preparing
	fetcher   fetcher
	stopping  stopping
	backOff   backOff
}

// NewMonitor returns a monitor for a machine that has had no input yet. revision is add-remove or start-stop, and options are that
// revision's with those that the leader has declared.
func NewMonitor(revision string, options *protocol.Config) Monitor {
	return Monitor{revision: revision, options: options, rules: new(options.Reference())}
}

// Observe takes one step of the machine. The error continues the sentence "the leader ...", and says which rule the step breaks.
// The monitor must not be used after an error.
func (m *Monitor) Observe(in leader.Input, out leader.Output) error {
	before := *m
	if d := m.observe(in, out); d != nil {
		return before.explain(d, in, out)
	}
	return nil
}

// UsedFreedom reports whether the leader has taken another way than the kip leader through a failure or a bump for a fetched batch.
// The rules allow that, but a test case may wait for the kip leader's states.
func (m *Monitor) UsedFreedom() bool { return m.usedFreedom }

func (m *Monitor) observe(in leader.Input, out leader.Output) *departure {
	m.input(in)
	for _, c := range out.Commands {
		if d := m.command(c); d != nil {
			return d
		}
	}
	m.noteFailureHandling(in, out)
	if d := m.checkAccess(out.Access); d != nil {
		return d
	}
	return m.checkProgress(out.Access)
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
	m.told.note(in)
	m.lowering.note(in)
	switch {
	case in.Rejected && in.Kind != leader.Append:
		m.known = false
	case in.Record != nil:
		m.adopt(in.Kind, *in.Record)
	}
	m.fetcherInput(in)
	switch m.state() {
	case kip1279.Preparing, kip1279.ULERecovery:
		m.preparingInput(in)
	case kip1279.Stopping:
		m.stoppingInput(in)
	case kip1279.Failed:
		m.work.backOff.note(in)
	default:
	}
}

func (m *Monitor) command(c leader.Command) *departure {
	if d := m.checkCommand(c); d != nil {
		return d
	}
	m.lowering.sent(c, m.view.Log)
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

func (m *Monitor) checkCommand(c leader.Command) *departure {
	if d := m.checkWait(c); d != nil {
		return d
	}
	if m.waitsFor(leader.WriteState) && (c.Of == leader.WriteState || c.Kind == leader.WriteState) {
		return departs("abandons its write of %s, which may still take effect", m.writing)
	}
	if c.Record != nil && c.Record.LeaderEpoch != m.view.LeaderEpoch {
		return departs("sends %s with leader epoch %d, but leads in epoch %d", c.Kind, c.Record.LeaderEpoch, m.view.LeaderEpoch)
	}
	switch c.Kind {
	case leader.ReadState, leader.LookUpOwn, leader.Await, leader.Sleep, leader.Cancel: // these change nothing
		return nil
	case leader.Refill:
		m.work.fetcher.refill = refill{offset: c.Offset}
		return nil
	case leader.LowerOffsets:
		return m.checkLowering(c)
	case leader.WriteState:
		return m.writeState(c.Record)
	case leader.StopTopic:
		if m.failures.cause != leader.SourceDeleted {
			return departs("sends stop-topic, but the source has not deleted the topic")
		}
		return nil
	}
	switch m.state() {
	case kip1279.Preparing:
		return m.preparingCommand(c)
	case kip1279.Stopping:
		return m.stoppingCommand(c)
	default:
		return m.otherCommand(c)
	}
}

// otherCommand judges a command that is the fetcher's, or no part of the current state's work.
func (m *Monitor) otherCommand(c leader.Command) *departure {
	switch {
	case c.Kind == leader.LookUp, c.Kind == leader.FindSource:
		m.usedFreedom = m.usedFreedom || m.state() == kip1279.Failed
		return nil
	case c.Kind == leader.Bump && m.state() != kip1279.Stopping && m.state() != kip1279.Stopped && m.known:
		return m.checkFencingBump(c)
	case m.fetches() && c.Kind != leader.AppendMarkers && c.Kind != leader.WriteLME:
		return m.fetcherCommand(c)
	case c.Kind == leader.Truncate && !m.changesLog(c.Offset):
		return nil
	case !m.known:
		return departs("sends %s without knowing the stored state", c.Kind).from("Add 5")
	case c.Kind == leader.Fetch || c.Kind == leader.Append:
		return departs("sends %s in %s, where it has no fetcher", c.Kind, m.state()).from(withoutFetcher[m.state()])
	}
	return departs("sends %s in %s, which has no such step", c.Kind, m.state())
}

// withoutFetcher cites the steps that rule out a fetcher in a state.
var withoutFetcher = map[kip1279.State]string{
	kip1279.Paused:   "Pause 4",
	kip1279.Stopping: "Remove 4.1, Stop 5.1",
	kip1279.Stopped:  "Remove 4.1, Stop 5.1",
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
