package runner

import (
	"context"
	"slices"
	"strings"

	"mirrorsim/model/mirror"
	"mirrorsim/model/node"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/clock"
	"mirrorsim/sim/choice"
)

// shiftTimers gives the periodic timers of a world that has just booted their phases. A search with a timer quantum moves timers itself.
func (r *Execution) shiftTimers() {
	if r.Lean || r.Settings.TimerQuantum > 0 {
		return
	}
	r.Result.shifts = clock.ChoosePhases(r.layout, r.World.Choices(), r.Options.Net.Phase)
	for _, s := range r.Result.shifts {
		switch s.Timer {
		case clock.RetentionCheck:
			r.watchToChange().clock.SetPhase(s.Cluster, s.Offset)
		case clock.MetadataSync:
			for _, broker := range r.brokersOf(s.Cluster) {
				r.World.Rearm(broker, node.Timer{Kind: mirror.TimerSync}, s.Offset)
			}
		}
	}
}

// PhaseNote returns a sentence if the first failure of r depends on when a retention check or a metadata sync fires, and otherwise "".
// r is the result of running s with o. It repeats the run up to twice, and if the phases matter, once more for each shifted timer.
func PhaseNote(ctx context.Context, s *format.Scenario, o Options, r *Result) string {
	ranked := r.Ranked()
	if len(ranked) == 0 || len(r.shifts) == 0 {
		return ""
	}
	chooser := o.Choices
	if chooser == nil {
		chooser = choice.Replay(s.Schedule, nil)
	}
	o, err := o.resolve(s)
	if err != nil {
		return ""
	}
	failsUnder := func(schedule choice.Chooser) bool {
		again, err := Run(s, Options{Protocol: o.Protocol, Choices: schedule, Net: o.Net, Invariants: o.Invariants,
			CrossCheck: o.CrossCheck, Stop: func() bool { return ctx.Err() != nil }})
		if err != nil || again.Stopped {
			return true // nothing is claimed
		}
		_, fails := again.Find(ranked[0].Property, ranked[0].Group)
		return fails
	}
	failsWithout := func(shifts []clock.Shift) bool { return failsUnder(unshifted{chooser, shifts}) }
	// A shift also changes which message gets which delay, and so can decide a race by chance. The shifts must suffice on their own.
	if failsWithout(r.shifts) || !failsUnder(onlyShifted{chooser, r.shifts}) {
		return ""
	}
	var needless []clock.Shift
	var needed []string
	for _, x := range r.shifts {
		if more := append(slices.Clip(needless), x); failsWithout(more) {
			needless = more
		} else {
			needed = append(needed, x.Describe(r.Names))
		}
	}
	if len(needed) == 0 { // the search was interrupted
		return ""
	}
	return "this failure depends on when a timer fires: it needs " + strings.Join(needed, ", and ") +
		". Brokers start these timers at boot, so a real cluster can have any phase"
}

// unshifted is a schedule in which some timers have their default phase.
type unshifted struct {
	choice.Chooser
	shifts []clock.Shift
}

func (u unshifted) Choose(k choice.Key, n uint32, odds uint16) uint32 {
	if choosesShift(k, u.shifts) {
		return 0
	}
	return u.Chooser.Choose(k, n, odds)
}

// onlyShifted is the default schedule, except that some timers have their phase from another one.
type onlyShifted struct {
	choice.Chooser
	shifts []clock.Shift
}

func (o onlyShifted) Choose(k choice.Key, n uint32, odds uint16) uint32 {
	if choosesShift(k, o.shifts) {
		return o.Chooser.Choose(k, n, odds)
	}
	return 0
}

func choosesShift(k choice.Key, shifts []clock.Shift) bool {
	return slices.ContainsFunc(shifts, func(s clock.Shift) bool { return s.Key() == k })
}
