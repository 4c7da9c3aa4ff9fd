//go:build unix

package main

import (
	"strconv"
	"syscall"
	"testing"
	"time"
)

// BenchmarkLeaders sweeps the same swarm seeds with each leader, and reports its speed as a share of the built-in leader's.
// It counts the CPU time of child processes, JVM start included. The leaders take turns, so that all see the same machine load.
func BenchmarkLeaders(b *testing.B) {
	const seedsPerTurn = 500
	leaders := []struct {
		name  string
		flags []string
		used  time.Duration
	}{
		{name: "built-in"},
		{name: "reference", flags: []string{"--leader", "reference"}},
		{name: "java", flags: []string{"--leader", javaLeader(b, javaExample)}},
	}
	for start := 0; b.Loop(); start += seedsPerTurn {
		for i, l := range leaders {
			args := []string{"sweep", "--protocol", "hardened", "--faults", "swarm", "--jobs", "1", "--no-shrink",
				"--seed-start", strconv.Itoa(start), "--count", strconv.Itoa(seedsPerTurn)}
			before := cpuTime(b)
			if code, out, diag := command(append(args, l.flags...)...); code == exitBadInput {
				b.Fatalf("%s: exit %d\n%s%s", l.name, code, out, diag)
			}
			leaders[i].used += cpuTime(b) - before
		}
	}
	for _, l := range leaders[1:] {
		b.ReportMetric(leaders[0].used.Seconds()/l.used.Seconds(), l.name+"/built-in")
	}
}

// cpuTime returns the CPU time of this process and of the children that it has waited for.
func cpuTime(b *testing.B) (total time.Duration) {
	b.Helper()
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var use syscall.Rusage
		if err := syscall.Getrusage(who, &use); err != nil {
			b.Fatal(err)
		}
		total += time.Duration(use.Utime.Nano() + use.Stime.Nano())
	}
	return total
}
