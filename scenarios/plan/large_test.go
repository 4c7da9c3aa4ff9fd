package plan

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
)

var savePlan = flag.String("save-plan", "", "write the plan of BenchmarkLargePlan to this file")

// largePlan is a failover and failback of topics with 20 partitions each, on 300 brokers a side. There are half as many groups as
// partitions, and each reads one topic. Every offset is random; with histories, so is every partition's epoch history.
func largePlan(partitions int, histories bool) string {
	r := rand.New(rand.NewPCG(1, 2))
	var topics, groups, producers strings.Builder
	for t := range partitions / 20 {
		fmt.Fprintf(&topics, "  t%d:\n    mirror: to-west\n    partitions:\n", t)
		fmt.Fprintf(&producers, "  p%d: {cluster: east, topics: t%d, rate: %d}\n", t, t, 20*(1+r.IntN(500)))
		var ends [20]int64
		for i := range ends {
			start := 1000 + r.Int64N(maxTestOffset)
			ends[i] = start + 1_000_000 + r.Int64N(1_000_000_000)
			lag, b := r.Int64N([]int64{1, 50, 100_000}[r.IntN(3)]), r.IntN(298)
			east, west := "", ""
			if epoch := 2 + r.IntN(100); histories {
				leader := epoch + r.IntN(3)
				east = fmt.Sprintf(", leader-epoch: %d, epochs: {%d: %d, %d: %d}", leader, r.IntN(epoch), start, epoch, ends[i]-1-r.Int64N(900_000))
				west = fmt.Sprintf(", leader-epoch: %d", leader+r.IntN(12))
			}
			replicas := fmt.Sprintf("replicas: [%d, %d, %d]", b, b+1, b+2)
			fmt.Fprintf(&topics, "      %d: {state: MIRRORING, east: {%s, log-start: %d, end: %d%s}, west: {%s, log-start: %d, end: %d%s}}\n",
				i, replicas, start, ends[i], east, replicas, start-r.Int64N(2)*r.Int64N(1000), ends[i]-lag, west)
		}
		for g := range 10 {
			fmt.Fprintf(&groups, "  g%d-%d:\n    active: %t\n    offsets:\n      t%d:\n", t, g, g%2 == 0, t)
			for i, end := range ends {
				at := end - r.Int64N(200_000)
				fmt.Fprintf(&groups, "        %d: {east: %d, west: %d}\n", i, at, at-r.Int64N(5000))
			}
		}
	}
	return fmt.Sprintf(`plan: large
clusters: {east: {controllers: 3}, west: {controllers: 3}}
mirrors: {to-west: {name: dr, from: east, to: west}, to-east: {name: dr, from: west, to: east}}
topics:
%sgroups:
%sproducers:
%ssteps:
- stop: {mirror: to-west}
- wait-for-state: {mirror: to-west, state: STOPPED}
- move-producers: {to: west}
- move-groups: {to: west}
- start: {mirror: to-east}
- wait-for-lag: {mirror: to-east}
`, &topics, &groups, &producers)
}

// BenchmarkLargePlan parses and answers a plan with the command's default flags.
func BenchmarkLargePlan(b *testing.B) {
	for _, histories := range []bool{false, true} {
		for _, n := range []int{1000, 10_000} {
			b.Run(fmt.Sprintf("histories=%t/partitions=%d", histories, n), func(b *testing.B) {
				text := largePlan(n, histories)
				if *savePlan != "" {
					if err := os.WriteFile(*savePlan, []byte(text), 0o644); err != nil {
						b.Fatal(err)
					}
					b.Skip("saved")
				}
				for b.Loop() {
					r := answered(b, parsed(b, "large.yaml", text), Options{Count: 200, Level: faults.Light, Budget: DefaultBudget})
					b.ReportMetric(float64(r.Simulated), "classes")
					b.ReportMetric(float64(r.Runs), "schedules")
				}
			})
		}
	}
}

// Sharing a simulation must not change an answer: each partition gets the counts that it gets in a class of its own.
func TestClassesGiveTheSameAnswers(t *testing.T) {
	testenv.Long(t)
	p, o := parsed(t, "large.yaml", largePlan(120, true)), Options{Count: 5, Jobs: 2}
	shared := answered(t, p, o)
	d, err := p.design(nil)
	if err != nil {
		t.Fatal(err)
	}
	s := &simulation{study: newStudy(p, &d.Config), options: o}
	for _, x := range s.parts {
		c := &class{parts: []*part{x}, script: s.newScript(x)}
		s.classes, x.class = append(s.classes, c), c
	}
	if err := s.run(t.Context()); err != nil {
		t.Fatal(err)
	}
	if shared.Simulated > shared.Partitions/2 {
		t.Errorf("%d classes for %d partitions", shared.Simulated, shared.Partitions)
	}
	if diff := cmp.Diff(s.report(d, o).Answers, shared.Answers, cmp.AllowUnexported(Answer{})); diff != "" {
		t.Errorf("%.4000s", diff)
	}
}

func TestManyPartitionsAndGroups(t *testing.T) {
	testenv.Long(t)
	const n = 6000
	r := answered(t, parsed(t, "large.yaml", largePlan(n, false)), Options{Count: 1})
	lost := r.Answers[Lost].Items
	if r.Simulated > 6 || len(lost) != n || len(r.Answers[Groups].Items) != 20*n {
		t.Errorf("%d classes, %d items for Q1 and %d for Q3", r.Simulated, len(lost), len(r.Answers[Groups].Items))
	}
	if !slices.IsSortedFunc(lost, func(a, b Item) int { return int(b.Most - a.Most) }) {
		t.Error("the worst partitions do not come first")
	}
	if lines := strings.Count(string(r.AppendText(nil)), "\n"); lines > 220 {
		t.Errorf("the text has %d lines", lines)
	}
}

// A huge count allocates nothing up front, and a budget that ends it is reported.
func TestBudget(t *testing.T) {
	done := 0.0
	r := answered(t, load(t, "failback"), Options{Count: 2_000_000_000, Budget: 1, Progress: func(f float64) { done = f }})
	if r.Runs != minSeeds || r.StoppedEarly || done != 1 || !strings.Contains(string(r.AppendText(nil)), "allowed 8 of 2000000000 schedules") {
		t.Errorf("%d runs, stopped early %v, progress %v, notes %q", r.Runs, r.StoppedEarly, done, r.Notes)
	}
}
