package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"strings"
	"time"
)

// seedsPerTurn is how many seeds one binary runs before the other takes over, so that both see the same machine load.
const seedsPerTurn = 250

// speed sweeps the same seeds with two mirrorsim binaries and prints their runs per CPU-second.
func speed(out io.Writer, binaries [2]string, revision string, s seeds) error {
	var used [2]time.Duration
	for done := uint64(0); done < s.count; done += seedsPerTurn {
		for i, binary := range binaries {
			cpu, err := timeSweep(binary, revision, seeds{s.start + done, min(seedsPerTurn, s.count-done)})
			if err != nil {
				return err
			}
			used[i] += cpu
		}
	}
	fmt.Fprintf(out, "%d swarm runs of %s from seed %d\n", s.count, revision, s.start)
	for i, binary := range binaries {
		fmt.Fprintf(out, "%8.1f runs per CPU-second  %s\n", float64(s.count)/used[i].Seconds(), binary)
	}
	fmt.Fprintf(out, "%8.2f times as fast\n", used[0].Seconds()/used[1].Seconds())
	return nil
}

// timeSweep returns the CPU time of one sweep. Its verdict does not matter, but it must complete every run.
func timeSweep(binary, revision string, s seeds) (time.Duration, error) {
	cmd := exec.Command(binary, "sweep", "--json", "--no-shrink", "--jobs=1", "--faults=swarm", "--protocol="+revision,
		fmt.Sprint("--seed-start=", s.start), fmt.Sprint("--count=", s.count))
	cmd.Env = append(cmd.Environ(), "GOMAXPROCS=1")
	var stderr strings.Builder
	cmd.Stderr = &stderr
	stdout, err := cmd.Output()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		return 0, err
	}
	var report struct{ Runs uint64 }
	if json.Unmarshal(stdout, &report) != nil || report.Runs != s.count {
		return 0, fmt.Errorf("%s completed %d of %d runs (%v) %s", binary, report.Runs, s.count, cmd.ProcessState, &stderr)
	}
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), nil
}
