package mirrortest

import (
	"fmt"
	"strings"

	"mirrorsim/scenarios/diagnose"
)

// undecidedAtBound reports whether the bound on work has left a property of the run undecided.
func undecidedAtBound(result *diagnose.Diagnosis) bool {
	return result.ReachedBound && result.Unknown()
}

// judgeBound returns "" unless the bound on work has left x undecided. It then returns the reason if x may be skipped, and otherwise stops
// the test. result is the run of x, and deciding is the run on which AllowKnown's verdict rests, or else result.
func (x *trial) judgeBound(t TB, result, deciding *diagnose.Diagnosis) (skipReason string) {
	t.Helper()
	if !undecidedAtBound(result) && !undecidedAtBound(deciding) {
		return ""
	}
	reason := fmt.Sprintf("in %s, %s", x.where(), result.CutShort)
	inRerun := !undecidedAtBound(result)
	if inRerun {
		reason = fmt.Sprintf("in %s, AllowKnown cannot confirm the cause of the violation of %s. In a rerun, %s",
			x.where(), strings.Join(result.ViolatedProperties(), ", "), deciding.CutShort)
	}
	if x.skippable {
		option := x.ownCode()
		if option == "" || x.withoutOwnCode().reachesBound(t, inRerun) {
			return reason
		}
		reason += "\nYour code may have a livelock: the input did not reach the bound without the option " + option + "."
	}
	t.Fatalf("inconclusive: %s\n\nReproduce:\n  %s", reason, rerun(t, x.input))
	return ""
}

// ownCode names the option by which the test replaces a part of the protocol, or returns "". A test has at most one.
func (x *trial) ownCode() string {
	switch {
	case x.design.Config.Leader != nil:
		return "Leader"
	case x.design.Config.Rules != nil:
		return "Rules"
	}
	return ""
}

// withoutOwnCode returns a copy of x with the built-in leader and rules. It skips idle polls only if x does.
func (x *trial) withoutOwnCode() *trial {
	control := *x
	control.label += " without the option " + x.ownCode()
	control.scenario = new(*x.scenario)
	control.scenario.Leader = "" // the built-in leader refuses a scenario that names another one
	control.design = new(*x.design)
	control.design.Config.Leader, control.design.Config.Rules = nil, nil
	control.options.Protocol = control.design.Config
	control.options.EveryPoll = x.design.Config.Leader != nil
	return &control
}

// reachesBound reports whether the run of x reaches the bound on work. With orRerun, a rerun for AllowKnown counts too.
func (x *trial) reachesBound(t TB, orRerun bool) bool {
	t.Helper()
	result := x.runOrPostpone(t)
	if result.ReachedBound || !orRerun || !result.Violated() {
		return result.ReachedBound
	}
	v := x.classify(t, result)
	return v != nil && v.Result.ReachedBound
}
