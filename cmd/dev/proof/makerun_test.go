package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"

	"mirrorsim/cmd/dev/storedseed"
)

const makeRunLines = 75

// passingSweep matches the command of make run that accepts no failure, with its continuation lines.
var passingSweep = regexp.MustCompile(`(?m)^\S+ sweep .*--protocol hardened(?:.*\\\n)*.*`)

var passingSweepCount = regexp.MustCompile(` sweep --count (\d+) --faults `)

// make run is the first command in the README. It must pass within makeRunLines, and fail when any of the KIP's main rules is disabled.
// Its passing sweep must notice a wrong LME truncation by itself.
func TestMakeRunFailsWithoutEachCoreRule(t *testing.T) {
	x := setUp(t)
	sharedOverlay := filepath.Join(buildDir, "overlay.json")
	makeRun := "make --no-print-directory run MIRRORSIM=" + filepath.Join(t.TempDir(), "mirrorsim") // keeps the defects out of bin/
	shell := func(line, defect string) ([]byte, error) {
		c := exec.CommandContext(t.Context(), "sh", "-c", line)
		c.Dir = x.prover.root
		c.Env = append(withDefect(defect), "GOFLAGS="+os.Getenv("GOFLAGS")+" -overlay="+sharedOverlay, "MAKEFLAGS=")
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
		count := passingSweepCount.FindStringSubmatch(sweep)
		if count == nil {
			t.Fatalf("make run has no sweep of hardened with a count of seeds from 0:\n%s", passed)
		}
		seeds, _ := strconv.ParseUint(count[1], 10, 64) // the pattern matches only digits
		storedseed.Require(t, seeds, func(seed uint64) bool {
			line := fmt.Sprintf(`%s --seed-start %d --count 1 --no-shrink || echo "Error $?"`, sweep, seed)
			out, err := shell(line, "no-lme-truncation")
			return err == nil && violated.Match(out)
		})
	})
	for _, d := range x.coreRules {
		t.Run(d.name, func(t *testing.T) {
			if out, err := shell(makeRun, d.name); err == nil || !violated.Match(out) {
				t.Errorf("want a violation, got %v:\n%s", err, out)
			}
		})
	}
}
