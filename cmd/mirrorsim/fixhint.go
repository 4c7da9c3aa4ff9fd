package main

import (
	"context"
	"fmt"
	"io"

	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/runner"
)

// maxHintEvents is the longest run that is repeated unasked. Finding a fix takes a few dozen runs.
const maxHintEvents = 100_000

// hintFix says with which fix a written scenario would pass, if it had a false expectation or an unfinished step.
func (x *source) hintFix(ctx context.Context, diag io.Writer, r *runner.Result) {
	switch {
	case x.made || len(r.Failures) == 0 || x.design.Config.Leader != nil:
	case r.Events > maxHintEvents:
		fmt.Fprintln(diag, "mirrorsim: this run is too long to try the fixes; mirrorsim scenarios verify does that")
	default:
		if fixes, err := explain.PassesWith(ctx, x.scenario, x.design, x.options, r); err == nil { // the verdict stands without a hint
			fmt.Fprintln(diag, "mirrorsim:", explain.Remedy(fixes))
		}
	}
}
