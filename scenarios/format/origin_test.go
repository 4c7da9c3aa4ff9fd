package format

import (
	"testing"

	"mirrorsim/faults"
)

func TestGenerated(t *testing.T) {
	seed := SeedName(7, faults.Swarm)
	for name, want := range map[string]bool{
		seed: true,
		seed + ShrunkSuffix + ExploredSuffix + ShrunkSuffix: true,
		UnseededName + ShrunkSuffix:                         true,
		DrawnName:                                           true,
		FuzzedName("runbook") + ShrunkSuffix:                true,
		"runbook":                                           false,
		"runbook" + ShrunkSuffix:                            false,
		"runbook" + ExploredSuffix:                          false,
		"seed-2-nodes":                                      false,
		"drawn-out-outage":                                  false,
		"generated-by-our-tool":                             false,
	} {
		if IsGenerated(name) != want {
			t.Errorf("Generated(%q) is not %t", name, want)
		}
	}
}

func TestFromExploration(t *testing.T) {
	if !IsExplored("runbook"+ExploredSuffix+ShrunkSuffix) || IsExplored("runbook"+ShrunkSuffix) {
		t.Error("only an explored path and its minimized forms come from an exploration")
	}
}

func TestOnlyASeedsOwnScenarioHasItsSeed(t *testing.T) {
	name := SeedName(7, faults.Swarm)
	if seed, level, ok := ParseSeedName(FuzzedName(name)); !ok || seed != 7 || level != faults.Swarm {
		t.Errorf("got %d, %v, %t", seed, level, ok)
	}
	if _, _, ok := ParseSeedName(name + ShrunkSuffix); ok {
		t.Error("a minimized scenario has a seed")
	}
}
