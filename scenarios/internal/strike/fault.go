package strike

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/internal/measure"
	"mirrorsim/sim"
)

// arm calls then when the failpoint is reached, or at once if there is none.
func (r injector) arm(when faults.When, then func(*sim.World)) {
	switch on := when.On; {
	case when.Point == point.None:
		then(r.Sim())
	case on == faults.Target{}:
		r.Sim().Arm(when.Point, id.None, when.Nth, then)
	case on.Role == "":
		r.Sim().Arm(when.Point, r.Layout().Node[on.Node], when.Nth, then)
	default: // who has the role is asked when the point is reached
		r.Sim().ArmOn(when.Point, func(w *sim.World, n id.Node) bool {
			at := injector{r.In(w)}.resolveRole(on)
			return len(at) > 0 && at[0].Node == n
		}, when.Nth, then)
	}
}

// fall injects f now, and reports whether it had a target. A timed fault ends whatever the steps do. use may be nil.
func (r injector) fall(f faults.Fault, background bool, use *Use) bool {
	if f.Kind.OfAdmin() {
		return r.adminActs(f)
	}
	at, tp := r.resolve(f), f.TP
	if f.Kind == faults.Corrupt {
		tp, _ = f.Target.Leader()
	}
	if x, ok := format.ParseTP(tp); ok && len(at) > 0 {
		_, at[0].Partition = r.Partition(x)
	}
	if len(at) == 0 || f.Spare && !r.Ledger().Logs.ISRSurvivesLossOf(at[0].Node) {
		return false
	}
	r.fell(f.Kind, at...)
	if !background {
		r.beginOutage(f, at)
	}
	if err := f.Apply(r.Sim(), at...); err != nil {
		panic("scenarios: the format let a fault pass that cannot be: " + err.Error())
	}
	own := r.Sim()
	if use != nil {
		use.begin(f, at, r)
	}
	if f.For > 0 {
		r.After(f.For, f.Kind, at[0].Node, func(later Run) {
			r := injector{later}
			if use != nil && r.Sim() == own {
				use.End()
			}
			if err := f.End(r.Sim(), r.endOutage(f, at, background)...); err != nil {
				panic("scenarios: a fault fell that cannot end: " + err.Error())
			}
		})
	}
	return true
}

// fell notes that a fault falls upon nodes that are up. What shows in the history when it takes effect is counted then.
func (r injector) fell(k faults.Kind, at ...faults.Resolved) {
	if measure.Shows(k) {
		return
	}
	var nodes []id.Node
	for _, x := range at {
		for _, n := range []id.Node{x.Node, x.Peer} {
			if n != id.None && (r.Sim().Node(n) != nil || k == faults.Heal) {
				nodes = lists.AppendNew(nodes, n)
			}
		}
	}
	if len(nodes) > 0 {
		r.CountFault(k, nodes)
	}
}

// adminActs sends the fault's request from the cluster's admin, and reports whether it could. No step waits for the response.
func (r injector) adminActs(f faults.Fault) bool {
	c, request, results := r.adminFault(f)
	if request == nil || r.Sim().Node(r.Layout().Admin[c]) == nil {
		return false
	}
	r.fell(f.Kind, faults.Resolved{Node: r.Layout().Admin[c], Peer: id.None})
	r.SendUnasked(c, request, results) // a fault is no step that could be refused
	return true
}

