package main

import (
	"encoding/json"
	"errors"
	"os/exec"
	"slices"
	"testing"

	"mirrorsim/scenarios/explain"
)

// limitProperties are the properties that the known limits of hardened violate.
var limitProperties = []string{
	"client-records", "client-transactions", "consumer-progress", "electable-complete", "exact-cut", "group-offset", "log-matching",
	"metadata-sync", "promotion-keeps",
}

// A known limit is recognized by its mechanism, so it excuses no defect that violates the same property.
func TestDefectsAreNoKnownLimits(t *testing.T) {
	x := setUp(t)
	for _, property := range limitProperties {
		proofs := slices.DeleteFunc(slices.Clone(x.all), func(p *proof) bool { return p.property != property || p.defect == nil })
		if len(proofs) == 0 {
			t.Errorf("no defect violates %s", property)
		}
		for _, p := range proofs {
			t.Run(property+"/"+p.wrong(), func(t *testing.T) {
				t.Parallel()
				requireNewFailure(t, x.prover, p)
			})
		}
	}
}

// requireNewFailure runs the scenario of p with its defect under --allow-known. No violation may be put down to a limit.
func requireNewFailure(t *testing.T, v *prover, p *proof) {
	t.Helper()
	c := v.command(p.scenario, nil, environment(p))
	c.Args = []string{c.Args[0], "scenarios", "verify", p.scenario, "--allow-known", "--seeds", "0", "--json"}
	out, err := c.Output()
	if exit := new(exec.ExitError); !errors.As(err, &exit) || exit.ExitCode() != 1 {
		t.Fatalf("got %v, want exit status 1:\n%s", err, out)
	}
	var report struct{ Findings []explain.Finding }
	if err := json.Unmarshal(out, &report); err != nil {
		t.Fatal(err)
	}
	for _, f := range report.Findings {
		if f.Limit {
			t.Errorf("the defect is taken for %v", f)
		}
	}
}
