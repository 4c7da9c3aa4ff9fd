package memory

import (
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"testing"
)

// The test runs itself, because a process cannot raise its limit again.
//
//test:race
func TestGuardActsBeforeTheLimit(t *testing.T) {
	const free, refused = 2 << 30, 42
	if os.Getenv("MIRRORSIM_TEST_GUARD") == "" {
		if limit := addressSpaceLimit(); limit != 0 && limit < addressSpace()+2*free {
			t.Skip("ulimit -v leaves no room for the test")
		}
		child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestGuardActsBeforeTheLimit$", "-test.timeout=1m")
		child.Env = append(os.Environ(), "MIRRORSIM_TEST_GUARD=1")
		if out, _ := child.CombinedOutput(); child.ProcessState.ExitCode() != refused {
			t.Errorf("%v:\n%.1000s", child.ProcessState, out)
		}
		return
	}
	start := addressSpace()
	if err := syscall.Setrlimit(syscall.RLIMIT_AS, &syscall.Rlimit{Cur: start + free, Max: start + free}); err != nil {
		t.Fatal(err)
	}
	exhausted := make(chan uint64)
	Guard(func(limit uint64) { exhausted <- limit })
	var live [][]byte // never written, so it takes only address space
	for addressSpace() < start+free/100*(refuseAt+5) {
		live = append(live, make([]byte, 16<<20))
	}
	if <-exhausted == start+free {
		os.Exit(refused)
	}
	runtime.KeepAlive(live)
}
