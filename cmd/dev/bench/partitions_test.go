package main

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

// wide is a failover and failback of one topic, with writes to every partition on both sides.
func wide(partitions int) string {
	var b strings.Builder
	each := func(step string) {
		for p := range partitions {
			fmt.Fprintf(&b, step+"\n", p)
		}
	}
	fmt.Fprintf(&b, `scenario wide
cluster A brokers=3
cluster B brokers=3
topic t on A partitions=%d replicas=3
client p producer on A
client q producer on B
mirror m from A to B
mirror m from B to A
`, partitions)
	each("produce p A/t-%d 5")
	b.WriteString("start t in B/m\n")
	each("until lag B/t-%d=0")
	b.WriteString("stop t in B/m\n")
	each("until state B/t-%d=STOPPED")
	each("produce q B/t-%d 5")
	b.WriteString("start t in A/m\n")
	each("until lag A/t-%d=0")
	return b.String()
}

// BenchmarkPartitions reports the CPU time and the events of a run with 1,000 partitions, over those of a run with 100.
// The two sizes take turns.
func BenchmarkPartitions(b *testing.B) {
	design, err := runner.Choose(nil, reference, nil)
	if err != nil {
		b.Fatal(err)
	}
	var used [2]time.Duration
	var events [2]uint64
	for b.Loop() {
		for i, partitions := range []int{100, 1000} {
			runtime.GC() // neither size pays for the garbage of the other
			began := cpuTime()
			s, err := format.Parse("wide", []byte(wide(partitions)))
			if err != nil {
				b.Fatal(err)
			}
			r, err := runner.Run(s, runner.Options{Protocol: design.Config, CrossCheck: true})
			if err != nil {
				b.Fatal(err)
			}
			if problems := r.Problems(); len(problems) > 0 {
				b.Fatal(problems[0].Sentence)
			}
			used[i], events[i] = used[i]+cpuTime()-began, r.Events
		}
	}
	b.ReportMetric(used[1].Seconds()/float64(b.N), "CPU-s/1000")
	b.ReportMetric(float64(used[1])/float64(used[0]), "CPU-ratio")
	b.ReportMetric(float64(events[1])/float64(events[0]), "event-ratio")
}
