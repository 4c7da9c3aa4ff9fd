package sweep

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/unicode"

	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
)

// reportText is a report without what depends on how long it took, as text.
func reportText(t *testing.T, r *SweepReport) string {
	t.Helper()
	c := *r
	c.WallSeconds = 0
	text, err := json.MarshalIndent(&c, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func soakOf(t *testing.T, o SweepOptions, file string) *SweepReport {
	t.Helper()
	r, err := Soak(t.Context(), o, file)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func fileWith(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "soak.jsonl")
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

func textOf(t *testing.T, file string) string {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// A sweep that is interrupted, resumed and extended runs each seed once and equals an uninterrupted one.
func TestSoakResumes(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	o := SweepOptions{Count: 7, Jobs: 1, Shrink: 3, Level: faults.Swarm, Designs: []*runner.Design{designOf(t, "marker=none")}}
	if testing.Short() {
		o.Level = faults.None // under the race detector, finding the causes of swarm failures takes minutes
	}
	whole := sweepOf(t, o)
	if len(whole.Failures) == 0 || whole.Failures[0].Shrunk == "" {
		t.Fatalf("this sweep minimizes no failure: %s", reportText(t, whole))
	}
	file := filepath.Join(t.TempDir(), "soak.jsonl")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	runs := 0
	o.Count, o.Each = 5, func(uint64, *runner.Result) {
		if runs++; runs == 3 {
			cancel()
		}
	}
	r, err := Soak(ctx, o, file)
	if err != nil || !r.StoppedEarly || r.Runs != 3 {
		t.Fatalf("%v, %+v", err, r)
	}
	for _, o.Count = range []int{5, 7, 7} {
		r = soakOf(t, o, file)
	}
	if d := cmp.Diff(reportText(t, whole), reportText(t, r)); d != "" || runs != 7 {
		t.Errorf("%d runs (-sweep +soak)\n%s", runs, d)
	}
}

func TestSoakKeepsItsRandomStart(t *testing.T) {
	o, file := SweepOptions{Count: 1, RandomStart: true}, fileWith(t, "")
	first, resumed, fresh := soakOf(t, o, file), soakOf(t, o, file), sweepOf(t, o)
	if resumed.SeedStart != first.SeedStart || fresh.SeedStart == first.SeedStart {
		t.Errorf("first %d, resumed %d, fresh %d", first.SeedStart, resumed.SeedStart, fresh.SeedStart)
	}
}

func TestSoakFiles(t *testing.T) {
	o, file := SweepOptions{Count: 2}, fileWith(t, "")
	soakOf(t, o, file)
	whole := textOf(t, file)
	lines := strings.SplitAfter(whole, "\n")
	inUTF16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(whole)
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]int{
		whole[:len(whole)-20]: 0, whole[:len(whole)-1]: 2, "\ufeff" + strings.ReplaceAll(whole, "\n", "\r\n\r\n"): 2,
		inUTF16: 2,
	} {
		resumed := -1
		r := soakOf(t, SweepOptions{Count: 2, Started: func(_ uint64, n, _ int) { resumed = n }}, fileWith(t, text))
		if resumed != want || r.Runs != 2 {
			t.Errorf("%d runs, %d resumed, want %d", r.Runs, resumed, want)
		}
	}
	for _, c := range []struct {
		text string
		o    SweepOptions
		want string
	}{
		{whole, SweepOptions{Count: 2, Designs: []*runner.Design{hardenedOf(t)}}, "--protocol aligned, not --protocol hardened"},
		{whole[:len(whole)-20], SweepOptions{Count: 2, Level: faults.Light}, "--faults none, not --faults light"},
		{whole, SweepOptions{Start: 1, Count: 2}, "--seed-start 0, not --seed-start 1"},
		{whole, SweepOptions{Count: 8, Shard: Shard{1, 2}}, "not --shard 1/2"},
		{whole, SweepOptions{Count: 1}, ":2: the file already holds 2 runs"},
		{`{"my":"notes"}`, o, "soak.jsonl:1: not a resume file"},
		{"{", o, ":1: not a resume file"},
		{"scenario x\nno newline", o, ":1: not a resume file"},
		{lines[1], o, ":1: not a resume file"},
		{`{"schema":"mirrorsim.soak/3"}`, o, "needs a newer mirrorsim"},
		{lines[0] + "{}\n", o, ":2: not a complete"},
		{whole + "my notes", o, ":3: not a complete"},
		{whole + lines[1], o, ":3: the report does not continue"},
		{whole + whole, o, ":3: a second header"},
	} {
		file := fileWith(t, c.text)
		if _, err := Soak(t.Context(), c.o, file); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("got %v, want %q", err, c.want)
		}
		if textOf(t, file) != c.text {
			t.Errorf("%s: the file was changed", c.want)
		}
	}
}

// A report keeps nothing per seed, whether runs pass or fail.
func TestReportMemoryIsFlat(t *testing.T) {
	testenv.Long(t)
	o := SweepOptions{Count: 100_000, Level: faults.Swarm, Designs: []*runner.Design{designOf(t)}}
	total := newSweepReport(&o)
	heapAfter := func(runs int) int64 {
		for total.Runs < runs {
			block := newSweepReport(&o)
			for i := range 1000 {
				x := sweptRun(uint64(total.Runs+i), property.Holds)
				if x.design = o.Designs[0]; i%2 == 0 {
					x.problems = []runner.Problem{{Property: "durability", Group: strconv.Itoa(i % 20)}}
				}
				block.add(x)
			}
			block.finish(false)
			total.absorb(block)
		}
		runtime.GC()
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		return int64(m.HeapAlloc)
	}
	if early, late := heapAfter(5000), heapAfter(o.Count); late-early > 200<<10 || total.Violated != o.Count/2 {
		t.Errorf("the heap grew from %d to %d bytes; %d runs failed", early, late, total.Violated)
	}
}
