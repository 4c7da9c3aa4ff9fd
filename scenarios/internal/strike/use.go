package strike

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/sim"
)

// Use is what one execution of a fault step has done so far.
type Use struct {
	Triggered bool             // it is not waiting for a failpoint
	Catching  bool             // it began to wait for messages
	Hit       bool             // it took effect
	LeftDown  bool             // it healed a cluster that was neither isolated nor down, and a node that crashed on its own stayed down
	Ends      id.Duration      // when its effect is over; 0 if it is not timed
	Arrives   id.Duration      // when the last message that it delayed or copied is due, which `live` does not wait for
	Hosted    func() bool      // for a fault of one log: whether the broker has that log, which it may get later
	Refusal   func() wire.Code // for a fault that is an election
	Applied   func()           // is called once the fault has been applied

	// KeepsDown has the nodes that it takes down. The owner of the Use removes those that start again.
	KeepsDown []id.Node
	// Reconnected says that it healed a crashed node, and thereby links that were cut for the node's whole cluster.
	Reconnected bool
	// Reversed says that it healed links that worked, although the opposite direction did not.
	Reversed bool
	// Silenced is when it cut off or paused its target for good, which other nodes notice only after a timeout. It is nil otherwise.
	Silenced *id.Duration

	effects []effect   // those that still last
	catch   *sim.Catch // of a fault that catches every message until it ends
}

// noteEffect records the effect of a fault that has just been applied. reported says that it has added to the history.
func (u *Use) noteEffect(r injector, f faults.Fault, reported bool) {
	w, l := r.Sim(), r.Layout()
	if f.For > 0 {
		u.Ends = w.Now() + f.For
	} else if f.Kind == faults.Cut || f.Kind == faults.Isolate || f.Kind == faults.Pause {
		u.Silenced = new(w.Now())
	}
	switch {
	case f.Kind.OfMessages() || f.Kind == faults.Stale:
		u.Catching = true
		w.WhenCaught(func(in *sim.World) {
			if in != w {
				return
			}
			if u.Hit = true; f.Amount > 0 {
				u.Arrives = w.Now() + id.Duration(f.Amount)
			}
		})
	case f.Kind == faults.MoveCoordinator:
		c, _, _ := r.adminFault(f)
		admin := l.Admin[c]
		request := len(r.Calls().Of(admin)) - 1
		u.Hit, u.Refusal = true, func() wire.Code { return r.Calls().Of(admin)[request].Code }
	case f.Kind.Downs():
		u.Hit = reported || r.outlastsItsCluster(f) // the node may be down
	case f.Kind == faults.Corrupt:
		u.Hit = reported || f.For > 0 && len(u.effects) > 0 // the end of a timed one repairs a batch that was corrupt already
	case f.Kind == faults.Heal && r.wholeCluster(f):
		keptDown := func(name string) bool { return r.Outages().byNode[l.Node[name]] != noOutage }
		isolates := func(a *format.Fault) bool { return a.Plan.Fault.Kind == faults.Isolate }
		downs := func(a *format.Fault) bool { return a.Plan.Fault.Kind.Downs() && a.Plan.Fault.Target == f.Target }
		u.Hit = true
		u.LeftDown = slices.ContainsFunc(l.Scenario.Ends(f.Target.Node), keptDown) && !layout.HasStep(r, isolates) && !layout.HasStep(r, downs)
	case f.Kind == faults.DiskError && f.TP != "":
		tp, _ := format.ParseTP(f.TP)
		_, p := r.Partition(tp)
		broker := r.resolve(f)[0].Node
		u.Hosted = func() bool { return r.Ledger().Log(broker, p) != nil }
		u.Hit = u.Hosted()
	case f.Kind == faults.Shutdown || f.Kind == faults.Pause:
		u.Hit = w.Node(r.resolve(f)[0].Node) != nil
	default:
		u.Hit = true
	}
}

// downedBy returns the nodes that f, which is about to be applied, crashes, shuts down or will halt.
func (r injector) downedBy(f faults.Fault) (nodes []id.Node) {
	if f.Kind.Downs() || f.Kind == faults.Shutdown || f.Kind == faults.DiskFull || f.Kind == faults.DiskError {
		for _, x := range r.resolve(f) {
			nodes = append(nodes, x.Node)
		}
	}
	return nodes
}

// reconnects reports whether f, which is about to be applied, heals a crashed node that has a cut link, although no cut can have meant
// that node alone.
func (r injector) reconnects(f faults.Fault) bool {
	if f.Kind != faults.Heal || f.Target.Role != "" || f.Target.Peer != "" || r.wholeCluster(f) {
		return false
	}
	w, n := r.Sim(), r.Layout().Node[f.Target.Node]
	cutsNode := func(a *format.Fault) bool {
		cut := a.Plan.Fault
		names := cut.Target.Role != "" || cut.Target.Node == f.Target.Node || cut.Target.Peer == f.Target.Node
		return names && (cut.Kind == faults.Cut || cut.Kind == faults.Isolate)
	}
	if w.Node(n) != nil || layout.HasStep(r, cutsNode) {
		return false
	}
	for _, cluster := range r.Layout().Scenario.Clusters {
		for _, name := range r.Layout().Scenario.Ends(cluster.Name) {
			out, _ := w.LinkState(n, r.Layout().Node[name])
			in, _ := w.LinkState(r.Layout().Node[name], n)
			if !out || !in {
				return true
			}
		}
	}
	return false
}

// healsWrongWay reports whether f, which is about to be applied, heals links that all work, and leaves one of their opposites impaired.
func (r injector) healsWrongWay(f faults.Fault) bool {
	if f.Kind != faults.Heal || f.Target.Peer == "" {
		return false
	}
	impaired := func(from, to id.Node) bool {
		up, delay := r.Sim().LinkState(from, to)
		return !up || delay > 0
	}
	links := r.resolve(f)
	forward := slices.ContainsFunc(links, func(x faults.Resolved) bool { return impaired(x.Node, x.Peer) })
	return !forward && slices.ContainsFunc(links, func(x faults.Resolved) bool { return impaired(x.Peer, x.Node) })
}
