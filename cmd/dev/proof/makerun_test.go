package main

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"mirrorsim/cmd/dev/overlay"
)

const makeRunLines = 75

// passingSweep matches the command of make run that accepts no failure, with its continuation lines.
var passingSweep = regexp.MustCompile(`(?m)^\S+ sweep .*--protocol hardened(?:.*\\\n)*.*`)

// make run is the first command in the README. It must pass within makeRunLines, and fail when any of the KIP's main rules is disabled.
// Its passing sweep must notice a wrong LME truncation by itself.
//
//test:slow
func TestMakeRunFailsWithoutEachCoreRule(t *testing.T) {
	if testing.Short() {
		t.Skip("builds mirrorsim with several defects")
	}
	root, err := moduleRoot()
	if err != nil {
		t.Fatal(err)
	}
	defects, err := readBatch("testdata/core-rules")
	if err != nil {
		t.Fatal(err)
	}
	o := planted{overlay.New(root)}
	if err := o.plant(defects); err != nil {
		t.Fatal(err)
	}
	list, err := o.Write(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	makeRun := "make --no-print-directory run MIRRORSIM=" + filepath.Join(t.TempDir(), "mirrorsim") // keeps the defects out of bin/
	shell := func(line, defect string) ([]byte, error) {
		c := exec.CommandContext(t.Context(), "sh", "-c", line)
		c.Dir = root
		c.Env = append(os.Environ(), "GOFLAGS="+os.Getenv("GOFLAGS")+" -overlay="+list, "MAKEFLAGS=", defectVariable+"="+defect)
		return c.CombinedOutput()
	}
	passed, err := shell(makeRun, "")
	if err != nil {
		t.Fatalf("without a defect: %v\n%s", err, passed)
	}
	if lines := bytes.Count(passed, []byte("\n")); lines > makeRunLines {
		t.Errorf("make run prints %d lines, want at most %d:\n%s", lines, makeRunLines, passed)
	}
	violated := regexp.MustCompile(`(?m)^(NEW: |\S+:\d+: )?VIOLATED (?s:.*)\bError 1$`) // make ends with the exit status
	t.Run("passing sweep", func(t *testing.T) {
		sweep := string(passingSweep.Find(passed))
		if out, err := shell(sweep+` --no-shrink || echo "Error $?"`, "no-lme-truncation"); err != nil || !violated.Match(out) {
			t.Errorf("%q: want a violation, got %v:\n%s", sweep, err, out)
		}
	})
	for _, d := range defects {
		t.Run(d.name, func(t *testing.T) {
			if out, err := shell(makeRun, d.name); err == nil || !violated.Match(out) {
				t.Errorf("want a violation, got %v:\n%s", err, out)
			}
		})
	}
}
