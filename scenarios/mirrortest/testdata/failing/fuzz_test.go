package failing

import (
	"flag"
	"os"
	"path/filepath"
	"testing"
	"time"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/model/event"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/mirrortest"
	"mirrorsim/scenarios/runner"
)

var (
	hardened     = mirrortest.Protocol("hardened")
	fromFailback = mirrortest.StartFrom(filepath.Join("testdata", "failback.scn"))
)

// FuzzPasses has more bases than the fuzzer starts from.
func FuzzPasses(f *testing.F) {
	mirrortest.Fuzz(f, faults.None, hardened, fromFailback, mirrortest.Seeds(20), mirrortest.AllowKnown())
}

// FuzzEarly fails at a starting input.
func FuzzEarly(f *testing.F) { mirrortest.Fuzz(f, faults.Light, first, noCrash) }

// FuzzLate passes its starting inputs, and fails once a mutation has selected a built-in scenario with a crash.
func FuzzLate(f *testing.F) { mirrortest.Fuzz(f, faults.None, hardened, noCrash) }

// FuzzEdited passes its only starting input, and fails once an edit has added a crash.
func FuzzEdited(f *testing.F) { mirrortest.Fuzz(f, faults.Swarm, hardened, fromFailback, noCrash) }

func fromFinding(f *testing.F) mirrortest.Option {
	file, _ := findings.Find("two-way-patterns")
	if err := os.WriteFile("finding.scn", file.Source, 0o600); err != nil {
		f.Fatal(err)
	}
	return mirrortest.StartFrom("finding.scn")
}

func FuzzFinding(f *testing.F) { mirrortest.Fuzz(f, faults.None, aligned, fromFinding(f)) }

func FuzzKnownFinding(f *testing.F) {
	mirrortest.Fuzz(f, faults.None, aligned, fromFinding(f), mirrortest.AllowKnown())
}

// slowInWorker delays the nth run of a fuzzing worker by more than the time that the worker has for it.
func slowInWorker(nth int) mirrortest.Option {
	return mirrortest.Invariants(runner.Invariant{Name: "slow", NewCheck: func() runner.EventCheck {
		if nth--; nth == 0 && flag.Lookup("test.fuzzworker").Value.String() == "true" {
			time.Sleep(4500 * time.Millisecond)
		}
		return func(*checkers.Ledger, *event.Event) error { return nil }
	}})
}

func FuzzSlow(f *testing.F) { mirrortest.Fuzz(f, faults.None, hardened, fromFailback, slowInWorker(1)) }

// FuzzSlowToClassify has a new failure, and its worker runs out of time while it looks for a known cause.
func FuzzSlowToClassify(f *testing.F) {
	wrong := mirrortest.Protocol("aligned", "epoch-source=leader")
	mirrortest.Fuzz(f, faults.None, wrong, fromFailback, mirrortest.AllowKnown(), slowInWorker(2))
}

// FuzzWithoutProtocol fails at its starting input, so that the report names the protocol.
func FuzzWithoutProtocol(f *testing.F) {
	never := runner.Invariant{Name: "never", AtEnd: func(*checkers.Ledger) error { return os.ErrInvalid }}
	mirrortest.Fuzz(f, faults.None, fromFailback, mirrortest.Invariants(never))
}
