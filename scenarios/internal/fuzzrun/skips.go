package fuzzrun

import (
	"encoding/json"
	"testing"
)

// skipRecords has each Skip, as JSON.
const skipRecords = "skipped"

const (
	skipShare = 20 // a target may skip one input in this many
	minSkips  = 5  // that share applies from this many skips
)

// Skip is an input that neither passed nor failed.
type Skip struct {
	Reason  string
	Command string // repeats the input
}

// Skips describes the skipped inputs of a target. An input counts as often as it ran.
type Skips struct {
	Skipped  []Skip
	Inputs   int  // all inputs, including the skipped ones
	Selected bool // -run has selected single inputs, so they need not decide anything
}

// TooMany reports whether the target is inconclusive.
func (s Skips) TooMany() bool {
	skipped := len(s.Skipped)
	if skipped > 0 && skipped == s.Inputs && !s.Selected {
		return true
	}
	return skipped >= minSkips && skipped*skipShare > s.Inputs
}

// CountSkip notes that an input was skipped. It does not replace [Run.Count].
func (r *Run) CountSkip(t testing.TB, skip Skip) {
	t.Helper()
	record, err := json.Marshal(skip)
	must(t, err)
	r.Send(t, skipRecords, string(record))
}

// Skips returns the skipped inputs of all processes. It returns none in a worker.
func (r *Run) Skips() Skips {
	r.f.Helper()
	skips := Skips{
		Inputs:   len(r.Received(countRecords)),
		Selected: !Selects(r.f.Name()) && selectsInputs(flagValue("test.run"), r.f.Name()), // the fuzzer ignores -run
	}
	for _, record := range r.Received(skipRecords) {
		var skip Skip
		must(r.f, json.Unmarshal([]byte(record), &skip))
		skips.Skipped = append(skips.Skipped, skip)
	}
	return skips
}