// adminFault is the request of a fault that an admin brings about, and how many results it has; nil where there is none to
// send. MoveCoordinator elects another leader, as the act elect does; FenceProducer initialises with the client's transactional
// id, as another instance of its application does, and Kafka's Admin.fenceProducers for whoever knows of a zombie.
func (r injector) adminFault(f faults.Fault) (c id.Cluster, request wire.Body, results int) {
	switch f.Kind {
	case faults.FenceProducer:
		client, c := r.Layout().ClientOn(f.Target.Node, f.Target.Peer)
		return c, &wire.InitProducerIdRequest{Client: client, Transactional: true, ProducerID: record.NoProducer, ProducerEpoch: -1}, 1
	case faults.RepeatRequest:
		c = r.Layout().ClusterOf(f.Target.Node)
		request, results = r.Calls().Remembered(r.Layout().Admin[c], int(f.Nth))
		return c, request, results
	}
	name, tp, _ := f.Target.Coordinator()
	x, _ := format.ParseTP(tp)
	return r.Election(&format.Elect{Coordinator: format.ParseMirrorRef(name), Partition: x, To: f.To})
}

// resolve finds the nodes and links of a fault's target as things are now; none when a role is nobody's, or nobody can
// take it.
func (r injector) resolve(f faults.Fault) []faults.Resolved {
	t := f.Target
	switch {
	case f.Kind == faults.MoveController:
		return r.resolveMove(f)
	case t.Role == faults.There:
		return []faults.Resolved{{Node: r.AtFailpoint(), Peer: id.None}}
	case t.Role != "":
		return r.resolveRole(t)
	case r.wholeCluster(f):
		return r.resolveCluster(f)
	case f.Kind.OfCluster():
		return r.border(r.Layout().ClusterOf(t.Node))
	case t.Peer == "":
		return append(r.logHealedBy(f), faults.Resolved{Node: r.Layout().Node[t.Node], Peer: id.None})
	}
	var list []faults.Resolved
	for _, from := range r.Layout().Scenario.Ends(t.Node) {
		for _, to := range r.Layout().Scenario.Ends(t.Peer) {
			if from != to {
				list = append(list, faults.Resolved{Node: r.Layout().Node[from], Peer: r.Layout().Node[to]})
			}
		}
	}
	return list
}

func (r injector) isCluster(name string) bool { _, node := r.Layout().Node[name]; return !node }

// border is every link into and out of a cluster, its clients and its admin counted in.
func (r injector) border(c id.Cluster) []faults.Resolved {
	var list []faults.Resolved
	for n := range r.Layout().Cluster {
		for m := range r.Layout().Cluster {
			if (r.Layout().Cluster[n] == c) != (r.Layout().Cluster[m] == c) {
				list = append(list, faults.Resolved{Node: id.Node(n), Peer: id.Node(m)})
			}
		}
	}
	return list
}

// resolveMove is the metadata log of a cluster and the controller that is to become active: the one that is named, or the
// next behind the active one that is up. Nobody else being up, there is none.
func (r injector) resolveMove(f faults.Fault) []faults.Resolved {
	c := r.Layout().ClusterOf(f.Target.Node)
	x := &r.Layout().Scenario.Clusters[c]
	at := faults.Resolved{Node: r.Layout().Node[x.Log()], Peer: id.None}
	if f.To != "" {
		at.Peer = r.Layout().Node[f.To]
		return []faults.Resolved{at}
	}
	list := r.Layout().Controllers(c)
	active := slices.Index(list, r.Ledger().Metadata.Controller(c))
	for i := 1; i < len(list); i++ {
		if at.Peer = list[(active+i)%len(list)]; r.Sim().Node(at.Peer) != nil {
			return []faults.Resolved{at}
		}
	}
	return nil
}

func (r injector) resolveRole(t faults.Target) []faults.Resolved {
	at := faults.Resolved{Node: id.None, Peer: id.None}
	if tp, ok := t.Leader(); ok {
		x, _ := format.ParseTP(tp)
		at.Node, _ = r.Ledger().Leader(r.Partition(x))
	}
	if name, tp, ok := t.Coordinator(); ok {
		x, _ := format.ParseTP(tp)
		c, p := r.Partition(x)
		at.Node, _ = r.Ledger().Leader(c, r.StatePartition(format.ParseMirrorRef(name), c, p))
	}
	if at.Node == id.None {
		return nil
	}
	return []faults.Resolved{at}
}
