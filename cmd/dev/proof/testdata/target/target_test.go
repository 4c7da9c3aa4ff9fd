// Package target has the tests that dev/proof -score builds with the defects in them.
package target

import (
	"fmt"
	"os"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/faults"
	"mirrorsim/scenarios/mirrortest"
	"mirrorsim/scenarios/runner"
)

// unminimized ends the process at the first failure, because only the time to detect it is measured.
type unminimized struct {
	*rapid.T
	scenario fmt.Stringer
}

func (unminimized) Logf(string, ...any) {}

func (t unminimized) Fatalf(string, ...any) {
	path := os.TempDir() + "/drawn.scn"
	if err := os.WriteFile(path, []byte(t.scenario.String()), 0o600); err != nil {
		t.T.Fatal(err)
	}
	fmt.Println("mirrorsim run", runner.Quoted(path))
	os.Exit(1)
}

func TestRapid(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := mirrortest.Scenarios(faults.Swarm).Draw(t, "scenario")
		mirrortest.Run(unminimized{t, s}, s, mirrortest.Protocol("hardened"))
	})
}

func FuzzHardened(f *testing.F) {
	mirrortest.Fuzz(f, faults.Swarm, mirrortest.Protocol("hardened"))
}
