package main

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// wantText runs a command line, and checks its output with all white space reduced to single spaces. Each of want is a regular
// expression that must match, and unwanted is one that must not, or "".
func wantText(t *testing.T, line string, exit int, unwanted string, want ...string) {
	t.Helper()
	code, out, diag := command(strings.Fields(line)...)
	text := strings.Join(strings.Fields(out+diag), " ")
	if code != exit {
		t.Errorf("%s: exit %d, want %d\n%s%s", line, code, exit, out, diag)
	}
	for _, pattern := range want {
		if !regexp.MustCompile(pattern).MatchString(text) {
			t.Errorf("%s: want %q\n%s%s", line, pattern, out, diag)
		}
	}
	if unwanted != "" && regexp.MustCompile(unwanted).MatchString(text) {
		t.Errorf("%s: want no %q\n%s%s", line, unwanted, out, diag)
	}
}

func runbookFile(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "runbook.scn")
	saveAs(t, file, text)
	return file
}

func TestAFindingStaysKnownUnderAnotherFindingsFix(t *testing.T) {
	sweeps(t)
	const isNew = "no finding or limit of this revision excuses|does not fail this way"
	file := runbookInputs + "new-but-known.scn"
	wantText(t, "explain "+file+" --seed 1 --inject light", 0, isNew, "known: stop-that-runs-again")
	const ownHarm = "expect excused member-rejoined,transactional-id-blocked\n"
	file = runbookFile(t, strings.Replace(contentOf(t, file), "set stop-from=any\n", "", 1)+ownHarm)
	wantText(t, "scenarios verify "+file+" --set stop-from=any --allow-known --seeds 2 --inject light", 0, isNew,
		"KNOWN stop-that-runs-again")
}

const retriesExhausted = `scenario exhausted
protocol aligned
setting failure-attempts=1
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=1 replicas=1
topic u on B partitions=1 replicas=1
client p producer on A
client r consumer on B
mirror m from A to B
start t in m
until state B/t=MIRRORING
fault crash A
until attempts B/t-0=2
fault heal A
produce p A/t-0 1
consume r B/t-0
`

func TestReportsOfARunThatIsNotAsExpected(t *testing.T) {
	sweeps(t)
	const allClear, unmet, unfinished = "No record was lost", "is not met", "timed out"
	for tail, label := range map[string]string{
		"expect state B/t=PAUSED\n":                          unmet,
		"until state B/t=PAUSED within 5s\n":                 unfinished,
		"until state B/t=PAUSED within 5s\nexpect no-loss\n": unfinished,
	} {
		page := filepath.Join(t.TempDir(), "run.html")
		_, out, _ := command("run", runbookFile(t, smallRunbook+tail), "--report", page)
		html, finished := contentOf(t, page), label == unmet
		if !strings.Contains(html, `class="verdict not-as-expected">not as expected<`) || !strings.Contains(oneLine(html), "` "+label) {
			t.Errorf("%q: the page lacks the badge or the label %q", tail, label)
		}
		if strings.Contains(out, allClear) && !finished || strings.Contains(html, allClear) != finished {
			t.Errorf("%q: want %q only if every step finishes\n%s", tail, allClear, out)
		}
	}
}

func TestTheTraceTellsWhyTheDesiredStateChanged(t *testing.T) {
	head, _, _ := strings.Cut(strings.Replace(smallRunbook, "aligned", "hardened", 1), "stop t in m")
	const deleted = "delete-topics t on A\nuntil writable B/t\n"
	wantText(t, "run --seeds 0 --verbose "+runbookFile(t, head+"pause t in m\nuntil state B/t=PAUSED\nresume t in m\n"), 0,
		"asked to pause.*asked to start", "asked to start mirroring.*asked to pause mirroring.*asked to resume mirroring")
	wantText(t, "run --seeds 0 --verbose "+runbookFile(t, head+deleted), 0, "asked to stop",
		"t is stopped automatically, because the source deleted it")
	stays := strings.Replace(head, "hardened\n", "hardened\nset source-deleted=stay\n", 1)
	wantText(t, "run --seeds 0 --verbose "+runbookFile(t, stays+"delete-topics t on A\nstop t in m\n"), 0, "automatically",
		"asked to stop mirroring")
	wantText(t, "run --seeds 0 --verbose "+runbookFile(t, retriesExhausted+"recover t in m\nuntil read r=1\n"), 0, "", "asked to recover")
}
