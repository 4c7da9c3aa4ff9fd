package runner

import (
	"fmt"
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/sim"
)

// injectedFaults is the text of the warning about all injected faults together.
const injectedFaults = "injected faults"

// faultUse follows one execution of a fault step.
type faultUse struct {
	step      *format.Step
	triggered bool             // it is not waiting for a failpoint
	catching  bool             // it began to wait for messages
	hit       bool             // it took effect
	leftDown  bool             // it healed a cluster that was not isolated, and a node that crashed on its own stayed down
	ends      id.Duration      // when its effect is over; 0 if it is not timed
	arrives   id.Duration      // when the last message that it delayed or copied is due, which `live` does not wait for
	hosted    func() bool      // for a fault of one log: whether the broker has that log, which it may get later
	refusal   func() wire.Code // for a fault that is an election
}

// tracked returns a function that injects the fault, in this run or a fork, and records its effect for the review.
func (r *Execution) tracked(a *format.Fault) func(*sim.World) {
	f, use := a.Plan.Fault, &faultUse{step: r.doing}
	if r.review != nil {
		r.review.faults = append(r.review.faults, use)
	}
	return func(w *sim.World) {
		r := runOf(w)
		_, before, _ := w.Count()
		applied := r.fall(f, a.In > 0)
		if r.review == nil {
			return
		}
		if use.triggered = true; applied {
			_, after, _ := w.Count()
			use.applied(r, f, after > before)
		}
	}
}

func (u *faultUse) applied(r *Execution, f faults.Fault, reported bool) {
	if f.For > 0 {
		u.ends = r.World.Now() + f.For
	}
	switch {
	case f.Kind.OfMessages() || f.Kind == faults.Stale:
		u.catching = true
		r.World.WhenCaught(func(w *sim.World) {
			if w != r.World {
				return
			}
			if u.hit = true; f.Amount > 0 {
				u.arrives = w.Now() + id.Duration(f.Amount)
			}
		})
	case f.Kind == faults.MoveCoordinator:
		c, _, _ := r.adminFault(f)
		admin := r.admin[c]
		request := len(r.watch().calls.Of(admin)) - 1
		u.hit, u.refusal = true, func() wire.Code { return r.watch().calls.Of(admin)[request].Code }
	case f.Kind.Downs() || f.Kind == faults.Corrupt:
		u.hit = reported // the node may be down, or the offset missing
	case f.Kind == faults.Heal && r.wholeCluster(f):
		u.hit = true
		u.leftDown = slices.ContainsFunc(r.Scenario.Ends(f.Target.Node), func(n string) bool { return r.outages[r.Node[n]] != noOutage }) &&
			!hasStep(r, func(a *format.Fault) bool { return a.Plan.Fault.Kind == faults.Isolate })
	case f.Kind == faults.DiskError && f.TP != "":
		tp, _ := format.ParseTP(f.TP)
		_, p := r.partition(tp)
		broker := r.resolve(f)[0].Node
		u.hit = r.Ledger().Log(broker, p) != nil
		u.hosted = func() bool { return r.Ledger().Log(broker, p) != nil }
	case f.Kind == faults.Shutdown || f.Kind == faults.Pause:
		u.hit = r.World.Node(r.resolve(f)[0].Node) != nil
	default:
		u.hit = true
	}
}

func (r *Execution) reviewFaults() {
	const recovery = 30 * id.Second
	now := r.World.Now()
	healed := hasStep(r, func(*format.Live) bool { return true })
	injected := slices.DeleteFunc(slices.Clone(r.review.faults), func(u *faultUse) bool { return !r.injected(u.step) })
	if len(injected) > 0 && !slices.ContainsFunc(injected, func(u *faultUse) bool { return u.hit }) {
		r.review.warn(FaultUnused, 0, injectedFaults, "had no effect", "run more seeds")
	}
	for _, u := range r.review.faults {
		warn := func(kind WarningKind, problem, remedy string) {
			r.review.warn(kind, u.step.Line, u.step.String(), problem, remedy)
		}
		switch {
		case r.injected(u.step):
		case !u.triggered:
			warn(FaultUnused, "never fired", "arm it before the step that reaches the failpoint, and check nth= and on=")
		case u.leftDown:
			warn(FaultUnused, "does not restart nodes that crashed one by one", "heal each node, or use `fault crash CLUSTER`")
		case !u.hit && u.catching:
			warn(FaultUnused, "caught no message", "put it before the step that sends the message, and check the link, api= and nth=")
		case !u.hit && (u.hosted == nil || !u.hosted()):
			warn(FaultUnused, "had no effect: its target was missing, down or not spared", "wait for the target with `until`")
		case u.refusal != nil && u.refusal() != wire.OK:
			warn(FaultUnused, fmt.Sprint("was refused with ", u.refusal()), "give __mirror_state another in-sync replica")
		case u.arrives > 0 && u.arrives >= now:
			warn(FaultUnfinished, "delayed a message beyond the end of the run", fmt.Sprintf("add `wait %ds`", (u.arrives-now+recovery)/id.Second))
		case u.ends > 0 && u.ends >= now && !healed:
			warn(FaultUnfinished, "outlasted the run, so the recovery was not tested",
				fmt.Sprintf("end with `wait %ds` or `live`", (u.ends-now+recovery)/id.Second))
		}
	}
}
