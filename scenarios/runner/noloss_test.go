package runner_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/diagnose/warnings"
)

// twins returns a runbook of testdata/noloss without its lines marked "# safe", the same without those marked "# unsafe", and the
// loss that the first must report, or "" if it has none.
func twins(t *testing.T, file string) (lossy, safe, loss string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	without := func(mark string) string {
		return regexp.MustCompile(`(?m)^.* # `+mark+`\n`).ReplaceAllString(string(text), "")
	}
	if match := regexp.MustCompile(`# loses: (.*)`).FindSubmatch(text); match != nil {
		loss = string(match[1])
	}
	return without("safe"), without("unsafe"), loss
}

func wantUnmet(t *testing.T, text, line, got string) {
	t.Helper()
	r := play(t, text)
	if len(r.Failures) != 1 || !strings.HasPrefix(r.Failures[0].Text, line) || !strings.Contains(r.Failures[0].Got, got) {
		t.Errorf("failures %v, want one of %q with %q", r.Failures, line, got)
	}
}

func TestNoLossFailsEachLossAndPassesItsTwin(t *testing.T) {
	testenv.Long(t)
	files, err := filepath.Glob("testdata/noloss/*.scn")
	if err != nil || len(files) < 8 {
		t.Fatal(files, err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			lossy, safe, loss := twins(t, file)
			met(t, safe)
			if loss == "" {
				met(t, lossy)
				return
			}
			wantUnmet(t, lossy, "expect no-loss", loss)
			early := strings.Replace(strings.TrimSuffix(lossy, "expect no-loss\n"), "start t in m\n", "expect no-loss\nstart t in m\n", 1)
			wantUnmet(t, early, "expect no-loss", loss)
		})
	}
}

const twoTopics = `scenario two
protocol aligned
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=3 replicas=1
topic u on A partitions=1 replicas=1
client p producer on A
client q producer on B
client g group on A
mirror m from A to B
mirror back from B to A
start t u in m
produce p A/t-0 2
produce p A/u-0 2
until same-log A/t B/t
until same-log A/u B/u
`

const promotedAndLossy = twoTopics + "stop t u in m\nuntil writable B/t\nproduce p A/t-0 1\nproduce p A/t-2 2\n"

func TestNoLossIsAlsoCheckedWhereItStands(t *testing.T) {
	const repaired = "leave g on B\nreset-offset g B/t-0 to=2\nconsume g B/t\nuntil read g=5\n"
	met(t, groupSkips+"wait 1s\n"+repaired+"expect no-loss\n")
	wantUnmet(t, groupSkips+"wait 1s\nexpect no-loss\n"+repaired, "expect no-loss", "3 records of B/t-0 skipped")
}

func TestNoLossOfATopicCoversEveryCluster(t *testing.T) {
	met(t, promotedAndLossy+"expect no-loss A/u\nexpect no-loss A/t-1\n")
	wantUnmet(t, promotedAndLossy+"expect no-loss B/t\n", "expect no-loss B/t-*", "1 record of A/t-0 (offset 2)")
}

// These findings lose data without a record that the final log lacks, or besides one.
func TestNoLossNamesWhatOnlyTheCheckersKnow(t *testing.T) {
	for name, want := range map[string]string{
		"empty-replica-joins-the-isr":       "durability is violated",
		"group-that-reads-on-at-the-source": "1 record of A/t-0 skipped by group g",
	} {
		text, err := os.ReadFile("../findings/" + name + ".scn")
		if err != nil {
			t.Fatal(err)
		}
		steps := regexp.MustCompile(`(?m)^(expect|wrong) .*\n`).ReplaceAllString(string(text), "")
		wantUnmet(t, strings.Replace(steps, "protocol hardened", "protocol aligned", 1)+"expect no-loss\n", "expect no-loss", want)
	}
}

func TestWholeTopics(t *testing.T) {
	met(t, promotedAndLossy+"expect after A/t=3\nexpect after A/t-*=3\nexpect state B/t=STOPPED\nexpect isr B/t=1\n")
	wantUnmet(t, promotedAndLossy+"expect after A/t=0\n", "expect after", "3 records of A/t-*")
	wantUnmet(t, twoTopics+"until hw B/t>=2 within 5s\n", "until hw", "in partition 1, the high watermark of B/t-1")
	wantUnmet(t, twoTopics+"stop u in m\nuntil writable B/u\ndelete-topics u on B\nexpect lag B/u=0\n", "expect lag", "does not exist")
	empty, _, _ := strings.Cut(twoTopics, "produce p")
	wantUnmet(t, empty+"until same-log A/t B/t within 5s\n", "until same-log", "both logs are empty")
	// The wait includes a partition that the mirror has yet to find.
	met(t, twoTopics+"create-partitions u on A partitions=2\nuntil state B/u=MIRRORING\nexpect state B/u-1=MIRRORING\n")
}

func TestLossExpectationsThatCheckNothingWarn(t *testing.T) {
	const stopped = "stop t u in m\nuntil writable B/t\n"
	for steps, warns := range map[string]bool{
		"expect no-loss\n":              false,
		"expect no-loss A/t-1\n":        true,
		stopped + "expect lost A/t=0\n": false,
		stopped + "expect lost B/t=0\n": true,
		stopped + "create-partitions t on A partitions=4\nproduce p A/t-3 1\nexpect lost A/t=0\n": true,
	} {
		r := play(t, twoTopics+steps)
		if got := slices.ContainsFunc(r.Warnings, func(w warnings.Warning) bool {
			return w.Kind == warnings.CannotFail
		}); got != warns || r.Violated() {
			t.Errorf("%q: warnings %v, %s", steps, r.Warnings, r.Summary())
		}
	}
}

