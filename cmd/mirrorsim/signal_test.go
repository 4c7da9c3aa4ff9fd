//go:build unix

package main

import (
	"context"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/spf13/cobra"
)

// The test runs itself as a command that gets a signal while it writes a file.
func TestSignalLeavesNoTemporaryFile(t *testing.T) {
	signals := map[string]syscall.Signal{"INT": syscall.SIGINT, "TERM": syscall.SIGTERM, "HUP": syscall.SIGHUP}
	if name := os.Getenv("MIRRORSIM_TEST_SIGNAL"); name != "" {
		writeUntilSignal(t, signals[name])
		return
	}
	if signal.Ignored(syscall.SIGHUP) { // under nohup, the child would ignore it too
		delete(signals, "HUP")
	}
	for name := range signals {
		dir := t.TempDir()
		child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestSignalLeavesNoTemporaryFile$", "-test.timeout=1m")
		child.Env = append(os.Environ(), "MIRRORSIM_TEST_SIGNAL="+name, "MIRRORSIM_TEST_OUTPUT="+filepath.Join(dir, "out"))
		out, err := child.CombinedOutput()
		if left, _ := os.ReadDir(dir); err != nil || len(left) > 0 {
			t.Errorf("SIG%s: %v, leaving %v: %s", name, err, left, out)
		}
	}
}

func TestClosedPipeLeavesNoTemporaryFile(t *testing.T) {
	if file := os.Getenv("MIRRORSIM_TEST_OUTPUT"); file != "" {
		os.Exit(execute(t.Context(), []string{"run", "--verbose", "--history", file}, os.Stdout, os.Stderr))
	}
	reader, writer, err := os.Pipe()
	noError(t, err)
	noError(t, reader.Close())
	dir := t.TempDir()
	child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestClosedPipeLeavesNoTemporaryFile$")
	child.Env, child.Stdout = append(os.Environ(), "MIRRORSIM_TEST_OUTPUT="+filepath.Join(dir, "out")), writer
	err = child.Run()
	noError(t, writer.Close())
	if left, _ := os.ReadDir(dir); len(left) != 1 || left[0].Name() != "out" {
		t.Errorf("%v, leaving %v instead of the history", err, left)
	}
}

func writeUntilSignal(t *testing.T, s syscall.Signal) {
	t.Helper()
	c := &cobra.Command{}
	c.SetContext(t.Context())
	noError(t, interruptible(c, func(ctx context.Context, _, _ io.Writer) error {
		out, err := openOutput(os.Getenv("MIRRORSIM_TEST_OUTPUT"))
		noError(t, err)
		defer out.Discard()
		noError(t, syscall.Kill(os.Getpid(), s))
		<-ctx.Done()
		return nil
	}))
}
