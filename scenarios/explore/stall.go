package explore

import (
	"slices"

	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
)

// stall is a step that did not finish, and so ended its run.
type stall struct {
	runner.Failure
	position int // among the unrolled steps
}

// hasUnmetExpectation reports whether the run has failed by anything but a step.
func (s *state) hasUnmetExpectation() bool {
	return slices.ContainsFunc(s.Result.Failures, func(f runner.Failure) bool { return !f.Unfinished() })
}

// stalled returns the step that ended the run early, or nil.
func (s *state) stalled() *stall {
	failures := s.Result.Failures
	i := slices.IndexFunc(failures, runner.Failure.Unfinished)
	if i < 0 {
		return nil
	}
	return &stall{failures[i], s.At.Next}
}

// ended records how far a run got. at is nil if it did not stall.
func (x *exploration) ended(at *stall) {
	if at == nil {
		x.finished = true
	} else if x.furthest == nil || at.position > x.furthest.position {
		x.furthest = at
	}
}

// neverFinished returns the step that no run got past, or nil. One stalled run proves nothing, because a broker may stay down. If all
// stall, the rest of the scenario was never checked.
func (x *exploration) neverFinished() *report.Failure {
	if x.finished || x.furthest == nil {
		return nil
	}
	return &report.Failure{Line: x.furthest.Line, Expect: x.furthest.Text, Got: x.furthest.Message()}
}