func TestOnlyARequestThatTookEffectHasALostResponse(t *testing.T) {
	for steps, want := range map[string]string{
		"fault drop a0>a-admin api=CreatePartitionsResponse\ncreate-partitions u on A partitions=2\n": "took effect",
		"create-partitions u on A partitions=2\ncreate-partitions u on A partitions=2\n":              "was refused",
		"fault crash a0\ncreate-partitions u on A partitions=2\n":                                     "timed out",
	} {
		if r := play(t, twoTopics+steps); len(r.Warnings) != 1 || !strings.HasPrefix(r.Warnings[0].Problem, want) {
			t.Errorf("%q: warnings %v, want %q", steps, r.Warnings, want)
		}
	}
}

const replicated = `scenario replicated
protocol aligned
cluster A brokers=3
cluster B brokers=3
topic t on A partitions=2 replicas=3
client p producer on A
client q producer on B
mirror m from A to B
start t in m
produce p A/t-0 3
until same-log A/t-0 B/t-0
until quiet
`

const failedOverAndUsed = replicated + "stop t in m\nuntil writable B/t\nproduce q B/t-0 2\n"

func TestNoLossNeedsAUsableReplica(t *testing.T) {
	const unknown = "on no working disk of a running broker of "
	for _, c := range []struct{ steps, loss string }{
		{failedOverAndUsed + "fault corrupt B/t-0 offset=4\n", "2 records of B/t-0 (offsets 4-5) acknowledged, but unreadable"},
		{failedOverAndUsed + "fault corrupt B/t-0 offset=3\n", "the batch at offset 3 is corrupt on the leader of B"},
		{failedOverAndUsed + "fault corrupt B/t-0 offset=4 for 1s\nwait 2s\n", ""},
		{failedOverAndUsed + "fault corrupt A/t-0 offset=0\n", ""},
		{failedOverAndUsed + "fault disk-error b0 B/t-0\nfault disk-error b1 B/t-0\nfault disk-error b2 B/t-0\nwait 1m\n", unknown + "B"},
		{failedOverAndUsed + "fault disk-error b0\nfault disk-error b1\nfault disk-error b2\nwait 1m\n", "on no running broker of B"},
		{replicated + "fault disk-error a0 A/t-0\nfault disk-error a1\nfault crash a2\n", unknown + "A"},
		{replicated + "fault disk-error a0 A/t-1\nfault disk-error a1 A/t-1\nfault disk-error a2 A/t-1\n", ""},
		{replicated + "fault disk-error a0\nwait 1m\n", ""},
	} {
		if text := c.steps + "expect no-loss\n"; c.loss == "" {
			met(t, text)
		} else {
			wantUnmet(t, text, "expect no-loss", c.loss)
		}
	}
}

func TestNoLossWarnsOfATopicLeftBehind(t *testing.T) {
	onlyT := strings.NewReplacer("start t u", "start t", "until same-log A/u B/u\n", "").Replace(twoTopics)
	const stopped = "stop t in m\nuntil writable B/t\n"
	for text, warns := range map[string]bool{
		onlyT + stopped + "expect no-loss\n":     true,
		onlyT + stopped + "expect no-loss A/u\n": true,
		onlyT + stopped + "expect no-loss A/t\n": false,
		onlyT + "expect no-loss\n":               false,
		twoTopics + stopped + "expect no-loss\n": false,
	} {
		r := play(t, text)
		if got := slices.ContainsFunc(r.Warnings, func(w warnings.Warning) bool { return strings.Contains(w.Problem, "A/u,") }); got != warns {
			t.Errorf("warnings %v of\n%s", r.Warnings, text)
		}
	}
}

func TestNoLossTellsAPromotedClusterFromAnOldSource(t *testing.T) {
	wantUnmet(t, failedOverAndUsed+"fault isolate A\nstart t in m\nwait 1m\nexpect no-loss\n", "expect no-loss",
		"2 records of B/t-0 (offsets 4-5) written only to a promoted cluster on which production does not end")
	wantUnmet(t, failedOverAndUsed+"produce p A/t-0 1\nexpect no-loss\n", "expect no-loss",
		"1 record of A/t-0 (offset 3) written to the old source")
}

// The coordinator is also the broker that the member would ask for the next one.
func TestAGroupOutlivesARollingRestart(t *testing.T) {
	text := "scenario rolling\ncluster A brokers=3\ntopic t on A partitions=1 replicas=3\nclient p producer on A\nclient g group on A\n"
	text += "produce p A/t-0 1\nconsume g A/t\n"
	for _, broker := range []string{"a0", "a1", "a2", "a1", "a0", "a2"} {
		text += "fault shutdown " + broker + " for 2m\nuntil isr A/t-0=2\nproduce p A/t-0 1\nuntil isr A/t-0=3\n"
	}
	met(t, text+"wait 1m\nexpect reads g=7\n")
}
