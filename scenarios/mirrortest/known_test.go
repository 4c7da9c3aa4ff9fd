package mirrortest

import (
	"path/filepath"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
)

func TestAllowKnownPassesAndNamesAFinding(t *testing.T) {
	testenv.Long(t)
	r := &recorder{TB: t}
	result := RunNamed(r, "two-way-patterns", Protocol("aligned"), AllowKnown())
	if !result.Violated() || !strings.Contains(r.log.String(), "two-way-patterns: 1 run") {
		t.Errorf("log:\n%s", &r.log)
	}
}

func TestAllowKnownFailsOnTheTestsOwnOption(t *testing.T) {
	testenv.Long(t)
	report := failureOf(t, func(r *recorder) { RunFile(r, failback, Protocol("aligned", "epoch-source=leader"), AllowKnown()) })
	if !strings.Contains(report, "is new: the run does not fail this way without epoch-source=leader") || saved(t, report) == nil {
		t.Error(report)
	}
}

func TestAllowKnownWithRapid(t *testing.T) {
	testenv.Long(t)
	rapid.Check(t, func(t *rapid.T) {
		Run(t, Scenarios(faults.Light).Draw(t, "scenario"), Protocol("aligned"), AllowKnown())
	})
}

// A fuzz input drops the expectations of its base and adds a liveness phase, so its failure is not exactly that of the file.
func TestAllowKnownAcceptsTheLimitsAsFuzzInputs(t *testing.T) {
	testenv.Long(t)
	limits, err := filepath.Glob("../corpus/limits/*.scn")
	must(t, err)
	z := newFuzzer(t, faults.Swarm, Protocol("hardened"), AllowKnown(), StartFrom(limits...))
	for i, path := range limits {
		t.Run(filepath.Base(path), func(t *testing.T) { z.check(t, z.trialOf(t, numberOf(z.bases[i]), nil)) })
	}
	if len(z.known) == 0 {
		t.Errorf("none of %d files reaches a known limit", len(limits))
	}
}

func TestStrictRefusesAnUnconfirmedRun(t *testing.T) {
	testenv.Long(t)
	file, err := filepath.Abs("../explain/testdata/unconfirmed.scn")
	if err != nil {
		t.Fatal(err)
	}
	RunFile(t, file, AllowKnown())
	RunNamed(t, "election-in-stopping", Protocol("aligned"), AllowKnown(), Strict())
	wantAll(t, failureOf(t, func(r *recorder) { RunFile(r, file, AllowKnown(), Strict()) }),
		"UNCONFIRMED a violation has the same fix as stop-that-runs-again", "has an unconfirmed failure in strict mode")
}
