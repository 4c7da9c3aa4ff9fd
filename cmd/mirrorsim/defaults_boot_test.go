package main

import "testing"

// Without a quiet start, the first step of each file reaches a broker that has not read its metadata under some of these seeds.
func TestNoSeedLetsTheFirstStepOvertakeTheBoot(t *testing.T) {
	sweeps(t)
	wantText(t, "run --strict --seeds 60 testdata/results/july/stop-by-the-starts-pattern.scn", exitUnknown, "was refused")
	wantText(t, "run --seeds 60 testdata/verdicts/new-inputs-below-initial-offset.scn", 0, "was refused")
}
