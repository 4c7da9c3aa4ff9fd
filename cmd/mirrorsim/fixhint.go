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

// hintFix names the next step for a written scenario, if it had a false expectation or an unfinished step. Any workaround comes
// first, because the advice may end with flags that are to be copied.
func (x *source) hintFix(ctx context.Context, diag io.Writer, r *runner.Result) {
	switch {
	case x.made || len(r.Failures) == 0 || x.design.Config.Leader != nil:
	case r.Events > maxHintEvents:
		fmt.Fprintf(diag, "mirrorsim: this run has too many events (%d) to try the fixes; mirrorsim scenarios verify does that\n", r.Events)
	default:
		if r.Events > slowHintEvents {
			fmt.Fprintln(diag, "mirrorsim: repeating the run to look for a known flaw or a missing step; press Ctrl-C to skip that")
		}
		if v, err := explain.Diagnose(ctx, x.scenario, x.design, x.options, r); err == nil { // the verdict stands without a hint
			x.workarounds.print(diag, explain.Workarounds(x.design, v))
			fmt.Fprintln(diag, "mirrorsim:", v.Advice)
		}
	}
}

// hintWorkarounds prints the workarounds of the findings that the warnings of a run, or its verdict under --allow-known, have blamed.
func (x *source) hintWorkarounds(diag io.Writer, r *runner.Result) {
	if x.known != nil && x.known.code == 0 {
		return
	}
	if x.known != nil {
		x.workarounds.print(diag, x.known.workarounds)
	}
	if !r.Violated() { // the warnings of any other run are not printed
		x.workarounds.print(diag, explain.Workarounds(x.design, r.Warnings...))
	}
}
