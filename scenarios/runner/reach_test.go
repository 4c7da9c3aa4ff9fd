package runner

import (
	"testing"

	"mirrorsim/faults"
	"mirrorsim/model/point"
	"mirrorsim/model/record"
)

// What a run has come to: a crash between two effects counts at its point, and a fault in every state that a partition is in.
func TestReach(t *testing.T) {
	r := play(t, mirroring+`fault crash there for 5s at-point stop.epoch-bumped
fault pause b1 for 1s
fault crash a1 for 1s
stop t in B/m
until state B/t-0=STOPPED
until quiet
`, nil).Reach
	stopped := r.Edges[record.Mirroring][record.Stopping]
	if r.Crashes[point.EpochBumped] != 1 || r.Points[point.EpochBumped] < 2 || stopped != 1 || r.Edges[record.Stopping][record.Stopped] != 1 {
		t.Errorf("crashes %v, points %v, %d stops", r.Crashes, r.Points, stopped)
	}
	sum := 0
	for _, n := range r.Crashes {
		sum += n
	}
	if sum != 1 || r.Kinds[faults.Crash] != 2 || r.Kinds[faults.Pause] != 1 || r.Kinds[faults.Cut] != 0 {
		t.Errorf("crashes %v, kinds %v", r.Crashes, r.Kinds)
	}
	crash, pause := r.Pairs[faults.Crash], r.Pairs[faults.Pause]
	if crash[record.Mirroring] != 1 || crash[record.Stopping] != 1 || pause[record.Mirroring] != 1 {
		t.Errorf("crash %v, pause %v", crash, pause)
	}
}
