package explore

import (
	"testing"

	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/runner"
)

// Under start-stop a follower repeats an out-of-range fetch forever. Time must still pass in an explored world, which has no latency.
func TestOutOfRangeLoopEndsWithoutLatency(t *testing.T) {
	file, err := findings.Find("replica-that-missed-the-alignment")
	if err != nil {
		t.Fatal(err)
	}
	s, err := file.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	s.Revision, s.Settings = "start-stop", nil
	if s, err = explorable(s, 0); err != nil {
		t.Fatal(err)
	}
	polls := 0 // one per few thousand inputs
	r, err := runner.Run(s, runner.Options{Stop: func() bool { polls++; return polls > 200 }})
	if err != nil || r.Stopped {
		t.Fatalf("the run does not end (error: %v)", err)
	}
}
