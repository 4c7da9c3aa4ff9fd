package drive

import (
	"time"

	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
)

// Outage is how long a fault was held by the clock. It counts from the end of the step that starts the fault to the start of the step
// that heals it, so the brokers had it for at least as long.
type Outage struct {
	Fault string // the step
	Held  time.Duration
	// Last is the last action under the fault, or the fault itself, and Quiet the time from its end to the healing. Work that an action
	// starts has to outlast only that much.
	Last  string
	Quiet time.Duration
}

// outages measures the faults of a run.
type outages struct {
	began  map[[2]string]mark // by broker or link
	last   mark
	healed []Outage
}

// mark is the end of a step.
type mark struct {
	step string
	at   time.Time
}

// observe takes a step that has run from begun to ended.
func (o *outages) observe(a format.Act, begun, ended time.Time) {
	if _, wait := a.(*format.Wait); wait {
		return
	}
	now := mark{string(a.AppendText(nil)), ended}
	step, isFault := a.(*format.Fault)
	if !isFault {
		o.last = now
		return
	}
	t := step.Plan.Fault.Target
	target := [2]string{min(t.Node, t.Peer), max(t.Node, t.Peer)} // a link is cut both ways
	first, active := o.began[target]
	switch heal := step.Plan.Fault.Kind == faults.Heal; {
	case heal && active:
		o.healed = append(o.healed, Outage{first.step, begun.Sub(first.at), o.last.step, begun.Sub(o.last.at)})
		delete(o.began, target)
	case !heal && !active:
		if o.began == nil {
			o.began = map[[2]string]mark{}
		}
		o.began[target] = now
	}
	o.last = now
}

// longest returns the healed outage with the longest quiet time, or the zero value.
func (o *outages) longest() (longest Outage) {
	for _, x := range o.healed {
		if x.Quiet > longest.Quiet {
			longest = x
		}
	}
	return longest
}
