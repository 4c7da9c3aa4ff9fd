package main

import (
	"context"
	"fmt"
	"io"

	"mirrorsim/scenarios/assess"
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

// diagnose returns what further runs show about a failed run of a written scenario, or nil. The verdict stands without that.
func (x *source) diagnose(ctx context.Context, diag io.Writer) *explain.Verdict {
	r := x.Diagnosis
	switch {
	case x.Causes != nil || !r.Violated():
		return x.Causes
	case x.design.Config.Leader != nil:
		return nil
	case r.Events > maxHintEvents:
		fmt.Fprintf(diag, "mirrorsim: this run has too many events (%d) to try the fixes; mirrorsim scenarios verify does that\n", r.Events)
		return nil
	}
	if isTerminal(diag) && r.Events > slowHintEvents {
		fmt.Fprintln(diag, "mirrorsim: repeating the run to look for a known flaw; press Ctrl-C to skip that")
	}
	v, err := explain.Advise(ctx, x.Steps, x.design, x.Options, r)
	if err != nil {
		return nil
	}
	return v
}

// nameFindings looks for the findings behind the first run of each failure. Those of a described run with advice become part of it.
func (j *judgedSource) nameFindings(ctx context.Context) {
	j.findings = map[*assess.Run][]explain.Finding{}
	for _, same := range j.decision.Failures {
		x := same.First
		found := findingsBehind(ctx, j.design, x)
		if x == j.Run && j.advice != nil && x.Causes == nil {
			j.advice.Findings = found
		} else {
			j.findings[x] = found
		}
	}
}

// findingsBehind returns the findings that explain the violations of x. It returns none if x is classified already, is the scenario of a
// finding, or is too large to repeat unasked. The verdict stands without them.
func findingsBehind(ctx context.Context, d *runner.Design, x *assess.Run) []explain.Finding {
	if x.Steps == nil || x.Causes != nil || !x.Violates() || x.Steps.Finding != nil || x.Result.Events > maxHintEvents {
		return nil
	}
	found, err := explain.FindingsBehind(ctx, x.Steps, d, x.Options, x.Result)
	if err != nil {
		return nil
	}
	return found
}

// testsItsSteps reports whether the scenario is a file that tests its own steps, and not a finding or a leader.
func (x *source) testsItsSteps() bool {
	return !x.made && isFile(x.name) && x.written.Finding == nil && x.design.Config.Leader == nil
}

// hasProblems reports whether the report of the described run begins with its problems. Any other failed run is a violation, whose
// events matter most.
func (x *source) hasProblems() bool {
	r := x.Diagnosis
	return !x.made && x.plan.Fails(x.Run) && (len(r.Failures) > 0 || r.Harmed() || x.testsItsSteps())
}
