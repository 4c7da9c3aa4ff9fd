package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/strike"
)

// faultUse follows one execution of a fault step.
type faultUse struct {
	step *format.Step
	*strike.Use
}

// observeRestarts ends the part that any fault has in the outage of a node that starts again.
func (r *Review) observeRestarts(e *event.Event) {
	if e.Kind != event.Started {
		return
	}
	for _, u := range r.faults {
		u.KeepsDown = slices.DeleteFunc(u.KeepsDown, func(n id.Node) bool { return n == e.Node })
	}
}

// keepsDownAny reports whether one of the brokers is down, and would be without the injected faults.
func (r *Review) keepsDownAny(brokers id.Set) bool {
	return slices.ContainsFunc(r.faults, func(u *faultUse) bool {
		isDown := func(n id.Node) bool { return n < id.MaxBrokers && brokers.Has(n) && r.Ledger().Nodes[n].Down }
		return slices.ContainsFunc(u.KeepsDown, isDown) && !r.Injected(u.step)
	})
}

// checkFaults warns of a fault that had no effect, or whose effect outlasted the run.
func (r *Review) checkFaults() {
	const recovery = 30 * id.Second
	now := r.World().Now()
	healed := layout.HasStep(r, func(*format.Live) bool { return true })
	injected := slices.DeleteFunc(slices.Clone(r.faults), func(u *faultUse) bool { return !r.Injected(u.step) })
	if len(injected) > 0 && !slices.ContainsFunc(injected, func(u *faultUse) bool { return u.Hit }) {
		r.ineffective(FaultUnused, 0, InjectedFaults, "had no effect", "run more seeds")
	}
	for _, u := range r.faults {
		warn := func(kind Kind, problem, remedy string) {
			r.ineffective(kind, u.step.Line, u.step.String(), problem, remedy)
		}
		switch {
		case r.Injected(u.step):
		case !u.Triggered && u.step.Do.(*format.Fault).Plan.When.Point == point.None:
			warn(FaultUnused, "never fired", "end with a `wait` that lasts until it is due")
		case !u.Triggered:
			warn(FaultUnused, "never fired", "arm it before the step that reaches the failpoint, and check nth= and on=")
		case u.LeftDown:
			warn(FaultUnused, "does not restart nodes that crashed one by one", "heal each node, or use `fault crash CLUSTER`")
		case u.Reconnected:
			warn(FaultUnfinished, "restarts the node, and also ends its part in a network partition",
				"give the crash a `for` instead, or heal the links in a step before it")
		case u.Reversed:
			warn(FaultUnused, "had no effect: only the opposite direction is cut or delayed", "swap the two ends")
		case !u.Hit && u.Catching:
			warn(FaultUnused, "caught no message", "put it before the step that sends the message, and check the link, api= and nth=")
		case !u.Hit && (u.Hosted == nil || !u.Hosted()):
			warn(FaultUnused, "had no effect: its target was missing, down or not spared", "wait for the target with `until`")
		case u.Refusal != nil && u.Refusal() != wire.OK:
			warn(FaultUnused, fmt.Sprint("was refused with ", u.Refusal()), "give __mirror_state another in-sync replica")
		case u.Arrives > 0 && u.Arrives >= now:
			warn(FaultUnfinished, "delayed a message beyond the end of the run", fmt.Sprintf("add `wait %ds`", (u.Arrives-now+recovery)/id.Second))
		case u.Silenced != nil && *u.Silenced == now:
			warn(FaultUnfinished, "began when the run ended, so no node has noticed it", "add `wait 1m`")
		case u.Ends > 0 && u.Ends >= now && !healed:
			warn(FaultUnfinished, "outlasted the run, so the recovery was not tested",
				fmt.Sprintf("end with `wait %ds` or `live`", (u.Ends-now+recovery)/id.Second))
		}
	}
}
