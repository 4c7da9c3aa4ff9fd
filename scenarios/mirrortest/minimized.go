package mirrortest

import (
	"os"
	"sync"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// minimized is the result of minimizing a failure and saving its scenario.
type minimized struct {
	scenario *format.Scenario
	heading  string
	path     string
	saveErr  error
}

// failureKey is equal for two failures only if they can share one saved scenario.
type failureKey struct {
	test     string // stands for the test's Go code, which cannot be compared
	scenario string // with its protocol and schedule
	hash     uint64
	problem  string
	isNew    bool
	tempDir  string
}

// awaitingRepeat maps the failureKey of each failure that rapid has logged once to its minimized.
var awaitingRepeat sync.Map

// minimizeOnce minimizes and saves the failure. rapid runs a fresh failure once for its fail file and again for the test's log, so
// the second report takes the result of the first.
func (f *failure) minimizeOnce() minimized {
	if !f.underRapid {
		return f.minimizeAndSave()
	}
	key := failureKey{
		test:     f.test,
		scenario: runner.Baked(f.scenario, f.design, f.result.Result).String(),
		hash:     f.result.Hash,
		problem:  f.problem.String(),
		isNew:    f.isNew,
		tempDir:  os.TempDir(),
	}
	if first, ok := awaitingRepeat.LoadAndDelete(key); ok {
		return first.(minimized)
	}
	m := f.minimizeAndSave()
	awaitingRepeat.Store(key, m)
	return m
}

func (f *failure) minimizeAndSave() minimized {
	s, heading := f.minimize()
	path, err := save(s)
	return minimized{scenario: s, heading: heading, path: path, saveErr: err}
}
