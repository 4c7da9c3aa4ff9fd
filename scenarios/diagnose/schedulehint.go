package diagnose

import (
	"context"
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Hint says how the failure of d depends on its schedule, or is "". d is the run of s with o. It repeats that run a few times.
func (d *Diagnosis) Hint(ctx context.Context, s *format.Scenario, o runner.Options, defaultSchedulePasses bool) string {
	hint := PhaseNote(ctx, s, o, d.Result)
	onlyExpectations := !runner.AnyIs(d.Verdicts, property.Violated) && len(d.Failures) > 0 && !d.Failures[0].Unfinished()
	if hint == "" && defaultSchedulePasses && onlyExpectations {
		return d.scheduleHint()
	}
	return hint
}

// scheduleHint returns the advice on expectations that hold on the default schedule, and that have failed under a seed. No seed checks
// a line with "on-schedule calm", so that is never offered where it could hide harm to records.
func (d *Diagnosis) scheduleHint() string {
	const fact = "it holds on the default schedule"
	if slices.ContainsFunc(d.Failures, checksRecords) || !d.Table().Harmless() {
		return fact
	}
	return fact + ", so add on-schedule calm if it is meant to depend on timing"
}

// checksRecords reports whether f is an expectation about lost or skipped records, or about exactly-once processing.
func checksRecords(f runner.Failure) bool {
	_, exactlyOnce := f.Do().(format.ExactlyOnce)
	return exactlyOnce || f.CountsLosses()
}
