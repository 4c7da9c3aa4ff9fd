//go:build unix

package main

import (
	"bytes"
	"net"
	"os"
	"os/exec"
	"syscall"
	"testing"
)

// The test runs itself as mirrorsim, and sends the signal while the import waits for a broker.
//
//test:race
func TestSignalEndsAnImport(t *testing.T) {
	if address := os.Getenv("MIRRORSIM_TEST_IMPORT"); address != "" {
		os.Exit(execute(t.Context(), []string{"plan", "import", "--mirror-bootstrap", address, "--state", "FAILED"}, os.Stdout, os.Stderr))
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = listener.Close() }()
	var out bytes.Buffer
	child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestSignalEndsAnImport$")
	child.Env, child.Stdout = append(os.Environ(), "MIRRORSIM_TEST_IMPORT="+listener.Addr().String()), &out
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		if conn, err := listener.Accept(); err == nil {
			_, _ = child.Process.Signal(syscall.SIGTERM), conn.Close()
		}
	}()
	err = child.Wait()
	if child.ProcessState.Sys().(syscall.WaitStatus).Signal() != syscall.SIGTERM || out.Len() > 0 {
		t.Errorf("%v, after printing %q", err, &out)
	}
}
