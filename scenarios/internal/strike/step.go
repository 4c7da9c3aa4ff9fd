package strike

import (
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/layout"
	"mirrorsim/sim"
)

// Run is what injecting a fault needs of a run.
type Run interface {
	layout.Run
	// In returns the run that goes on in w, which is this run's world or a fork of it.
	In(w *sim.World) Run
	// After calls do when d has passed, in this run and in each fork. The liveness phase cancels the call, or makes it early if the kind
	// is Corrupt or Shutdown. target is the first node that the fault has hit, or id.None.
	After(d id.Duration, kind faults.Kind, target id.Node, do func(Run))
	// FaultsEnded reports whether faults that have not fired yet never do.
	FaultsEnded() bool
	// Outages returns the run's outages, which the caller may change.
	Outages() *Outages

	// AtFailpoint returns the node that has last reached a failpoint.
	AtFailpoint() id.Node
	// StatePartition returns the partition of __mirror_state on c that holds the mirror's entries for p.
	StatePartition(mirror format.MirrorRef, c id.Cluster, p id.Partition) id.Partition
	// CountFault adds a fault to the run's coverage.
	CountFault(kind faults.Kind, nodes []id.Node)

	Calls() *calls.Tracker
	// Election returns the request of an elect step, its cluster and its number of results.
	Election(*format.Elect) (id.Cluster, wire.Body, int)
	// SendUnasked has the admin of c send a request that belongs to no step.
	SendUnasked(c id.Cluster, request wire.Body, results int)
}

// injector injects faults into one run.
type injector struct{ Run }

// Step injects or arms the fault of a step, at once or after its delay. If use is not nil, it receives the fault's effect on this run.
func Step(run Run, a *format.Fault, use *Use) {
	own := run.Sim()
	inject := func(w *sim.World) {
		r := injector{run.In(w)}
		_, before, _ := w.Count()
		if use == nil || w != own {
			r.fall(a.Plan.Fault, a.In > 0, nil)
			return
		}
		use.Reconnected, use.Reversed = r.reconnects(a.Plan.Fault), r.healsWrongWay(a.Plan.Fault)
		use.KeepsDown = r.downedBy(a.Plan.Fault) // before the fault's events, whose listeners read it
		applied := r.fall(a.Plan.Fault, a.In > 0, use)
		if use.Triggered = true; applied {
			_, after, _ := w.Count()
			use.noteEffect(r, a.Plan.Fault, after > before)
			use.Applied()
		} else {
			use.KeepsDown = nil
		}
	}
	if a.In == 0 {
		injector{run}.arm(a.Plan.When, inject)
		return
	}
	run.After(a.In, faults.Heal, id.None, func(later Run) { // a kind that the liveness phase cancels
		if !later.FaultsEnded() {
			injector{later}.arm(a.Plan.When, inject)
		}
	})
}
