//go:build unix

package child

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
)

// watchStubborn returns a FIFO for a stubborn leader, and a channel that is closed once it and its child have both ended.
// A process that is left behind makes the test time out.
func watchStubborn(t *testing.T) (string, <-chan struct{}) {
	fifo, gone := filepath.Join(t.TempDir(), "alive"), make(chan struct{})
	if err := syscall.Mkfifo(fifo, 0o600); err != nil {
		t.Fatal(err)
	}
	go func() {
		defer close(gone)
		f := must(os.Open(fifo))
		defer func() { _ = f.Close() }()
		must(io.ReadAll(f))
	}()
	return fifo, gone
}

func wantAlive(t *testing.T, gone <-chan struct{}) {
	t.Helper()
	select {
	case <-gone:
		t.Fatal("the processes ended by themselves")
	default:
	}
}

//test:race
func TestCloseLeavesNoProcess(t *testing.T) {
	fifo, gone := watchStubborn(t)
	p := startFake(t, "stubborn", fifo, patient)
	wantAlive(t, gone)
	p.Close()
	<-gone
	if b := breachOf(newMachine(p), elected); b == nil || !b.Hang {
		t.Errorf("a step after Close gave %#v", b)
	}
}

func TestKilledSimulatorLeavesNoProcess(t *testing.T) {
	fifo, gone := watchStubborn(t)
	simulator := exec.Command(os.Args[0], fakeFlag, "simulator", fifo)
	out := must(simulator.StdoutPipe())
	if err := simulator.Start(); err != nil {
		t.Fatal(err)
	}
	must(bufio.NewReader(out).ReadString('\n'))
	wantAlive(t, gone)
	if err := simulator.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_ = simulator.Wait()
	<-gone
}
