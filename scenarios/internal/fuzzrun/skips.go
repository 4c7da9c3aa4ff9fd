package fuzzrun

import (
	"strings"
	"testing"
)

// skipRecords has the reason for each skipped input.
const skipRecords = "skipped"

const (
	skipShare = 20 // a target may skip one input in this many
	minSkips  = 5  // fewer are never too many, so that a saved input can be replayed alone
)

// Skips describes the inputs of a target that neither passed nor failed. An input counts as often as it ran.
type Skips struct {
	Reasons []string // one for each skipped input
	Inputs  int      // all inputs, including the skipped ones
}

// TooMany reports whether the target is inconclusive.
func (s Skips) TooMany() bool {
	skipped := len(s.Reasons)
	return skipped >= minSkips && skipped*skipShare > s.Inputs
}

// CountSkip notes that an input was skipped. It does not replace [Run.Count].
func (r *Run) CountSkip(t testing.TB, reason string) {
	t.Helper()
	r.Send(t, skipRecords, strings.ReplaceAll(reason, "\n", " "))
}

// Skips returns the skipped inputs of all processes. It returns none in a worker.
func (r *Run) Skips() Skips {
	r.f.Helper()
	return Skips{Reasons: r.Received(skipRecords), Inputs: len(r.Received(countRecords))}
}
