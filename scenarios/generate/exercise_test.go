package generate

import (
	"slices"
	"testing"

	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
)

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
