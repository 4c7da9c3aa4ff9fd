package generate

import (
	"slices"
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// Safety properties about data, transactions or offsets are exercised in half of the swarm runs, and all others in a tenth.
func TestSwarmExercisesEveryProperty(t *testing.T) {
	testenv.Long(t)
	const seeds = 600
	hardened, err := protocol.Revision("hardened")
	if err != nil {
		t.Fatal(err)
	}
	runs := map[string]int{}
	for seed := range uint64(seeds) {
		r, err := runner.Run(Generate(seed, faults.Swarm), runner.Options{Protocol: hardened, CrossCheck: true}.WithLevel(seed, faults.Swarm))
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range r.Verdicts {
			if v.Occasions > 0 {
				runs[v.Property]++
			}
		}
	}
	aboutMetadata := []string{"metadata-sync", "failover-available", "safe-discovery", "promoted-configs"}
	for _, p := range property.Properties() {
		got, want := 100*runs[p.ID]/seeds, 50
		if p.Liveness || slices.Contains(aboutMetadata, p.ID) {
			want = 10
		}
		if p.ID == property.ExactlyOnce.String() { // only a share of the seeds has a processor
			want = 5
		}
		t.Logf("%s: %d%%", p.ID, got)
		if got < want {
			t.Errorf("%s is exercised in %d%% of the runs, want at least %d%%", p.ID, got, want)
		}
	}
}

// A transactional producer has no deadline, so a step that waited for one could time out under the generator's own faults.
func TestNoStepWaitsForATransactionalProducer(t *testing.T) {
	for seed := range uint64(300) {
		g := generator{s: Generate(seed, faults.Swarm)}
		producers := g.clients(format.Transactional, "")
		for i, step := range g.s.Steps {
			if slices.Contains(producers, clientOf(step.Do)) && g.s.Steps[i+1].When.Kind != format.At {
				t.Fatalf("seed %d waits for %q", seed, step.String())
			}
		}
	}
}
