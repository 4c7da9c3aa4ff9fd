package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"mirrorsim/cmd/dev/overlay"
	"mirrorsim/scenarios/sweep"
)

// search is a way to look for a defect.
type search string

const (
	bySweep  search = "sweep"
	byRapid  search = "rapid"
	byFuzzer search = "fuzz"
)

// blockSeeds is the number of seeds per sweep. It is small because most defects show in the first few seeds.
const blockSeeds = 50

// testAttempts bounds the restarts of rapid or the fuzzer after a failure that the defect did not cause.
const testAttempts = 3

// suspect is a run that fails with a defect and passes without it.
type suspect struct {
	source []string      // the arguments that select it
	by     string        // the property that it violates, hang or panicked
	cpu    time.Duration // that the search took to reach it
}

// sweepSuspects yields the suspects of the seeds, in order. A sweep's time counts up to the suspect's position in it.
func (s *scorer) sweepSuspects(d *defect, yield func(suspect) bool) {
	var spent time.Duration
	for from, end := s.start, s.start+s.count; from < end; from += blockSeeds {
		n := min(blockSeeds, end-from)
		failed, cpu := s.sweepBlock(d, from, n)
		for _, seed := range failed {
			source := []string{"--faults=swarm", fmt.Sprint("--seed=", seed)}
			if by := s.caused(d, source); by != "" && !yield(suspect{source, by, spent + cpu*time.Duration(seed-from+1)/time.Duration(n)}) {
				return
			}
		}
		spent += cpu
	}
}

// sweepBlock sweeps n seeds with a defect, and returns those that may have failed, in order. After a panic or a hang, that is all of them.
func (s *scorer) sweepBlock(d *defect, from, n uint64) (seeds []uint64, cpu time.Duration) {
	out, status, cpu := s.simulate(d.name, s.timeout*time.Duration(1+n/50), "sweep", "--json", "--no-shrink", "--jobs=1", "--faults=swarm",
		fmt.Sprint("--seed-start=", from), fmt.Sprint("--count=", n))
	var report sweep.SweepReport
	switch {
	case status == 0 || status == 4: // 4: too few seeds for its coverage
	case status == 1 && json.Unmarshal(out, &report) == nil:
		for _, group := range report.Failures {
			seeds = append(seeds, group.Seeds...)
		}
	default:
		for i := range n {
			seeds = append(seeds, from+i)
		}
	}
	slices.Sort(seeds)
	return seeds, cpu
}

// buildTests builds the property test and the fuzz target with the defects, instrumented as by make fuzz-hardened.
func (s *scorer) buildTests() error {
	dir := filepath.Dir(s.binary)
	args := []string{"test", "-c", "-vet=off", "-overlay", filepath.Join(dir, "overlay.json"), "-o", filepath.Join(dir, "target.test")}
	if s.search == byFuzzer {
		args = append(args, "-gcflags=mirrorsim/model/...=-d=libfuzzer")
	}
	return overlay.New(s.root).Go(append(args, "./cmd/dev/proof/testdata/target")...)
}

var savedScenario = regexp.MustCompile(`mirrorsim run (\S+\.scn)`)

// testSuspects yields the failures of rapid or the fuzzer. The fuzzer's time includes up to two seconds of minimizing.
func (s *scorer) testSuspects(d *defect, yield func(suspect) bool) {
	var spent time.Duration
	for attempt := range uint64(testAttempts) {
		dir, err := os.MkdirTemp(filepath.Dir(s.binary), d.name)
		if err != nil {
			fmt.Fprintf(os.Stderr, "%s: %v\n", d.name, err)
			return
		}
		args := []string{
			"-test.run=^$",
			"-test.fuzz=.",
			"-test.parallel=1",
			"-test.fuzzcachedir=" + dir,
			fmt.Sprintf("-test.fuzztime=%dx", s.count),
		}
		if s.search == byRapid {
			args = []string{
				"-test.run=TestRapid",
				"-rapid.nofailfile",
				fmt.Sprint("-rapid.checks=", s.count),
				fmt.Sprint("-rapid.seed=", s.start+attempt<<32+1),
			}
		}
		ctx, cancel := context.WithTimeout(context.Background(), s.timeout*time.Duration(1+s.count/50))
		c := exec.CommandContext(ctx, filepath.Join(filepath.Dir(s.binary), "target.test"), args...)
		c.Dir, c.Env = dir, append(withDefect(d.name), "TMPDIR="+dir)
		out, err := c.CombinedOutput()
		if cancel(); err == nil {
			return
		}
		spent += cpuOf(c)
		if m := savedScenario.FindSubmatch(out); m == nil {
			fmt.Fprintf(os.Stderr, "%s: not counted: the test failed without a scenario: %v\n%s", d.name, err, out[max(0, len(out)-500):])
		} else if source := []string{string(m[1])}; s.caused(d, source) != "" && !yield(suspect{source, s.failure(d.name, source), spent}) {
			return
		}
	}
}

// cpuOf returns the CPU time of a finished command and its children.
func cpuOf(c *exec.Cmd) time.Duration {
	if c.ProcessState == nil {
		return 0
	}
	return c.ProcessState.UserTime() + c.ProcessState.SystemTime()
}
