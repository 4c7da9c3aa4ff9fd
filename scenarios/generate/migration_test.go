package generate

import (
	"slices"
	"testing"

	"mirrorsim/faults"
	"mirrorsim/scenarios/format"
)

func TestMigrationsChangeSourceConfigsBeforeAndAfterTheStart(t *testing.T) {
	var before, after int
	for seed := range uint64(500) {
		s := Generate(seed, faults.Swarm)
		if !s.Clusters[0].Unmodified {
			continue
		}
		start := slices.IndexFunc(s.Steps, func(step format.Step) bool {
			_, ok := step.Do.(*format.Operate)
			return ok
		})
		for i, step := range s.Steps {
			switch config, ok := step.Do.(*format.Config); {
			case !ok || config.On != s.Clusters[0].Name:
			case i < start:
				before++
			default:
				after++
			}
		}
	}
	if before == 0 || after == 0 {
		t.Errorf("%d config changes before the first start and %d after it, want some of each", before, after)
	}
}
