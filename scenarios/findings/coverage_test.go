package findings_test

import (
	"slices"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

// TestFindingsCoverGeneratedRuns wants a finding for every property that a published revision violates in random runs.
func TestFindingsCoverGeneratedRuns(t *testing.T) {
	testenv.Long(t)
	for _, revision := range []string{"add-remove", "start-stop", "aligned"} {
		o := runner.Options{Protocol: design(t, &format.Scenario{}, revision).Config}
		seeds := map[string]uint64{} // by violated property
		for seed := range uint64(24) {
			r, err := runner.Run(generate.Generate(seed, faults.Swarm), o.WithLevel(seed, faults.Swarm))
			if err != nil {
				t.Fatal(err)
			}
			for _, property := range r.ViolatedProperties() {
				seeds[property] = seed
			}
		}
		for property, seed := range seeds {
			if !slices.ContainsFunc(findings.All(), func(f catalogue.File) bool { return lists(parse(t, f.Source), revision, property) }) {
				t.Errorf("no finding shows %s: mirrorsim run --seed %d --faults swarm --protocol %s", property, seed, revision)
			}
		}
		if len(seeds) < 3 {
			t.Errorf("%s violates only %d properties, so these seeds show too little", revision, len(seeds))
		}
	}
}
