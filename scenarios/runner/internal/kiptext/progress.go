package kiptext

import (
	"mirrorsim/model/kip1279"
	"mirrorsim/model/leader"
)

// A leader may add requests and sleeps of its own, up to these limits. All are well below what violates a property.
const (
	maxReplies     = 50
	maxSleepMillis = 30_000 // in all, before it gets further
	maxPauseMillis = 1000   // of a sleep for which it puts off a transition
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
func (m *Monitor) checkWait(c leader.Command) *departure {
	p := &m.progress
	if p.mustBackOff && (c.BackOff || c.Millis > 0) {
		*p = progress{}
	}
	switch {
	case c.Kind == leader.Sleep:
		return m.checkSleep(c.Millis)
	case c.Until.AllTruncated && !m.work.preparing.everUnclean:
		return departs("waits for all replicas in %s, without support for unclean elections or outside PREPARING", m.state())
	case c.Kind == leader.FindSource && c.Epoch > m.awaitableSourceEpoch():
		return departs("waits for a source leader in epoch %d or later", c.Epoch).under("source-epoch")
	}
	return nil
}

// awaitableSourceEpoch returns the highest epoch that the leader may demand of the source's leader.
func (m *Monitor) awaitableSourceEpoch() int32 {
	if !m.rules.Fixes.StoresSourceEpoch {
		return 0
	}
	return max(m.record.SourceEpoch, m.told.sourceEpoch)
}

func (m *Monitor) checkSleep(millis int64) *departure {
	m.lastSleep = millis
	if m.state() == kip1279.Failed {
		return m.checkBackOff(millis)
	}
	if m.progress.sleepMillis += millis; m.progress.sleepMillis > maxSleepMillis {
		return departs("sleeps for %d ms in %s", m.progress.sleepMillis, m.state())
	}
	return nil
}

// checkProgress refuses a step after which something is due, and neither an outstanding request nor a short sleep leads there.
func (m *Monitor) checkProgress(access leader.Access) *departure {
	if m.progress.replies > maxReplies {
		return departs("has had %d replies in %s without getting further or backing off", m.progress.replies, m.state())
	}
	d := m.overdue(access)
	pauses := m.waitsFor(leader.Sleep) && m.lastSleep <= maxPauseMillis || m.waitsFor(leader.Append, leader.Truncate)
	switch {
	case d == nil:
		m.late = 0
	case pauses && m.late < maxReplies:
		m.late++
		return nil
	}
	return d
}

func (m *Monitor) overdue(access leader.Access) *departure {
	state := m.state()
	switch requested := m.requested(false); {
	case m.waitsForState():
		return nil
	case !m.known:
		return departs("does not read the stored state").from("Add 5")
	case requested != state:
		d := departs("stays in %s instead of going to %s, while the desired state is %s", state, requested, m.view.Desired)
		if state != kip1279.Failed {
			d.from(entering[requested])
		}
		return d
	case m.view.Tiered && (state == kip1279.Preparing || state == kip1279.Mirroring):
		return departs("stays in %s, although the topic uses tiered storage", state)
	case m.failures.cause == leader.SourceDiverged && state == kip1279.Mirroring:
		return departs("stays in MIRRORING after a divergence").under("divergence")
	case !access.Produce && kip1279.Writable(m.view.Desired, state):
		return departs("refuses writes in STOPPED").from("Remove 5, Stop 6")
	case !m.busy():
		return departs("has no request outstanding that continues the work of %s", state).from(working[state])
	}
	return nil
}

// entering and working cite the steps of the KIP that lead to a state, and that are its work.
var (
	entering = map[kip1279.State]string{
		kip1279.Preparing: "Add 6",
		kip1279.Mirroring: "Resume 4",
		kip1279.Pausing:   "Pause 3",
		kip1279.Stopping:  "Remove 3, Stop 4",
	}
	working = map[kip1279.State]string{
		kip1279.Preparing: "Add 7",
		kip1279.Mirroring: "Add 8",
		kip1279.Pausing:   "Pause 5",
		kip1279.Stopping:  "Remove 4, Stop 5",
	}
)

// busy reports whether the state has no work, or a reply will come that can continue it. A stop must not depend on the source.
func (m *Monitor) busy() bool {
	switch m.state() {
	case kip1279.Preparing, kip1279.Mirroring, kip1279.EpochFencing, kip1279.ULERecovery:
		return len(m.outstanding) > 0
	case kip1279.Pausing, kip1279.Stopping:
		return m.waitsFor(leader.WriteLME, leader.Bump, leader.Truncate, leader.AppendMarkers, leader.LowerOffsets, leader.Await, leader.Sleep)
	case kip1279.Failed:
		return m.waitsFor(leader.Sleep, leader.FindSource, leader.LookUp) || !m.retries(m.record) || m.requested(true) == kip1279.Failed
	default:
		return true
	}
}
