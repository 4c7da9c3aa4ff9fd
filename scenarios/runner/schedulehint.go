package runner

import (
	"slices"

	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/failure"
)

// scheduleHint returns the advice on expectations that hold on the default schedule, and that have failed under a seed. No seed checks
// a line with "on-schedule calm", so that is never offered where it could hide harm to records.
func (r *Result) scheduleHint() string {
	const fact = "it holds on the default schedule"
	const hint = fact + ", so look for a missing `until`"
	table, aboutRecords := r.Table(), slices.ContainsFunc(r.failures(), checksRecords)
	switch {
	case aboutRecords && slices.ContainsFunc(table.Losses, func(x result.Loss) bool { return x.InFlight }): // no step can avoid that
		return fact
	case aboutRecords || !table.Harmless():
		return hint
	}
	return hint + ", or add on-schedule calm if it depends on timing"
}

// checksRecords reports whether f is an expectation about lost or skipped records, or about exactly-once processing.
func checksRecords(f failure.Failure) bool {
	_, exactlyOnce := failure.Expected[format.ExactlyOnce](f.Facts)
	return exactlyOnce || f.CountsLosses()
}
