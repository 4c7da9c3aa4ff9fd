package audit

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"mirrorsim/scenarios/internal/kafka/logdir"
)

// cleaned renders a prefix of a log of two-record batches after a random amount of compaction.
func cleaned(t *rapid.T, records []string) string {
	end := 2 * rapid.IntRange(1, len(records)/2).Draw(t, "batches")
	dirty := rapid.IntRange(0, end).Draw(t, "first dirty offset")
	horizon := rapid.IntRange(0, dirty).Draw(t, "tombstone horizon")
	left := slices.Clone(records[:end])
	for i, r := range records[:dirty] {
		if len(r) == 1 && i < horizon || slices.ContainsFunc(records[i+1:dirty], func(later string) bool { return later[0] == r[0] }) {
			left[i] = "_"
		}
	}
	text := "|0"
	for i := 0; i < end; i += 2 {
		if batch := left[i] + "," + left[i+1]; batch != "_,_" {
			text += fmt.Sprintf(" %d@%d:%s", i, i/6, batch)
		}
	}
	return fmt.Sprint(text, " |", end)
}

func TestLagAndCompactionAreConsistent(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		records := rapid.SliceOfN(rapid.StringMatching(`[a-d](=[0-9])?`), 8, 30).Draw(rt, "records")
		source, mirror := cleaned(rt, records), cleaned(rt, records)
		if r := run(t, writeLog(t, source), writeLog(t, mirror)); r.ExitStatus() == 1 {
			rt.Fatalf("source %s\nmirror %s\n%v", source, mirror, r)
		}
	})
}

func TestKeyLimitDoesNotChangeTheResult(t *testing.T) {
	var batches []string
	for i := range 500 {
		batches = append(batches, fmt.Sprintf("%d@0:k%d=v", i, i%400))
	}
	dirs := map[Side]string{Source: writeLog(t, strings.Join(batches, " ")), Mirror: writeLog(t, strings.Join(batches[400:], " "))}
	audit := func(limit int) *Partition {
		a := partitionAudit{ctx: t.Context(), result: &Partition{Partition: "t-0"}, buffers: new([2]logdir.Records)}
		open := func(side Side) *replicaDir {
			in, err := openInput(t.Context(), side, []string{dirs[side]}, regexp.MustCompile("^$"), &Report{})
			check(t, err)
			a.replicas = append(a.replicas, a.open(in)...)
			return a.replicas[len(a.replicas)-1]
		}
		c := a.compare(open(Source), open(Mirror), "source", "mirror")
		c.result.Source = c.source.Log
		c.checkKeys(limit)
		return c.result
	}
	want := audit(maxPendingKeys)
	if want.ProblemCounts[MissingKey] != 300 ||
		len(want.Problems) != maxListed ||
		want.Problems[0].Key != "k100" ||
		want.Source.InOtherGaps != 400 {
		t.Errorf("want 400 records in gaps and 300 missing keys from k100 on, got %+v", want)
	}
	if d := cmp.Diff(want, audit(20)); d != "" {
		t.Errorf("(-one pass +many passes):\n%s", d)
	}
}
