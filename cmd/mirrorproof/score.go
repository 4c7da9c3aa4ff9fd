package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

const blockSeeds = 50 // seeds per sweep; those of a sweep that fails are then run one by one

// Failures that are not the violation of a property.
const (
	hang     = "(hang)"
	panicked = "(panic)"
)

// scorer measures how soon a swarm sweep of hardened detects each defect of a batch.
type scorer struct {
	*prover
	start, count uint64
	timeout      time.Duration // of one run
	keep         bool
}

// score prints a row for each defect in dir and the total. It reports whether all were detected.
func (s *scorer) score(out io.Writer, dir string) (bool, error) {
	root, err := moduleRoot()
	if err != nil {
		return false, err
	}
	defects, err := readBatch(dir)
	if err != nil {
		return false, err
	}
	build, err := os.MkdirTemp("", "mirrorproof")
	if err != nil {
		return false, err
	}
	defer func() { _ = os.RemoveAll(build) }()
	if s.prover, err = newProver(root, build, defects); err != nil {
		return false, err
	}
	fmt.Fprintf(out, "%-44s %5s %16s  %s\n", "defect", "runs", "seed", "detected by")
	detected, byModel := 0, 0
	for _, d := range defects {
		seed, by := s.detect(d)
		if by == "" {
			fmt.Fprintf(out, "%-44s %5s %16s  NOT DETECTED\n", d.name, "-", "-")
			continue
		}
		if detected++; by == hang || by == panicked || by == checkers.Assertion.String() {
			byModel++
		}
		fmt.Fprintf(out, "%-44s %5d %16d  %s\n", d.name, seed-s.start+1, seed, by)
	}
	fmt.Fprintf(out, "%d of %d detected (%d%%) within %d seeds from %d; %d of them by an assertion, panic or hang\n",
		detected, len(defects), 100*detected/len(defects), s.count, s.start, byModel)
	return detected == len(defects), nil
}

// search returns the next seed that fails with the defect and passes without it, and what fails; "" if there is none.
func (s *scorer) search(d *defect, from uint64) (seed uint64, by string) {
	for end := s.start + s.count; from < end; from += blockSeeds {
		n := min(blockSeeds, end-from)
		_, status := s.simulate(d.name, s.timeout, "sweep", "--no-shrink", "--jobs=1", fmt.Sprint("--seed-start=", from), fmt.Sprint("--count=", n))
		if status == 0 || status == 4 { // passed, or had too few seeds for its coverage
			continue
		}
		for seed = from; seed < from+n; seed++ {
			if by = s.failure(d.name, seed); by != "" && s.failure("", seed) == "" {
				return seed, by
			}
		}
	}
	return 0, ""
}

// failure returns the first property that a seed violates, hang or panicked; "" if it does not fail.
func (s *scorer) failure(defect string, seed uint64) string {
	out, status := s.simulate(defect, s.timeout, "run", "--json", fmt.Sprint("--seed=", seed))
	var r runner.Report
	switch {
	case status == 0 || status == 4:
		return ""
	case status < 0:
		return hang
	case status != 1 || json.Unmarshal(out, &r) != nil:
		return panicked
	}
	for _, p := range r.Properties {
		if p.Verdict == checkers.Violated.String() {
			return p.ID
		}
	}
	return runner.Expectation
}

// simulate runs mirrorsim with assertions on, as users do. The exit status is -1 if it was killed.
func (s *scorer) simulate(defect string, timeout time.Duration, args ...string) (stdout []byte, status int) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	c := exec.CommandContext(ctx, s.binary, append(args, "--faults=swarm", "--protocol=hardened")...)
	c.Env = append(os.Environ(), defectVariable+"="+defect, assertionsVariable+"=on")
	stdout, _ = c.Output() // the status says what went wrong
	return stdout, c.ProcessState.ExitCode()
}

// detect returns the first seed whose failure the defect causes. A defect also shifts the schedule, which can expose a flaw of the
// protocol itself, so a violation counts only if its minimized scenario passes without the defect.
func (s *scorer) detect(d *defect) (seed uint64, by string) {
	for seed, by = s.search(d, s.start); by != ""; seed, by = s.search(d, seed+1) {
		if by == hang || by == panicked {
			break
		}
		err := s.confirm(*d, seed, by)
		if err == nil {
			break
		}
		fmt.Fprintf(os.Stderr, "%s: not counted: %v\n", d.name, err)
	}
	return seed, by
}

// confirm minimizes a failing seed and proves the defect with it. With keep, it stores a new proof beside the defect.
func (s *scorer) confirm(d defect, seed uint64, by string) error {
	text, status := s.simulate(d.name, 10*s.timeout, "shrink", "--runs=1000", "--property="+by, fmt.Sprint("--seed=", seed))
	small, err := format.Parse(d.name, text)
	if err != nil {
		return fmt.Errorf("minimizing seed %d ended with status %d: %w", seed, status, err)
	}
	small.Name, small.Story = d.name, "A minimized swarm run that violates "+by+" with the defect of this name."
	text = small.AppendText(nil)
	trial := filepath.Join(filepath.Dir(s.binary), fmt.Sprint(d.name, "-", seed, ".scn"))
	if err := os.WriteFile(trial, text, 0o644); err != nil {
		return err
	}
	lines := "scenario " + d.name + "\nviolates " + by + "\n"
	if d.assertions = by == checkers.Assertion.String(); d.assertions {
		lines += "assertions on\n"
	}
	o, err := s.one(&proof{property: by, scenario: trial, defect: &d})
	if err != nil {
		return err
	}
	if o.failed != "" {
		return fmt.Errorf("seed %d, minimized: %s", seed, o.failed)
	}
	if !s.keep || d.scenario != "" {
		return nil
	}
	if err := os.WriteFile(d.scenarioBeside(), text, 0o644); err != nil {
		return err
	}
	return os.WriteFile(d.path, []byte(strings.Replace(d.text, "--- old\n", lines+"--- old\n", 1)), 0o644)
}
