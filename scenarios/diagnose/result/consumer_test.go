package result_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/result"
)

// variant returns a file of testdata/applications without its expectations on reads, and with some text replaced.
func variant(t *testing.T, name string, edits ...string) string {
	t.Helper()
	lines := strings.SplitAfter(read(t, "applications/"+name+".scn"), "\n")
	text := strings.Join(slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, "expect reads") }), "")
	for i := 0; i < len(edits); i += 2 {
		if !strings.Contains(text, edits[i]) {
			t.Fatalf("%s lacks %q", name, edits[i])
		}
		text = strings.Replace(text, edits[i], edits[i+1], 1)
	}
	return text
}

// passing runs a scenario that must meet its expectations and every property.
func passing(t *testing.T, text string) *diagnose.Diagnosis {
	t.Helper()
	r := run(t, text)
	if r.Violated() {
		t.Fatalf("violated %v, failures %v", r.ViolatedProperties(), r.Failures)
	}
	return r
}

// consumerSkips lists the offsets that consumers without a group have skipped.
func consumerSkips(table *result.Table) string {
	var skips []string
	for _, x := range table.Losses {
		if x.Consumer != "" {
			skips = append(skips, fmt.Sprint(x.Cluster, x.Offsets))
		}
	}
	return strings.Join(skips, " ")
}

// wantIn checks that the text and the JSON of a table have the given parts.
func wantIn(t *testing.T, table *result.Table, parts ...string) {
	t.Helper()
	encoded, err := json.Marshal(table)
	if err != nil {
		t.Fatal(err)
	}
	got := strings.Join(strings.Fields(strings.Join(table.Lines(2), " ")), " ") + "\n" + string(encoded)
	for _, part := range parts {
		if !strings.Contains(got, part) {
			t.Errorf("no %q in\n%s", part, got)
		}
	}
}

func TestASkipFromAStoredOffsetIsNamed(t *testing.T) {
	wantIn(t, passing(t, read(t, "applications/offset-kept-outside.scn")).Table(),
		"Skipped by consumer warehouse: 7 records of south/sales-0 (offsets 41-47)",
		"(`consume warehouse south/sales-0 from=48`): offset 48 has no leader epoch",
		"written to south after the failover",
		`"consumer":"warehouse","partition":"sales-0","offsets":[41,42,43,44,45,46,47]`, `"groups":[]`)
}

func TestWhatAConsumerSkipsFromItsOwnOffset(t *testing.T) {
	const sink, streams = "offset-kept-outside", "streams-state-after-a-failback"
	unread := []string{"consume warehouse north/sales\n", "", "until read warehouse=48\n", ""}
	short := []string{"south/sales-0 12", "south/sales-0 3"}
	drill := []string{"start changelog in ba", "start changelog in ab", "stop changelog in ba\nuntil writable A/changelog\n", "",
		"expect discarded A/changelog-0=5\n", ""}
	for _, c := range []struct {
		name, file, start string
		edits             []string
		want              string
	}{
		{"at the failover offset", sink, "from=40", nil, ""},
		{"at the first new record", sink, "from=41", nil, ""},
		{"above all that it has read", sink, "from=50", nil, "south[41 42 43 44 45 46 47 48 49]"},
		{"beyond the log end", sink, "from=48", short, ""},
		{"beyond the log end, and reset to it", sink, "from=48 reset=latest", short, "south[41 42 43]"},
		{"no earlier read", sink, "from=44", unread, "south[41 42 43]"},
		{"no earlier read, and only south has the offset", sink, "from=49", unread, ""},
		{"no earlier read, and reset to the end", sink, "from=48 reset=latest", slices.Concat(unread, short), "south[41 42 43]"},
		{"no earlier read, and no log has the offset", sink, "from=1000 reset=latest", unread, ""},
		{"the end of the truncated log", streams, "from=25", nil, "A[21 22 23 24]"},
		{"where the logs diverge", streams, "from=20", nil, ""},
		{"only the new log has the offset", streams, "from=26", nil, ""},
		{"nothing was truncated", streams, "from=25", []string{"produce app-a A/changelog-0 5\n", "", "-0=5", "-0=0"}, ""},
		{"a drill elsewhere", streams, "from=25", drill, ""},
		{"on the cluster of a drill", streams, "from=23", append(drill, "restorer A/", "restorer B/"), "B[20 21 22]"},
		{"read again from the start", streams, "from=25\nwait 1s\nconsume restorer A/changelog-0\nwait 1s", nil, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			start := map[string]string{sink: "-0 from=48", streams: "-0 from=25"}[c.file]
			table := passing(t, variant(t, c.file, append(slices.Clip(c.edits), start, "-0 "+c.start)...)).Table()
			if got := consumerSkips(table); got != c.want {
				t.Errorf("skipped %q, want %q", got, c.want)
			}
		})
	}
}

