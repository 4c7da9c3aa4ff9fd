package runner

import (
	"testing"

	"mirrorsim/scenarios/format"
)

// designOf is the default revision, or the newer seed with changes, as a sweep takes it.
func designOf(t *testing.T, sets ...string) *Design {
	t.Helper()
	revision := ""
	if len(sets) > 0 {
		revision = "start-stop"
	}
	d, err := Choose(&format.Scenario{}, revision, sets)
	if err != nil {
		t.Fatal(err)
	}
	return d
}
