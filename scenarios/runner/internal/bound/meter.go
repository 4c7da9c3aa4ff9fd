package bound

import (
	"fmt"

	"mirrorsim/model/id"
)

// Class says which work of a run counts towards the bound.
type Class uint8

// The classes.
const (
	Written   Class = iota // by a person: only busy loops count
	Generated              // all work counts, including that of the forks that the run tries
	Explored               // all work counts, towards a lower limit
)

const (
	maxInputs         = 2_000_000
	maxExploredInputs = 500_000 // an exploration keeps a fingerprint of every state on its path
)

// busyWeight is how many times an input of a busy loop counts in a search. The run has failed already, and such an input can cost ten
// times as much as a poll.
const busyWeight = 10

// A wait is long once this much of it has been simulated instead of skipped. A run needs far less to become idle, unless something repeats.
const longWait = 60 * id.Minute

// The work from which a wait is slow. A million inputs take about a second.
const (
	slowLongWait  = 2_000_000
	slowOtherWait = 5_000_000 // it is about to end or to become idle
)

// Reason says why a run has to end.
type Reason uint8

// The reasons.
const (
	None       Reason = iota // the run may go on
	BusyLoop                 // a loop that violates no-hot-loop goes on
	Standstill               // the nodes keep working while no time passes
	TooLong                  // a generated or explored run has used up its work
)

// Meter counts the work of one run. It is a value, so a fork goes on with a copy.
type Meter struct {
	class   Class
	inputs  int64
	counted int64 // the inputs that count towards the bound

	busySeconds uint64      // the violations of no-hot-loop so far
	busyUntil   id.Duration // the inputs before this time belong to a busy loop

	now      id.Duration
	standing int64 // the inputs at the time now

	waitInputs int64       // inputs when the current wait began
	waitFrom   id.Duration // when it began, plus the time that was skipped since
}

// NewMeter returns the meter of a run that has not begun.
func NewMeter(c Class) Meter { return Meter{class: c} }

func (m *Meter) limit() int64 {
	if m.class == Explored {
		return maxExploredInputs
	}
	return maxInputs
}

// DescribeLimit says why a run that is [TooLong] has a limit.
func (m *Meter) DescribeLimit() string {
	if m.class == Explored {
		return fmt.Sprintf("An exploration follows a path for at most %d messages and timers", m.limit())
	}
	return fmt.Sprintf("A generated scenario may take %d messages and timers; under another name it runs to its end", m.limit())
}

// Charge counts the inputs since the last call. busySeconds is the number of violations of no-hot-loop so far, of which a loop has one in
// each second.
func (m *Meter) Charge(inputs int64, now id.Duration, busySeconds uint64) Reason {
	if busySeconds > m.busySeconds {
		m.busySeconds, m.busyUntil = busySeconds, now+2*id.Second // its next violation comes before the end of the next second
	}
	busy := now < m.busyUntil
	m.counted += inputs * m.weight(busy)
	if now > m.now {
		m.now, m.standing = now, 0
	}
	m.inputs += inputs
	m.standing += inputs
	switch {
	case max(m.counted, m.standing) <= m.limit():
		return None
	case busy:
		return BusyLoop
	case m.standing > m.limit()/2:
		return Standstill
	}
	return TooLong
}

// weight returns how many times an input counts towards the bound.
func (m *Meter) weight(busy bool) int64 {
	switch {
	case m.class == Written && busy:
		return 1
	case m.class == Written:
		return 0
	case busy:
		return busyWeight
	}
	return 1
}

// ChargeFork counts the work of a fork that began with a copy of m, and that the run has dropped.
func (m *Meter) ChargeFork(fork *Meter) {
	if m.class != Written {
		m.counted = fork.counted
	}
}

// MayFork reports whether the run can afford to try a fork. A long wait repeats itself, so further forks would show nothing new, and half
// of the work is kept for the run itself.
func (m *Meter) MayFork(now id.Duration) bool { return !m.Long(now) && m.counted <= m.limit()/2 }

// BeginWait records that the scenario changes the world: a step begins, or a fault ends.
func (m *Meter) BeginWait(now id.Duration) { m.waitInputs, m.waitFrom = m.inputs, now }

// Skip records that idle time was skipped.
func (m *Meter) Skip(skipped id.Duration) { m.waitFrom += skipped }

// Long reports whether the current wait has been simulated for far longer than a run needs to become idle.
func (m *Meter) Long(now id.Duration) bool { return now > m.waitFrom+longWait }

// Slow reports whether the current wait has taken so much work that a person should be told why.
func (m *Meter) Slow(now id.Duration) bool {
	work := m.inputs - m.waitInputs
	return work > slowOtherWait || work > slowLongWait && m.Long(now)
}
