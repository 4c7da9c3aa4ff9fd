package runner

import (
	"slices"
	"strings"

	"mirrorsim/scenarios/format"
)

// scheduleHint returns the advice on expectations that hold on the default schedule, and that have failed under a seed. No seed checks
// a line with "on-schedule calm", so that is never offered where it could hide harm to records.
func (r *Result) scheduleHint() string {
	const hint = "it holds on the default schedule, so look for a missing `until`"
	if slices.ContainsFunc(r.Failures, checksRecords) || !r.Table().Harmless() {
		return hint
	}
	return hint + ", or add on-schedule calm if it depends on timing"
}

// checksRecords reports whether f is an expectation about lost or skipped records, or about exactly-once processing.
func checksRecords(f Failure) bool {
	keyword, _, _ := strings.Cut(strings.TrimPrefix(f.Text, "expect "), " ")
	switch keyword {
	case "no-loss", "passed-over", "exactly-once":
		return true
	case format.CopiedAgain.String(): // the only heading of the loss report that harms no client
		return false
	}
	return slices.ContainsFunc(format.Headings(), func(h format.Heading) bool { return h.String() == keyword })
}
