package runner

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/measure"
	"mirrorsim/sim"
)

// arm calls then when the failpoint is reached, or at once if there is none.
func (r *Execution) arm(when faults.When, then func(*sim.World)) {
	switch on := when.On; {
	case when.Point == point.None:
		then(r.World)
	case on == faults.Target{}:
		r.World.Arm(when.Point, id.None, when.Nth, then)
	case on.Role == "":
		r.World.Arm(when.Point, r.Node[on.Node], when.Nth, then)
	default: // who has the role is asked when the point is reached
		r.World.ArmOn(when.Point, func(w *sim.World, n id.Node) bool {
			at := runOf(w).resolveRole(on)
			return len(at) > 0 && at[0].Node == n
		}, when.Nth, then)
	}
}

// fall injects f now, and reports whether it had a target. A timed fault ends whatever the steps do.
func (r *Execution) fall(f faults.Fault, background bool) bool {
	if f.Kind.OfAdmin() {
		return r.adminActs(f)
	}
	at, tp := r.resolve(f), f.TP
	if f.Kind == faults.Corrupt {
		tp, _ = f.Target.Leader()
	}
	if x, ok := format.ParseTP(tp); ok && len(at) > 0 {
		_, at[0].Partition = r.partition(x)
	}
	if len(at) == 0 || f.Spare && !r.Ledger().Spared(at[0].Node) {
		return false
	}
	r.fell(f.Kind, at...)
	if !background {
		r.beginOutage(f, at)
	}
	if err := f.Apply(r.World, at...); err != nil {
		panic("scenarios: the format let a fault pass that cannot be: " + err.Error())
	}
	if f.For > 0 {
		r.after(f.For, f.Kind, func(r *Execution) {
			if err := f.End(r.World, r.endOutage(f, at, background)...); err != nil {
				panic("scenarios: a fault fell that cannot end: " + err.Error())
			}
		})
	}
	return true
}

// fell notes that a fault falls upon nodes that are up. What shows in the history when it takes effect is counted then.
func (r *Execution) fell(k faults.Kind, at ...faults.Resolved) {
	if measure.Shows(k) {
		return
	}
	var nodes []id.Node
	for _, x := range at {
		for _, n := range []id.Node{x.Node, x.Peer} {
			if n != id.None && !slices.Contains(nodes, n) && (r.World.Node(n) != nil || k == faults.Heal) {
				nodes = append(nodes, n)
			}
		}
	}
	if len(nodes) > 0 {
		watch := r.watchToChange()
		watch.reach.Fell(k, watch.suite.Ledger(), r.Cluster, nodes...)
	}
}

// adminActs sends the fault's request from the cluster's admin, and reports whether it could. No step waits for the response.
func (r *Execution) adminActs(f faults.Fault) bool {
	c, request, results := r.adminFault(f)
	if request == nil || r.World.Node(r.admin[c]) == nil {
		return false
	}
	r.fell(f.Kind, faults.Resolved{Node: r.admin[c], Peer: id.None})
	r.watchToChange().calls.Ask(nil, 0, r.admin[c], results) // a fault is no step that could be refused
	r.World.Inject(r.admin[c], &wire.AdminCommand{Request: request})
	return true
}

// adminFault is the request of a fault that an admin brings about, and how many results it has; nil where there is none to
// send. MoveCoordinator elects another leader, as the act elect does; FenceProducer initialises with the client's transactional
// id, as another instance of its application does, and Kafka's Admin.fenceProducers for whoever knows of a zombie.
func (r *Execution) adminFault(f faults.Fault) (c id.Cluster, request wire.Body, results int) {
	switch f.Kind {
	case faults.FenceProducer:
		client, c := r.layout.ClientOn(f.Target.Node, f.Target.Peer)
		return c, &wire.InitProducerIdRequest{Client: client, Transactional: true, ProducerID: record.NoProducer, ProducerEpoch: -1}, 1
	case faults.RepeatRequest:
		c = r.clusterOf(f.Target.Node)
		request, results = r.watch().calls.Remembered(r.admin[c], int(f.Nth))
		return c, request, results
	}
	name, tp, _ := f.Target.Coordinator()
	x, _ := format.ParseTP(tp)
	return r.elect(&format.Elect{Coordinator: format.ParseMirrorRef(name), Partition: x, To: f.To})
}

// resolve finds the nodes and links of a fault's target as things are now; none when a role is nobody's, or nobody can
// take it.
func (r *Execution) resolve(f faults.Fault) []faults.Resolved {
	t := f.Target
	switch {
	case f.Kind == faults.MoveController:
		return r.resolveMove(f)
	case t.Role == faults.There:
		return []faults.Resolved{{Node: r.watch().reach.Node, Peer: id.None}}
	case t.Role != "":
		return r.resolveRole(t)
	case r.wholeCluster(f):
		return r.resolveCluster(f)
	case f.Kind.OfCluster():
		return r.border(r.clusterOf(t.Node))
	case t.Peer == "":
		return []faults.Resolved{{Node: r.Node[t.Node], Peer: id.None}}
	}
	var list []faults.Resolved
	for _, from := range r.Scenario.Ends(t.Node) {
		for _, to := range r.Scenario.Ends(t.Peer) {
			if from != to {
				list = append(list, faults.Resolved{Node: r.Node[from], Peer: r.Node[to]})
			}
		}
	}
	return list
}

func (r *Execution) isCluster(name string) bool { _, node := r.Node[name]; return !node }

// border is every link into and out of a cluster, its clients and its admin counted in.
func (r *Execution) border(c id.Cluster) []faults.Resolved {
	var list []faults.Resolved
	for n := range r.Cluster {
		for m := range r.Cluster {
			if (r.Cluster[n] == c) != (r.Cluster[m] == c) {
				list = append(list, faults.Resolved{Node: id.Node(n), Peer: id.Node(m)})
			}
		}
	}
	return list
}

// resolveMove is the metadata log of a cluster and the controller that is to become active: the one that is named, or the
// next behind the active one that is up. Nobody else being up, there is none.
func (r *Execution) resolveMove(f faults.Fault) []faults.Resolved {
	c := r.clusterOf(f.Target.Node)
	x := &r.Scenario.Clusters[c]
	at := faults.Resolved{Node: r.Node[x.Log()], Peer: id.None}
	if f.To != "" {
		at.Peer = r.Node[f.To]
		return []faults.Resolved{at}
	}
	var list []id.Node
	for i := range x.Controllers {
		list = append(list, r.Node[x.Controller(i)])
	}
	active := slices.Index(list, r.Ledger().Controller(c))
	for i := 1; i < len(list); i++ {
		if at.Peer = list[(active+i)%len(list)]; r.World.Node(at.Peer) != nil {
			return []faults.Resolved{at}
		}
	}
	return nil
}

func (r *Execution) resolveRole(t faults.Target) []faults.Resolved {
	at := faults.Resolved{Node: id.None, Peer: id.None}
	if tp, ok := t.Leader(); ok {
		x, _ := format.ParseTP(tp)
		at.Node, _ = r.Ledger().Leader(r.partition(x))
	}
	if name, tp, ok := t.Coordinator(); ok {
		x, _ := format.ParseTP(tp)
		c, p := r.partition(x)
		at.Node, _ = r.Ledger().Leader(c, r.statePartition(format.ParseMirrorRef(name), c, p))
	}
	if at.Node == id.None {
		return nil
	}
	return []faults.Resolved{at}
}
