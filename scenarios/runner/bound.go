package runner

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/bound"
)

func (h handle) class() bound.Class {
	switch {
	case h.Lean():
		return bound.Explored
	case h.Generated(), format.IsExplored(h.r.Scenario.Name): // such a path has a timer quantum, so no time is skipped
		return bound.Generated
	}
	return bound.Written
}

// Charge implements sim.Meter. Every input of the run and its forks comes by here, whichever loop drives the world.
func (h handle) Charge(to id.Node, _ node.Input) bool {
	r := h.r
	if r.inputs++; r.inputs%stopEvery != 0 || r.abandoned() {
		return !r.abandoned()
	}
	reason := r.meter.Charge(stopEvery, r.World.Now(), r.Suite().Count(property.NoHotLoop))
	if reason != bound.None {
		r.Result.ReachedBound = true
		r.verdictsAtBound = slices.Concat(r.Suite().Verdicts(), violatedInvariants(r.watch().invariants))
		r.Result.CutShort = "" // this reason matters more than an outage that has replaced the steps
		r.cutShort("it reached the bound on its work" + h.duringStep() + ": " + h.describeBound(reason, to))
	}
	r.pollStop()
	return !r.abandoned()
}

// duringStep names the step that is under way or not due yet, if there is one.
func (h handle) duringStep() string {
	at := &h.r.At
	if at.Next == 0 {
		return ""
	}
	step := at.Steps[at.Next].Step
	if step.Line == 0 {
		return fmt.Sprintf(" at `%v`", step)
	}
	return fmt.Sprintf(" at line %d (`%v`)", step.Line, step)
}

// describeBound says what has kept the run working. last is the node that handled the last input.
func (h handle) describeBound(reason bound.Reason, last id.Node) string {
	r := h.r
	switch reason {
	case bound.BusyLoop:
		return describeBusyLoop(r.verdictsAtBound)
	case bound.Standstill:
		return r.Names.Node(last) + " keeps working while no time passes"
	default:
		return fmt.Sprintf("%s. %s", h.whyAwake(), r.meter.DescribeLimit())
	}
}

func describeBusyLoop(verdicts []property.Verdict) string {
	for _, v := range verdicts {
		if v.Property == property.NoHotLoop.String() && len(v.Violations) > 0 {
			return v.Violations[len(v.Violations)-1].Sentence
		}
	}
	return "a busy loop does not end"
}

func (h handle) whyAwake() string {
	return bound.WhyAwake(h, h.r.watch().clock.KeptAwakeBy(h.r.World.Now()))
}

// beforeChange precedes whatever the scenario does to the world. The change begins a new wait, and may let a stalled processor go on.
func (r *Execution) beforeChange() {
	r.meter.BeginWait(r.World.Now())
	r.wakeProcessors()
}

// hasClaims reports whether the scenario says how its run should come out. A generated one does not.
func (r *Execution) hasClaims() bool { return len(r.Scenario.Expect)+len(r.Scenario.Wrong) > 0 }

// judgeBound corrects the verdicts of a run that has reached the bound. Only the violations until then stand, because whatever the
// checkers miss later is missing only because the run was cut short. The other properties are undecided, unless a busy loop
// is what the run fails by and it has no claim that could go unchecked.
func (r *Execution) judgeBound(res *Result) {
	if !r.Result.ReachedBound {
		return
	}
	res.ReachedBound = true
	looped := slices.ContainsFunc(r.verdictsAtBound, func(v property.Verdict) bool {
		return v.Property == property.NoHotLoop.String() && v.Status == property.Violated
	})
	decided := looped && !r.hasClaims()
	for i, x := range res.Verdicts {
		v := property.Verdict{Property: x.Property, Status: property.NotExercised}
		if k := slices.IndexFunc(r.verdictsAtBound, func(e property.Verdict) bool { return e.Property == x.Property }); k >= 0 {
			v = r.verdictsAtBound[k]
		}
		switch {
		case v.Status == property.Violated:
		case !decided:
			v.Status, v.Why = property.Unknown, r.Result.CutShort
		case v.Occasions == 0:
			v.Status = property.NotExercised
		case v.Status == property.Unknown: // only because the run had not finished
			v.Status = property.Holds
		}
		res.Verdicts[i] = v
	}
}
