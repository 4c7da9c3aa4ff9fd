package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestThreadsLeaveRoomUnderAnAddressSpaceLimit(t *testing.T) {
	sweeps(t)
	program := filepath.Join(t.TempDir(), "mirrorsim")
	if out, err := exec.CommandContext(t.Context(), "go", "build", "-o", program, ".").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	const script = `ulimit -v 2000000; exec "$0" scenarios verify "$1" --seeds 40`
	for range 3 {
		run := exec.CommandContext(t.Context(), "sh", "-c", script, program, typedInputs+"threads-use-the-limit.scn")
		run.Env = append(os.Environ(), "GOMAXPROCS=8")
		if out, err := run.CombinedOutput(); err != nil {
			t.Fatalf("%v: %.1000s", err, out)
		}
	}
}
