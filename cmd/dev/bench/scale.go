package main

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// input writes the files of a job into dir.
type input interface {
	write(dir string) error
}

// job is one command on one input.
type job struct {
	input input  // nil if the command reads no file
	setup string // the arguments of an untimed command that runs first, and leaves its output in setup.out
	args  string
	exit  int // any other status is an error, because the job would then time something else
}

// comparison is a row of the table. A command whose input has no size has only the second job.
type comparison struct {
	name          string
	first, second job
}

// cost is the CPU time of a job, and its peak memory in bytes.
type cost struct {
	cpu    time.Duration
	memory int64
}

// executable is the absolute path of a mirrorsim binary.
type executable string

// scale prints a Markdown table of the rows whose name matches only.
func scale(out io.Writer, binary string, rows []comparison, only *regexp.Regexp) error {
	binary, err := filepath.Abs(binary)
	if err != nil {
		return err
	}
	fmt.Fprintln(out, "| Command and inputs | CPU-seconds | Ratio | Peak MB | Ratio |\n|---|--:|--:|--:|--:|")
	for _, r := range rows {
		if !only.MatchString(r.name) {
			continue
		}
		first, second, err := executable(binary).compare(r)
		if err != nil {
			return fmt.Errorf("%s: %w", r.name, err)
		}
		fmt.Fprintf(out, "| %s | %s | %s |\n", r.name, cells("%.2f", first.cpu.Seconds(), second.cpu.Seconds()),
			cells("%.0f", float64(first.memory>>20), float64(second.memory>>20)))
	}
	return nil
}

// cells returns a cell with two figures and a cell with their ratio. A first figure of 0 is left out.
func cells(verb string, first, second float64) string {
	if first == 0 {
		return fmt.Sprintf(verb+" |", second)
	}
	return fmt.Sprintf(verb+" → "+verb+" | %.1f", first, second, second/first)
}

// compare runs the first job before and after the second, so that both see about the same machine load.
func (x executable) compare(r comparison) (first, second cost, err error) {
	var costs [3]cost
	for i, j := range []job{r.first, r.second, r.first} {
		if costs[i], err = x.measure(j); err != nil {
			return cost{}, cost{}, err
		}
	}
	before, after := costs[0], costs[2]
	return cost{(before.cpu + after.cpu) / 2, (before.memory + after.memory) / 2}, costs[1], nil
}

func (x executable) measure(j job) (cost, error) {
	if j.args == "" {
		return cost{}, nil
	}
	dir, err := os.MkdirTemp("", "bench")
	if err != nil {
		return cost{}, err
	}
	defer func() { _ = os.RemoveAll(dir) }() // a leftover changes no figure
	if err := x.prepare(j, dir); err != nil {
		return cost{}, err
	}
	p, err := x.execute(j.args, j.exit, filepath.Join(dir, "job.out"))
	if err != nil {
		return cost{}, err
	}
	return cost{p.UserTime() + p.SystemTime(), peakMemory(p)}, nil
}

func (x executable) prepare(j job, dir string) error {
	if j.input != nil {
		if err := j.input.write(dir); err != nil {
			return err
		}
	}
	if j.setup == "" {
		return nil
	}
	_, err := x.execute(j.setup, j.exit, filepath.Join(dir, "setup.out"))
	return err
}

// execute runs a command on one core, in the directory of its output file. On Linux, a child's peak memory is at least that of its
// parent, so this process holds no output.
func (x executable) execute(args string, exit int, output string) (*os.ProcessState, error) {
	binary, fields := string(x), strings.Fields(args)
	if fields[0] == runFileCommand {
		self, err := os.Executable()
		if err != nil {
			return nil, err
		}
		binary = self
	}
	stdout, err := os.Create(output)
	if err != nil {
		return nil, err
	}
	defer func() { _ = stdout.Close() }() // only the child writes to it
	var stderr strings.Builder
	cmd := exec.Command(binary, fields...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = filepath.Dir(output), stdout, &stderr
	cmd.Env = append(cmd.Environ(), "GOMAXPROCS=1", "GOGC=", "TMPDIR="+cmd.Dir)
	if err := cmd.Run(); cmd.ProcessState == nil {
		return nil, err
	}
	if cmd.ProcessState.ExitCode() != exit {
		return nil, fmt.Errorf("%s: %v, want %d\n%s", args, cmd.ProcessState, exit, &stderr)
	}
	return cmd.ProcessState, nil
}
