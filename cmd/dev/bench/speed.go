package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"time"
)

// turns is how often the binaries alternate, so that both see the same machine load.
const turns = 8

// speed sweeps the same seeds with two mirrorsim binaries, and prints their runs per CPU-second and their peak memory.
func speed(out io.Writer, binaries [2]string, flags []string, s seeds) error {
	used, peak := [2]time.Duration{}, [2]int64{}
	for done, turn := uint64(0), (s.count+turns-1)/turns; done < s.count; done += turn {
		for i, binary := range binaries {
			p, err := runSweep(binary, flags, seeds{s.start + done, min(turn, s.count-done)})
			if err != nil {
				return err
			}
			used[i], peak[i] = used[i]+p.UserTime()+p.SystemTime(), max(peak[i], peakMemory(p))
		}
	}
	fmt.Fprintf(out, "%d swarm runs from seed %d with %s\n", s.count, s.start, strings.Join(flags, " "))
	for i, binary := range binaries {
		fmt.Fprintf(out, "%8.1f runs per CPU-second, peak memory %d MB  %s\n", float64(s.count)/used[i].Seconds(), peak[i]>>20, binary)
	}
	fmt.Fprintf(out, "%8.2f times as fast\n", used[0].Seconds()/used[1].Seconds())
	return nil
}

// runSweep returns the finished process of one sweep. Its verdict does not matter, but it must complete every run.
func runSweep(binary string, flags []string, s seeds) (*os.ProcessState, error) {
	cmd := exec.Command(binary, append([]string{"sweep", "--json", "--no-shrink", "--jobs=1", "--faults=swarm",
		fmt.Sprint("--seed-start=", s.start), fmt.Sprint("--count=", s.count)}, flags...)...)
	cmd.Env = append(cmd.Environ(), "GOMAXPROCS=1")
	var stderr strings.Builder
	cmd.Stderr = &stderr
	stdout, err := cmd.Output()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		return nil, err
	}
	var report struct{ Runs uint64 }
	if json.Unmarshal(stdout, &report) != nil || report.Runs != s.count {
		return nil, fmt.Errorf("%s completed %d of %d runs (%v) %s", binary, report.Runs, s.count, cmd.ProcessState, &stderr)
	}
	return cmd.ProcessState, nil
}