// Both logs have a COMMIT marker before the offset, but they differ below it.
func TestAStoredOffsetAfterEqualMarkers(t *testing.T) {
	text := variant(t, "streams-state-after-a-failback",
		"app-a producer", "app-a transactional", "app-b producer", "app-b transactional",
		"A/changelog-0 20\n", "A/changelog-0 19\ncommit app-a\nwait 1s\n", "A/changelog-0 5\n", "A/changelog-0 4\ncommit app-a\n",
		"B/changelog-0 15\n", "B/changelog-0 3\ncommit app-b\nwait 1s\n", "-0=5", "-0=4", "from=25", "read-committed from=25")
	if got, want := consumerSkips(passing(t, text).Table()), "A[21 22 23]"; got != want {
		t.Errorf("skipped %q, want %q", got, want)
	}
}

func TestAnOffsetOutsideTheLogIsOutOfRange(t *testing.T) {
	for _, start := range []string{"reset=none from=1000", "reset=none from=3"} {
		text := variant(t, "streams-state-after-a-failback",
			"consume restorer", "delete-records A/changelog-0 before=10\nconsume restorer", "from=25", start)
		text += "wait 1s\nexpect error 13=OFFSET_OUT_OF_RANGE\nexpect reads restorer=0\n"
		if table := passing(t, text).Table(); consumerSkips(table) != "" {
			t.Errorf("%s: got %+v", start, table.Losses)
		}
	}
}

func TestExpectationsCountTheSkipOfAConsumer(t *testing.T) {
	const allowed = "expect no-loss except discarded A/changelog<=5"
	for _, c := range []struct{ expect, failure, warning string }{
		{"", "", "no expectation counts: 4 records of A/changelog-0 skipped by consumer restorer (offsets 21-24)"},
		{allowed, "4 records of A/changelog-0 skipped by consumer restorer (offsets 21-24)", ""},
		{allowed + " passed-over restorer A/changelog<=3", "4 records are more than", ""},
		{allowed + " passed-over restorer A/changelog<=4", "", ""},
		{"wait 1s\nexpect passed-over restorer A/changelog-0=4", "", ""},
	} {
		r := run(t, variant(t, "streams-state-after-a-failback")+c.expect+"\n")
		if got := fmt.Sprint(r.Failures); (len(r.Failures) > 0) != (c.failure != "") || !strings.Contains(got, c.failure) {
			t.Errorf("%q: the failures are %s, want %q", c.expect, got, c.failure)
		}
		if got := fmt.Sprint(r.Warnings); (len(r.Warnings) > 0) != (c.warning != "") || !strings.Contains(got, c.warning) {
			t.Errorf("%q: the warnings are %s, want %q", c.expect, got, c.warning)
		}
	}
}

func TestAGroupRejoinsAfterItsMemberHasCrashed(t *testing.T) {
	passing(t, oneCluster+`client g group on A
consume g A/input
produce feed A/input-0 2
wait 10m
fault crash g for 1s
wait 2s
produce feed A/input-0 3
consume g A/input
until read g=5 within 1m
`)
}
