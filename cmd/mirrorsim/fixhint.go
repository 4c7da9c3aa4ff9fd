package main

import (
	"context"
	"fmt"
	"io"

	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/runner"
)

// Finding a fix takes up to a few dozen runs. These limits count events, so virtual time in which nothing happens is free.
const (
	// maxHintEvents is the largest run that is repeated unasked. It allows for a mirror that retries a dead source for ten hours.
	maxHintEvents = 3_000_000
	// slowHintEvents is the size from which the search takes long enough to be announced.
	slowHintEvents = 200_000
)

// hintPhase says so if a failure depends on the phase of a periodic timer.
func (x *source) hintPhase(ctx context.Context, diag io.Writer, r *runner.Result) {
	if r.Events > maxHintEvents {
		return
	}
	if note := runner.PhaseNote(ctx, x.scenario, x.options, r); note != "" {
		fmt.Fprintln(diag, "mirrorsim:", note)
	}
}

// diagnose returns what further runs show about a failed run of a written scenario, or nil. The verdict stands without that.
func (x *source) diagnose(ctx context.Context, diag io.Writer, r *runner.Result) *explain.Verdict {
	switch {
	case x.known != nil:
		return x.known.judged
	case x.design.Config.Leader != nil:
		return nil
	case r.Events > maxHintEvents:
		fmt.Fprintf(diag, "mirrorsim: this run has too many events (%d) to try the fixes; mirrorsim scenarios verify does that\n", r.Events)
		return nil
	}
	if isTerminal(diag) && r.Events > slowHintEvents {
		fmt.Fprintln(diag, "mirrorsim: repeating the run to look for a known flaw or a missing step; press Ctrl-C to skip that")
	}
	v, err := explain.Diagnose(ctx, x.scenario, x.design, x.options, r)
	if err != nil {
		return nil
	}
	return v
}

// isRunbook reports whether the scenario is a file that tests its own steps, and not a finding or a leader.
func (x *source) isRunbook() bool {
	return !x.made && isFile(x.name) && x.scenario.Finding == nil && x.design.Config.Leader == nil
}

// hasProblems reports whether the report of r begins with its problems. Any other failed run is a violation, whose events matter most.
func (x *source) hasProblems(r *runner.Result) bool {
	accepted := x.known != nil && x.known.code != 1
	return !x.made && !accepted && (len(r.Failures) > 0 || r.Violated() && x.isRunbook())
}
