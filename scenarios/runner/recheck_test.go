package runner

import (
	"math"
	"testing"

	"mirrorsim/checkers/liveness"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/generate"
)

// After every turn of a run, the fast predicate gives the answer of liveness.Quiet, from the run's own hint and from any other.
func TestIsQuietAgreesWithQuiet(t *testing.T) {
	testenv.Long(t)
	const seeds = 4
	var quietTurns, busyTurns, resumedTurns int
	for seed := range uint64(seeds) {
		r, err := Prepare(generate.Generate(seed, faults.Swarm), Options{Protocol: designOf(t).Config}.WithLevel(seed, faults.Swarm))
		if err != nil {
			t.Fatal(err)
		}
		if err := r.Boot(); err != nil {
			t.Fatal(err)
		}
		for r.Begin(); r.Turn(); {
			if checkQuiet(t, r, seed) {
				quietTurns++
			} else {
				busyTurns++
			}
			if r.At.quietHint > 0 {
				resumedTurns++
			}
		}
	}
	if quietTurns == 0 || busyTurns == 0 || resumedTurns == 0 {
		t.Errorf("%d quiet turns, %d busy ones and %d with a hint: want some of each", quietTurns, busyTurns, resumedTurns)
	}
}

// checkQuiet compares the answers at one moment, and returns that of liveness.Quiet.
func checkQuiet(t *testing.T, r *Execution, seed uint64) bool {
	t.Helper()
	l := r.Ledger()
	want, why := liveness.Quiet(l)
	if got := r.judge.view().isQuiet(); got != want {
		t.Fatalf("seed %d at %v: isQuiet() = %v, but Quiet() = %v, %q", seed, r.World.Now(), got, want, why)
	}
	count := uint(len(l.Sorted))
	for _, hint := range []uint{0, 1, count / 2, count - 1, count, math.MaxUint} {
		if got, _ := liveness.QuietFrom(l, hint); got != want {
			t.Fatalf("seed %d at %v: QuietFrom(%d) = %v, but Quiet() = %v, %q", seed, r.World.Now(), hint, got, want, why)
		}
	}
	return want
}
