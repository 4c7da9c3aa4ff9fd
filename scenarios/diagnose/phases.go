package diagnose

import (
	"context"
	"slices"
	"strings"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/clock"
	"mirrorsim/scenarios/runner"
	"mirrorsim/sim/choice"
)

// PhaseNote returns a sentence if the first failure of r depends on when a retention check or a metadata sync fires, and otherwise "".
// r is the result of running s with o. It repeats the run up to three times, and if the phases matter, once more for each shifted timer.
func PhaseNote(ctx context.Context, s *format.Scenario, o runner.Options, r *runner.Result) string {
	ranked := r.Ranked()
	if len(ranked) == 0 || len(r.Shifts) == 0 {
		return ""
	}
	chooser := o.Choices
	if chooser == nil {
		chooser = choice.Replay(s.Schedule, nil)
	}
	failsUnder := func(schedule choice.Chooser) bool {
		again, err := Run(s, runner.Options{Protocol: o.Protocol, Choices: schedule, Net: o.Net, Invariants: o.Invariants,
			CrossCheck: o.CrossCheck, Stop: func() bool { return ctx.Err() != nil }})
		if err != nil || again.Stopped {
			return true // nothing is claimed
		}
		_, fails := again.Find(ranked[0].Property, ranked[0].Group)
		return fails
	}
	failsWithout := func(shifts []clock.Shift) bool { return failsUnder(splitSchedule{Chooser: chooser, shifts: shifts}) }
	failsWithOnly := func(shifts []clock.Shift) bool {
		return failsUnder(splitSchedule{Chooser: chooser, shifts: shifts, onlyShifts: true})
	}
	// A shift also changes which message gets which delay, and so can decide a race by chance. The shifts must suffice on their own, to
	// make a default schedule fail that passes without them.
	if failsWithout(r.Shifts) || !failsWithOnly(r.Shifts) || failsWithOnly(nil) {
		return ""
	}
	var needless []clock.Shift
	var needed []string
	for _, x := range r.Shifts {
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

// splitSchedule takes some choices from a schedule, and the others from the default one.
type splitSchedule struct {
	choice.Chooser
	shifts     []clock.Shift
	onlyShifts bool // it takes the choices of these shifts, instead of all others
}

func (s splitSchedule) Choose(k choice.Key, n uint32, odds uint16) uint32 {
	if slices.ContainsFunc(s.shifts, func(x clock.Shift) bool { return x.Key() == k }) != s.onlyShifts {
		return 0
	}
	return s.Chooser.Choose(k, n, odds)
}
