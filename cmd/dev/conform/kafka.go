package main

import (
	"bufio"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

//go:embed harness/Harness.java
var harnessSource []byte

// oracle runs a sequence on an empty log and returns one answer per operation.
type oracle func([]op) ([]string, error)

// withKafka starts the Java harness in a temporary directory, calls use, and cleans up.
func withKafka(classPath string, stderr io.Writer, use func(oracle) error) (err error) {
	dir, err := os.MkdirTemp("", "mirrorsim-conform")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	source := filepath.Join(dir, "Harness.java")
	if err := os.WriteFile(source, harnessSource, 0o600); err != nil {
		return err
	}
	java := exec.Command("java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", classPath, source, dir)
	java.Stderr = stderr
	in, err := java.StdinPipe()
	if err != nil {
		return err
	}
	out, err := java.StdoutPipe()
	if err != nil {
		return err
	}
	if err := java.Start(); err != nil {
		return err
	}
	lines := bufio.NewReader(out)
	err = use(func(ops []op) ([]string, error) { return ask(in, lines, ops) })
	return errors.Join(err, in.Close(), java.Wait())
}

func ask(in io.Writer, out *bufio.Reader, ops []op) ([]string, error) {
	var request strings.Builder
	for _, o := range ops {
		fmt.Fprintln(&request, o)
	}
	if _, err := fmt.Fprintln(in, request.String()); err != nil {
		return nil, fmt.Errorf("writing to the Java harness: %w", err)
	}
	answers := make([]string, len(ops))
	for i := range answers {
		line, err := out.ReadString('\n')
		if err != nil {
			return nil, fmt.Errorf("reading from the Java harness: %w", err)
		}
		answers[i] = strings.TrimSpace(line)
	}
	return answers, nil
}
