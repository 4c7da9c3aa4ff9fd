package timeline

import (
	"slices"

	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/strike"
	"mirrorsim/scenarios/runner"
)

// Faults follows the fault steps, and knows what of their effects the ledger's outages lack.
type Faults struct {
	run  runner.View
	Uses []FaultUse // in the order of the run

	fullDisks id.Set
	hasHalted bool // a full disk has halted a broker. A scenario can delay that beyond its end
	delays    map[slowPart]id.Duration
	corrupt   map[Replica]int // how many of its batches are
}

// FaultUse is one execution of a fault step.
type FaultUse struct {
	Step *format.Step
	*strike.Use
}

// slowPart is the part of a node that a fault makes slow: its inputs or its responses.
type slowPart struct {
	node      id.Node
	hindrance event.Hindrance
}

func (f *Faults) observe(e *event.Event) {
	if e.Kind.Group() == event.WorldEvents {
		for _, u := range f.Uses {
			u.Observe(e)
		}
	}
	switch e.Kind {
	case event.Started:
		for _, u := range f.Uses {
			u.KeepsDown = slices.DeleteFunc(u.KeepsDown, func(n id.Node) bool { return n == e.Node })
		}
	case event.Crashed:
		f.hasHalted = f.hasHalted || typed.AsCrashed(e).Cause == event.FullDiskHalt
	case event.NodeSet:
		f.noteHindrance(e.Node, typed.AsNodeSet(e))
	case event.Corrupted:
		if at := (Replica{e.Node, e.Partition}); typed.AsCorrupted(e).Corrupt {
			f.corrupt[at]++
		} else {
			f.corrupt[at]--
		}
	}
}

func (f *Faults) noteHindrance(n id.Node, set typed.NodeSet) {
	switch {
	case set.Hindrance != event.DiskFull:
		f.delays[slowPart{n, set.Hindrance}] = set.Delay
	case n >= id.MaxBrokers:
	case set.Begins:
		f.fullDisks = f.fullDisks.With(n)
	default:
		f.fullDisks = f.fullDisks.Without(n)
	}
}

// endWithCluster ends the crashes and isolations of the cluster that a step has just healed, although a node with a fault of its own
// stays down.
func (f *Faults) endWithCluster(applied *format.Step) {
	heal := applied.Do.(*format.Fault).Plan.Fault
	if heal.Kind != faults.Heal || !slices.Contains(f.run.Layout().Names.Clusters, heal.Target.Node) {
		return
	}
	for _, u := range f.Uses {
		if x := u.Step.Do.(*format.Fault).Plan.Fault; x.Target == heal.Target && (x.Kind.Downs() || x.Kind == faults.Isolate) {
			u.End()
		}
	}
}

// Delay returns what a fault adds to the inputs or to the responses of a node now.
func (f *Faults) Delay(n id.Node, of event.Hindrance) id.Duration { return f.delays[slowPart{n, of}] }

// IsCorrupt reports whether a replica has a corrupt batch now.
func (f *Faults) IsCorrupt(broker id.Node, p id.Partition) bool {
	return f.corrupt[Replica{broker, p}] > 0
}

// FaultsInForce returns the steps whose faults are in force now and match.
func (t *Timeline) FaultsInForce(match func(*strike.Use) bool) (steps []*format.Step) {
	for _, u := range t.Faults.Uses {
		if u.InForce(t.Run.World()) && match(u.Use) && !slices.Contains(steps, u.Step) {
			steps = append(steps, u.Step)
		}
	}
	return steps
}
