package work

import (
	"mirrorsim/model/id"
	"mirrorsim/model/node"
)

// The terms of the burst, in inputs.
const (
	baseBurst        = 60_000
	burstPerUnit     = 500
	burstPerCopy     = 20
	oneLoopPerSecond = 2_500 // a request and its response take a millisecond
	perUnitAndStep   = 100
	perUnitAndSecond = 10 // an idle unit needs one or two
)

// stretchPerUnitAndSecond is the average rate, in inputs, that a run may keep up while it is not idle.
const stretchPerUnitAndSecond = 3

// Size is what the work of a run grows with.
type Size struct {
	Units  int64       // nodes and replicas, which poll even if nothing happens; more if they poll faster than by default
	Copies int64       // records that the steps have produced so far, times the nodes that may handle each
	Active id.Duration // how long the run may take to become idle
	Loop   id.Duration // how long the run has to last with one busy loop
}

func (s Size) burst() int64 {
	return baseBurst + burstPerUnit*s.Units + burstPerCopy*s.Copies + oneLoopPerSecond*int64(s.Loop/id.Second)
}

func (s Size) stretch() int64 {
	return s.burst() + stretchPerUnitAndSecond*s.Units*int64(s.Active/id.Second)
}

// Meter counts the work of one run.
type Meter struct {
	units, maxBurst, maxStretch int64

	burst    int64       // the inputs that time and steps have not paid for
	paidUpTo id.Duration // the time before this has paid
	stretch  int64       // the inputs since the last renewal, including those of forks
	last     *sample     // the inputs since a limit was exceeded
}

// Resize sets the size of the run.
func (m *Meter) Resize(s Size) { m.units, m.maxBurst, m.maxStretch = s.Units, s.burst(), s.stretch() }

// Renew begins a new stretch, and pays for the work of a step.
func (m *Meter) Renew() {
	m.stretch = 0
	m.burst = max(0, m.burst-perUnitAndStep*m.units)
}

// Charge counts an input of node to. It returns false once the run has reached the bound.
func (m *Meter) Charge(now id.Duration, to id.Node, in node.Input) bool {
	if now >= m.paidUpTo+id.Second {
		m.pay(now)
	}
	m.burst++
	m.stretch++
	if m.last == nil && m.burst <= m.maxBurst && m.stretch <= m.maxStretch {
		return true
	}
	m.last = m.last.with(to, in)
	return m.last.count < sampleSize
}

// ChargeFork counts the inputs of a fork that the run has tried and dropped.
func (m *Meter) ChargeFork(inputs int64) { m.stretch += inputs }

// pay deducts the work of the whole seconds that have passed.
func (m *Meter) pay(now id.Duration) {
	seconds := (now - m.paidUpTo) / id.Second
	m.burst = max(0, m.burst-min(int64(seconds), m.burst)*perUnitAndSecond*m.units)
	m.paidUpTo += seconds * id.Second
}
