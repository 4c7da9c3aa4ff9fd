package origin

import (
	"testing"

	"mirrorsim/faults"
)

func TestGenerated(t *testing.T) {
	seed := OfSeed(7, faults.Swarm)
	for name, want := range map[string]bool{
		seed:                              true,
		seed + Shrunk + Explored + Shrunk: true,
		Unseeded + Shrunk:                 true,
		Drawn:                             true,
		Fuzzed("runbook") + Shrunk:        true,
		"runbook":                         false,
		"runbook" + Shrunk:                false,
		"runbook" + Explored:              false,
		"seed-2-nodes":                    false,
		"drawn-out-outage":                false,
		"generated-by-our-tool":           false,
	} {
		if Generated(name) != want {
			t.Errorf("Generated(%q) is not %t", name, want)
		}
	}
}

func TestFromExploration(t *testing.T) {
	if !FromExploration("runbook"+Explored+Shrunk) || FromExploration("runbook"+Shrunk) {
		t.Error("only an explored path and its minimized forms come from an exploration")
	}
}

func TestOnlyASeedsOwnScenarioHasItsSeed(t *testing.T) {
	name := OfSeed(7, faults.Swarm)
	if seed, level, ok := Seed(Fuzzed(name)); !ok || seed != 7 || level != faults.Swarm {
		t.Errorf("got %d, %v, %t", seed, level, ok)
	}
	if _, _, ok := Seed(name + Shrunk); ok {
		t.Error("a minimized scenario has a seed")
	}
}
