package audit

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const (
	kafka    = "../testdata/kafka/"
	mirrored = "../testdata/kafka-mirrored/"
)

// expected.json holds the answers of Kafka's own tools.
func TestKafkaLogDirectories(t *testing.T) {
	type only struct{ Records int64 }
	type pair struct {
		First *int64           `json:"first_differing_offset"`
		A     only             `json:"only_on_a"`
		B     only             `json:"only_on_b"`
		Below map[string]int64 `json:"records_below_the_other_log_start"`
	}
	type log struct {
		Start   int64 `json:"log_start"`
		End     int64 `json:"log_end"`
		Records int64 `json:"records_read_uncommitted"`
	}
	type answers struct {
		Partitions map[string]log
		Pairs      map[string]pair
	}
	text, err := os.ReadFile(kafka + "expected.json")
	check(t, err)
	var want answers
	check(t, json.Unmarshal(text, &want))
	for source, mirror := range map[string]string{"a": "b", "b": "a"} {
		got := answers{map[string]log{}, map[string]pair{}}
		for _, p := range run(t, kafka+source, kafka+mirror).Partitions {
			below := map[string]int64{}
			for name, l := range map[string]*Log{source: p.Source, mirror: p.Mirror} {
				if l != nil {
					got.Partitions[name+"/"+p.Partition], below[name] = log{l.Start, l.End, l.Records}, l.BelowOtherStart
				}
			}
			if on := (map[string]only{source: {p.OnlyOnSource}, mirror: {p.OnlyOnMirror}}); len(below) == 2 {
				got.Pairs[p.Partition] = pair{p.FirstDifferingOffset, on["a"], on["b"], below}
			}
			if p.Problems != nil || p.Warnings != nil {
				t.Errorf("%s: %s", p.Partition, summary(p))
			}
		}
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("source %s (-Kafka +audit):\n%s", source, d)
		}
	}
}

func TestPrototypeRuns(t *testing.T) {
	for _, c := range []struct {
		source, mirror, want string
		failback             *Failback
	}{
		{"failover/B-t-0", "failover/A-t-0", "diverged 4 1/2, transaction-outcome @3",
			&Failback{LMEFrom: "reset marker", Truncates: Mirror, AlignedTo: 6, TruncateTo: 4, Discarded: 2, Lost: 2}},
		{"failover/B-t-0", "failback/A-t-0", "consistent",
			&Failback{LME: LME{Epoch: 11}, LMEFrom: "reset marker", Truncates: Source, AlignedTo: 7, TruncateTo: 7}},
		{"no-abort/B-x-0", "no-abort/B-x-0", "defective, open-across-reset source@0, open-across-reset mirror@0, warning", nil},
		{"gap/B-c-0", "gap/A-c-0", "defective, missing-key mirror@3, missing-key mirror@4", nil},
		{"absent-replica/a0-w-0", "absent-replica/b0-w-0", "consistent", nil},
		{"absent-replica/a0-w-0", "absent-replica/b1-w-0", "diverged 1 1/2",
			&Failback{LMEFrom: "reset marker", Truncates: Mirror, AlignedTo: 1, TruncateTo: 1, Discarded: 2, Lost: 2}},
	} {
		p := run(t, mirrored+c.source, mirrored+c.mirror).Partitions[0]
		if d := cmp.Diff(c.failback, p.Failback); summary(p) != c.want || d != "" {
			t.Errorf("%s and %s: got %q, want %q\n%s", c.source, c.mirror, summary(p), c.want, d)
		}
	}
}

func TestPrototypeReplicaThatMissedTheAlignment(t *testing.T) {
	const dir = mirrored + "absent-replica/"
	r, err := RunClusters(t.Context(), []string{dir + "a0-w-0"}, []string{dir + "b0-w-0", dir + "b1-w-0"}, Options{})
	check(t, err)
	if got, want := verdict(r), "exit 1, 1 of 1; a0-w-0 defective, replica-divergence mirror@1"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// logDir builds a log directory from the prototype's partitions.
func logDir(t *testing.T, partitions map[string]string) string {
	dir := t.TempDir()
	for name, from := range partitions {
		check(t, os.CopyFS(filepath.Join(dir, name), os.DirFS(mirrored+from)))
	}
	return dir
}

func TestStoredLME(t *testing.T) {
	a := logDir(t, map[string]string{"t-0": "failover/A-t-0"})
	b := logDir(t, map[string]string{"t-0": "failover/B-t-0", "__mirror_state-7": "failover/B-__mirror_state-0"})
	want := &Failback{LMEFrom: "__mirror_state", Truncates: Source, AlignedTo: 6, TruncateTo: 4, Discarded: 2, Lost: 2}
	for _, mirror := range []string{b, filepath.Join(b, "t-0")} {
		if d := cmp.Diff(want, run(t, a, mirror).Partitions[0].Failback); d != "" {
			t.Errorf("%s (-want +got):\n%s", mirror, d)
		}
	}
	failedBack := logDir(t, map[string]string{"t-0": "failover/B-t-0"})
	if f := run(t, failedBack, b).Partitions[0].Failback; f != nil {
		t.Errorf("an obsolete LME was used: %+v", f)
	}
	check(t, os.Truncate(segment(filepath.Join(b, "__mirror_state-7"), 0), 100))
	if r := run(t, a, b); !strings.Contains(r.String(), "__mirror_state is ignored") || r.Partitions[0].Failback.LMEFrom != "reset marker" {
		t.Errorf("with a torn __mirror_state:\n%v", r)
	}
}

func TestBrokerLeftovers(t *testing.T) {
	const same, other, id = "gap/B-c-0", "failover/A-t-0", ".0123456789abcdef0123456789abcdef"
	a := logDir(t, map[string]string{"t-2": same, "t-10": same, "__consumer_offsets-0": same, "__own-0": same, "t-2" + id + "-delete": other})
	b := logDir(t, map[string]string{"t-2": same, "u-0": same, "__consumer_offsets-0": other, "__own-0": other, "t-2" + id + "-future": other})
	for _, name := range []string{"meta.properties", ".lock", "notes-1", "lost+found/x", "t-2/00000000000000000000.index",
		"t-2/00000000000000000003.log.deleted", "t-2/00000000000000000000.log.cleaned", "t-2/00000000000000000000.log.swap"} {
		writeFile(t, filepath.Join(a, name), []byte("not a segment"))
	}
	writeFile(t, filepath.Join(a, "log-start-offset-checkpoint"), nil)
	check(t, os.Truncate(segment(filepath.Join(b, "t-2"), 0), 1<<20))
	r := run(t, a, b)
	var got []string
	for _, p := range r.Partitions {
		got = append(got, p.Partition+" "+summary(p))
	}
	want := []string{"__own-0 diverged 0 6/6, topic-id @0", "t-2 consistent", "t-10 source-only", "u-0 mirror-only"}
	if d := cmp.Diff(want, got); d != "" || len(r.Skipped) != 4 {
		t.Errorf("skipped %v (-want +got):\n%s", r.Skipped, d)
	}
}
