package warnings

import (
	"fmt"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/wording"
)

// registrationTimeout is initial.broker.registration.timeout.ms.
const registrationTimeout = id.Minute

// restarts follows the brokers from their start to their registration.
type restarts struct {
	unregistered id.Set
	startedAt    [id.MaxBrokers]id.Duration
	incarnation  [id.MaxBrokers]int32
	late         id.Set // Kafka's would have exited
}

// observe applies an event of a run with that many brokers.
func (x *restarts) observe(e *event.Event, brokers int) {
	switch {
	case e.Kind == event.BrokerChanged:
		if change := typed.AsBrokerChanged(e); x.unregistered.Has(change.Broker) && change.Incarnation == x.incarnation[change.Broker] {
			x.endWait(change.Broker, e.At)
		}
	case e.Kind == event.Crashed && int(e.Node) < brokers:
		x.endWait(e.Node, e.At)
	case e.Kind == event.Started && int(e.Node) < brokers:
		if n := typed.AsStarted(e).Incarnation; n > 1 {
			x.unregistered, x.startedAt[e.Node], x.incarnation[e.Node] = x.unregistered.With(e.Node), e.At, n
		}
	}
}

func (x *restarts) endWait(broker id.Node, now id.Duration) {
	if x.unregistered.Has(broker) && now-x.startedAt[broker] > registrationTimeout {
		x.late = x.late.With(broker)
	}
	x.unregistered = x.unregistered.Without(broker)
}

// noteSupervisor names the brokers that the run has kept waiting for longer than Kafka's would.
func (r *Review) noteSupervisor() {
	var names []string
	for broker := range id.Node(r.Layout().Brokers) {
		if r.restarts.endWait(broker, r.World().Now()); r.restarts.late.Has(broker) {
			names = append(names, r.Layout().Names.Node(broker))
		}
	}
	if len(names) > 0 && !format.IsGenerated(r.Layout().Scenario.Name) {
		r.Note(fmt.Sprintf("%s could not register within %v of starting. Kafka's broker then exits, so this run assumes a supervisor "+
			"that starts it again.", wording.And(names), registrationTimeout))
	}
}

// observeQuorum warns of the latest fault that removes one of two controllers while the other changes the metadata.
func (r *Review) observeQuorum(e *event.Event) {
	if e.Kind != event.PartitionChanged && e.Kind != event.BrokerChanged && e.Kind != event.IntentChanged {
		return
	}
	layout := r.Layout()
	cluster := &layout.Scenario.Clusters[layout.Cluster[e.Node]]
	if cluster.Controllers != 2 {
		return
	}
	for _, u := range slices.Backward(r.faults) {
		if r.removesVoter(u, cluster) && !r.Injected(u.step) {
			r.unmodelled(format.TwoControllers, u.step.Line, u.step.String(), diagnosis{
				problem: "leaves one of the two controllers of " + cluster.Name + ", which goes on here, whereas Kafka would have no quorum",
				remedy:  "give the cluster `controllers=3`",
			})
			return
		}
	}
}

// removesVoter reports whether u keeps one of the cluster's two controllers down, paused or cut off from the other.
func (r *Review) removesVoter(u *faultUse, cluster *format.Cluster) bool {
	first, second := r.Layout().Node[cluster.Controller(0)], r.Layout().Node[cluster.Controller(1)]
	return slices.Contains(u.KeepsDown, first) || slices.Contains(u.KeepsDown, second) || u.Separates(first, second)
}
