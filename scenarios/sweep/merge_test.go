package sweep

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
)

func store(t *testing.T, file string, r *SweepReport) string {
	t.Helper()
	data, err := json.Marshal(r)
	if err := errors.Join(err, os.WriteFile(file, data, 0o644)); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestMergedEqualsOneProcess(t *testing.T) {
	testenv.Long(t)
	two := []*runner.Design{{Revision: "aligned"}, designOf(t, "marker=none")}
	for name, o := range map[string]SweepOptions{
		"small":               {Start: 7, Count: 7, Level: faults.Swarm, Designs: two},
		"minimized":           {Start: 1 << 40, Count: 11, Level: faults.Light, Designs: two, Shrink: 20},
		"known findings":      {Count: 12, Level: faults.Light, Designs: two, Shrink: 3, AllowKnown: true},
		"beyond":              {Count: 10, Level: faults.Beyond},
		"canary and coverage": {Start: 3, Count: standardRuns, Level: faults.Light, Designs: two[1:]},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			whole := sweepOf(t, o)
			var files []string
			for _, i := range []int{2, 0, 1} {
				o.Shard = Shard{i, 3}
				files = append(files, store(t, fmt.Sprint(i), sweepOf(t, o)))
			}
			merged, err := Merge(files...)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(reportText(t, whole)+whole.Text(true), reportText(t, merged)+merged.Text(true)); diff != "" {
				t.Errorf("(-one process +merged)\n%s", diff)
			}
			if merged.ExitStatus() != whole.ExitStatus() || (merged.Canary != nil) != (o.Count == standardRuns) {
				t.Errorf("exit status %d, canary %v", merged.ExitStatus(), merged.Canary)
			}
		})
	}
}

func TestMergeNamesBadShards(t *testing.T) {
	t.Chdir(t.TempDir())
	shard := func(i int) *SweepReport {
		return sweepOf(t, SweepOptions{Count: 3, Shard: Shard{i, 3}, Designs: []*runner.Design{hardenedOf(t)}})
	}
	store(t, "a", shard(0))
	store(t, "b", shard(1))
	last := shard(2)
	for want, change := range map[string]func(*SweepReport){
		"duplicate shard 1/3: b and c\nmissing shard 2/3":          func(r *SweepReport) { r.Shard.Index = 1 },
		"mismatched shard 2/4: c has 4 shards, but a has 3 shards": func(r *SweepReport) { r.Shard.Count = 4 },
		"c has --faults light, but a has --faults none":            func(r *SweepReport) { r.Faults = "light" },
		"c has --seed-start 1,":                                    func(r *SweepReport) { r.SeedStart = 1 },
		"c has --count 4,":                                         func(r *SweepReport) { r.Count = 4 },
		"c has --shrink-runs 5,":                                   func(r *SweepReport) { r.ShrinkRuns = 5 },
		"c has --protocol aligned,": func(r *SweepReport) {
			r.Protocols = []runner.ReportProtocol{{Revision: "aligned"}}
		},
		"c has simulation version x,": func(r *SweepReport) { r.Simulation = "x" },
		"c:1: not a complete":         func(r *SweepReport) { r.Schema = "mirrorsim.run/1" },
		"c:1: the report is damaged":  func(r *SweepReport) { r.Failures = []*SweepFailure{nil} },
		"contradict each other":       func(r *SweepReport) { r.Holds++ },
	} {
		r := *last
		change(&r)
		if _, err := Merge("a", "b", store(t, "c", &r)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	if _, err := Merge("b"); err == nil || err.Error() != "missing shards 0/3, 2/3" {
		t.Errorf("got %v", err)
	}
	last.StoppedEarly, last.Runs, last.Holds = true, 0, 0
	r, err := Merge("a", "b", store(t, "c", last))
	if err != nil || r.ExitStatus() != 4 || !slices.Contains(r.Short, "shard 2/3 (c) is unfinished") {
		t.Errorf("an unfinished shard: %v, %+v", err, r)
	}
}

// Reaching the time limit is a normal end, and the time counts across resumptions.
func TestDuration(t *testing.T) {
	t.Chdir(t.TempDir())
	var seeds []uint64
	o := SweepOptions{Start: 10, Duration: time.Nanosecond, Jobs: 1, Designs: []*runner.Design{hardenedOf(t)},
		Each: func(seed uint64, _ *runner.Result) { seeds = append(seeds, seed) }}
	for _, i := range []int{0, 1, 1} {
		o.Shard = Shard{i, 2}
		store(t, fmt.Sprint(i), soakOf(t, o, fmt.Sprint(i, ".jsonl")))
	}
	r, err := Merge("0", "1")
	if err != nil || r.Runs != 2 || r.ExitStatus() != 0 || !slices.Equal(seeds, []uint64{10, 11}) {
		t.Errorf("ran %v: %v, %+v", seeds, err, r)
	}
}
