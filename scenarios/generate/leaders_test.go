package generate

import (
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/leader"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/runner"
)

// The checkers see a hosted leader only through the host's events. If one comes at the wrong time, a check can stop applying, and every
// run still passes.
//
//test:slow
func TestEachPropertyIsExercisedUnderBothLeaders(t *testing.T) {
	testenv.Long(t)
	const seeds = 600
	builtIn := runsThatExercise(t, seeds, nil)
	hosted := runsThatExercise(t, seeds, &protocol.Leader{Name: "reference", Revision: "hardened", New: leader.NewReference})
	for _, p := range property.Properties() {
		got, want := hosted[p.ID], builtIn[p.ID]
		t.Logf("%s: %d runs, and %d with the built-in leader", p.ID, got, want)
		if difference := max(got-want, want-got); want == 0 || difference > want/5 {
			t.Errorf("%s is exercised in %d of %d runs with the reference leader, want within a fifth of %d", p.ID, got, seeds, want)
		}
	}
}

// runsThatExercise counts, by property, the swarm runs under hardened that check it. l is nil for the built-in leader.
func runsThatExercise(t *testing.T, seeds uint64, l *protocol.Leader) map[string]int {
	t.Helper()
	config, err := protocol.Revision("hardened")
	if err != nil {
		t.Fatal(err)
	}
	config.Leader = l
	runs := map[string]int{}
	for seed := range seeds {
		r, err := runner.Run(Generate(seed, faults.Swarm), runner.Options{Protocol: config, CrossCheck: true}.WithLevel(seed, faults.Swarm))
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range r.Verdicts {
			if v.Occasions > 0 {
				runs[v.Property]++
			}
		}
	}
	return runs
}
