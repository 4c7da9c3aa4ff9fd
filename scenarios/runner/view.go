package runner

import (
	"slices"

	"mirrorsim/checkers"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/calls"
	"mirrorsim/scenarios/internal/expect"
	"mirrorsim/scenarios/internal/layout"
)

// View shows a run to its observers. They must change nothing that it returns. Until the run has booted, it has no
// world, and so no ledger, checkers or calls. A view stays valid after the run has ended.
type View struct{ r *Execution }

// Layout returns the scenario with its nodes and names.
func (v View) Layout() *layout.Layout { return v.r.layout }

// Booted reports whether all nodes have booted.
func (v View) Booted() bool { return v.r.World != nil }

// World returns the present state of the nodes and links.
func (v View) World() layout.World { return v.r.World }

// Ledger returns the facts so far. Any event can replace it, so the caller must not keep it.
func (v View) Ledger() *checkers.Ledger { return v.r.Ledger() }

// Suite returns the run's checkers.
func (v View) Suite() *checkers.Suite { return v.r.Suite() }

// Calls returns the requests of the steps, with their results so far.
func (v View) Calls() *calls.Tracker { return &v.r.watch().calls }

// Losses counts what the run has lost so far.
func (v View) Losses() expect.Counter { return v.r.losses() }

// Checked returns the run as its waits and expectations see it.
func (v View) Checked() format.View { return view{v.r} }

// Partition returns the partition that tp names now. A name can pass to a recreated topic.
func (v View) Partition(tp format.TP) (id.Cluster, id.Partition) {
	if !v.Booted() {
		return v.r.wiring.partition(tp)
	}
	return v.r.partition(tp)
}

// Coordinator returns the broker that coordinates partition p of mirror m on cluster c, or id.None.
func (v View) Coordinator(c id.Cluster, m id.Mirror, p id.Partition) id.Node {
	n, _ := v.Ledger().Leader(c, v.r.statePartition(format.MirrorRef{Name: v.r.Names.Mirror(m)}, c, p))
	return n
}

// MirrorFilters returns the filters that a mirror has now.
func (v View) MirrorFilters(ref format.MirrorRef) (m format.Mirror, exists bool) {
	return view{v.r}.MirrorFilters(ref)
}

// SyncsGroup reports whether the filters of a mirror cover a group now.
func (v View) SyncsGroup(c id.Cluster, m id.Mirror, group id.Node) bool {
	return v.r.watch().filters.Syncs(v.r.layout, c, m, group)
}

// Steps returns all steps, with repeats unrolled.
func (v View) Steps() []format.Due { return v.r.At.Steps[1:] }

// Begun returns the steps up to the one that is under way or waited for.
func (v View) Begun() []format.Due { return v.r.At.Steps[1 : v.r.At.Next+1] }

// Current returns the step that has begun last, or nil.
func (v View) Current() *format.Step { return v.r.doing }

// StepsOver reports whether the run will take no further step.
func (v View) StepsOver() bool { return v.r.At.Phase == Finished }

// Result returns what the run has come to. Until the run ends, only its failures are up to date.
func (v View) Result() *Result { return v.r.Result }

// FromGenerator reports whether the scenario comes straight from package generate.
func (v View) FromGenerator() bool { return generated(v.r.Scenario) }

// ResultSoFar is [Execution.ResultSoFar].
func (v View) ResultSoFar() *Result { return v.r.ResultSoFar() }

// Seeded reports whether the choices come from elsewhere than the scenario's own choose lines.
func (v View) Seeded() bool { return v.r.Options.Choices != nil }

// Perturbed reports whether the run is off the default schedule.
func (v View) Perturbed() bool {
	return len(v.r.World.Choices().Deviations()) > 0 || v.hasBackgroundFaults()
}

// Injected reports whether package inject has added a step.
func (v View) Injected(step *format.Step) bool { return step.Line == 0 && v.hasBackgroundFaults() }

func (v View) hasBackgroundFaults() bool {
	return slices.ContainsFunc(v.Steps(), func(d format.Due) bool { return d.Step.IsBackgroundFault() })
}

// Unmet returns the failure that an expectation would have now, for an observer that judges it. It does not record that failure.
func (v View) Unmet(e *format.Expect, found string) Failure {
	return v.r.inContext(Failure{Line: e.Line, Text: e.String(), Actual: found, Expect: e})
}
