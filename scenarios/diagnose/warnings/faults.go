package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/scenarios/internal/strike"
)

// faultSteps finds the faults that have no effect, or another one than on Kafka.
type faultSteps struct {
	run  *run
	warn *list

	uses []*faultUse
}

// faultUse follows one execution of a fault step.
type faultUse struct {
	step *format.Step
	*strike.Use
}

// observe ends the faults that an event shows to be over, and the part that any fault has in the outage of a node that starts again.
func (fs *faultSteps) observe(e *event.Event) {
	if e.Kind.Group() == event.WorldEvents {
		for _, u := range fs.uses {
			if e.Kind == event.Started {
				u.KeepsDown = slices.DeleteFunc(u.KeepsDown, func(n id.Node) bool { return n == e.Node })
			}
		}
	}
}

// keepsDownAny reports whether one of the brokers is down, and would be without the injected faults.
func (fs *faultSteps) keepsDownAny(brokers id.Set) bool {
	return slices.ContainsFunc(fs.uses, func(u *faultUse) bool {
		isDown := func(n id.Node) bool { return n < id.MaxBrokers && brokers.Has(n) && fs.run.Ledger().Nodes[n].Down }
		return slices.ContainsFunc(u.KeepsDown, isDown) && !fs.run.Injected(u.step)
	})
}

// checkFaults warns of a fault that had no effect, or whose effect outlasted the run.
func (fs *faultSteps) checkFaults() {
	const recovery = 30 * id.Second
	now := fs.run.World().Now()
	healed := layout.HasStep(fs.run, func(*format.Live) bool { return true })
	injected := slices.DeleteFunc(slices.Clone(fs.uses), func(u *faultUse) bool { return !fs.run.Injected(u.step) })
	if len(injected) > 0 && !slices.ContainsFunc(injected, func(u *faultUse) bool { return u.Hit }) {
		fs.warn.ineffective(FaultUnused, 0, InjectedFaults, plain("had no effect", "run more seeds"))
	}
	for _, u := range fs.uses {
		warn := func(kind Kind, d diagnosis) { fs.warn.ineffective(kind, u.step.Line, u.step.String(), d) }
		switch {
		case fs.run.Injected(u.step):
		case !u.Triggered && u.step.Do.(*format.Fault).Plan.When.Point == point.None:
			warn(FaultUnused, plain("never fired", "end with a `wait` that lasts until it is due"))
		case !u.Triggered:
			warn(FaultUnused, plain("never fired", "arm it before the step that reaches the failpoint, and check nth= and on="))
		case u.LeftDown:
			warn(FaultUnused, plain("does not restart nodes that crashed one by one", "heal each node, or use `fault crash CLUSTER`"))
		case u.Reconnected:
			warn(FaultUnfinished, plain("restarts the node, and also ends its part in a network partition",
				"give the crash a `for` instead, or heal the links in a step before it"))
		case u.Reversed:
			warn(FaultUnused, detailed("had no effect", "only the opposite direction is cut or delayed", "swap the two ends"))
		case !u.Hit && u.Catching:
			warn(FaultUnused, plain("caught no message", "put it before the step that sends the message, and check the link, api= and nth="))
		case !u.Hit && (u.Hosted == nil || !u.Hosted()):
			warn(FaultUnused, detailed("had no effect", "its target was missing, down or not spared", "wait for the target with `until`"))
		case u.Refusal != nil && u.Refusal() != wire.OK:
			warn(FaultUnused, plain(fmt.Sprint("was refused with ", u.Refusal()), "give __mirror_state another in-sync replica"))
		case u.Arrives > 0 && u.Arrives >= now:
			warn(FaultUnfinished, plain("delayed a message beyond the end of the run",
				fmt.Sprintf("add `wait %ds`", (u.Arrives-now+recovery)/id.Second)))
		case u.Silenced != nil && *u.Silenced == now:
			warn(FaultUnfinished, plain("began when the run ended, so no node has noticed it", "add `wait 1m`"))
		case u.Ends > 0 && u.Ends >= now && !healed:
			warn(FaultUnfinished, plain("outlasted the run, so the recovery was not tested",
				fmt.Sprintf("end with `wait %ds` or `live`", (u.Ends-now+recovery)/id.Second)))
		}
	}
}

// observeQuorum warns of the latest fault that removes one of two controllers while the other changes the metadata.
func (fs *faultSteps) observeQuorum(e *event.Event) {
	if e.Kind != event.PartitionChanged && e.Kind != event.BrokerChanged && e.Kind != event.IntentChanged {
		return
	}
	layout := fs.run.Layout()
	cluster := &layout.Scenario.Clusters[layout.Cluster[e.Node]]
	if cluster.Controllers != 2 {
		return
	}
	for _, u := range slices.Backward(fs.uses) {
		if fs.removesVoter(u, cluster) && !fs.run.Injected(u.step) {
			fs.warn.unmodelled(format.TwoControllers, u.step.Line, u.step.String(), diagnosis{
				symptom: "leaves one of the two controllers of " + cluster.Name + ", which goes on here, whereas Kafka would have no quorum",
				remedy:  "give the cluster `controllers=3`",
			})
			return
		}
	}
}

// removesVoter reports whether u keeps one of the cluster's two controllers down, paused or cut off from the other.
func (fs *faultSteps) removesVoter(u *faultUse, cluster *format.Cluster) bool {
	first, second := fs.run.Layout().Node[cluster.Controller(0)], fs.run.Layout().Node[cluster.Controller(1)]
	return slices.Contains(u.KeepsDown, first) || slices.Contains(u.KeepsDown, second) || u.Separates(first, second)
}

// inForce returns the steps whose faults are in force now and match.
func (fs *faultSteps) inForce(match func(*strike.Use) bool) (steps []*format.Step) {
	for _, u := range fs.uses {
		if u.InForce(fs.run) && match(u.Use) && !slices.Contains(steps, u.step) {
			steps = append(steps, u.step)
		}
	}
	return steps
}

func anyFault(*strike.Use) bool { return true }

// endWithCluster ends the crashes and isolations of the cluster that a step has just healed, although a node with a fault of its own
// stays down.
func (fs *faultSteps) endWithCluster(step *format.Step) {
	heal := step.Do.(*format.Fault).Plan.Fault
	if heal.Kind != faults.Heal || !slices.Contains(fs.run.Layout().Names.Clusters, heal.Target.Node) {
		return
	}
	for _, u := range fs.uses {
		if f := u.step.Do.(*format.Fault).Plan.Fault; f.Target == heal.Target && (f.Kind.Downs() || f.Kind == faults.Isolate) {
			u.End()
		}
	}
}
