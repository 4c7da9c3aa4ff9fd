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

func TestTheFixOfTheFirstFailureIsNamed(t *testing.T) {
	sweeps(t)
	const noFix = "[nN]o known flaw "
	wantText(t, "run --seeds 0 "+runbookInputs+"no-published-fix-misleads.scn", 1, noFix,
		"needs a fix, which leaves other harm .*: --set stop-from=any Workaround")
	for _, line := range []string{"run ", "scenarios verify ", "scenarios verify --allow-known "} {
		wantText(t, line+"--seeds 0 "+runbookInputs+"false-after-the-fix.scn", 1, noFix,
			`--set stop-from=any fixes the first failure \(line 40: until writable .* next failure is line 72: expect reads shipping=1000`)
	}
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

func TestALongOutageNamesTheRecoverStep(t *testing.T) {
	sweeps(t)
	file := runbookInputs + "dead-source-2h.scn"
	wantText(t, "run --seeds 0 "+file, 1, "to try the fixes", "orders is FAILED .* with no retries left",
		"scn:29: .* the mirror has stopped retrying, so add `recover orders in to-west` before this step")
	recovered := strings.Replace(contentOf(t, file), "fault heal east\n", "fault heal east\nrecover orders in to-west\n", 1)
	wantText(t, "scenarios verify --seeds 0 --allow-known "+runbookFile(t, recovered), 0, "")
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

func TestEveryWaitOnAPartitionWithoutRetriesNamesRecover(t *testing.T) {
	waits := []string{"state B/t=MIRRORING", "hw B/t-0=1", "lag B/t=0", "same-log A/t B/t", "quiet", "read r=1", "writable B/t"}
	for _, wait := range waits {
		wantText(t, "run --seeds 0 "+runbookFile(t, retriesExhausted+"until "+wait+" within 5s\n"), 1, "No record was lost",
			"timed out: .* t is FAILED in mirror m on B.* with no retries left .* (add|without) `recover t in m`")
	}
	for _, wait := range []string{"hw B/u-0=1", "hw A/t-0=2"} {
		wantText(t, "run --seeds 0 "+runbookFile(t, retriesExhausted+"until "+wait+" within 5s\n"), 1, "`recover", "timed out")
	}
}

func TestKeyEventsAreAboutTheFirstFailure(t *testing.T) {
	sweeps(t)
	const run = "run --seeds 0 --set stop-from=any --set failed-stop=at-once " + withKeyEvents + " " + runbookInputs
	wantText(t, run+"key-events-wrong-topic.scn", 1, "Key events.*payments-0.*Logs at",
		"Key events for shipping .* shipping orders-0 consumes 0-9 on prod .* shipping orders-0 consumes 10-15 on dr .* Logs at")
	wantText(t, run+"reread-cause-not-shown.scn", 1, "Key events.*billing.*Logs at",
		"Key events .* orders-0 consumes 10-15 on dr .* orders-0 consumes 10-15 on prod, and has read 5 records of these before .* Logs at")
}

func TestKeyEventsLeaveOutABusierPartition(t *testing.T) {
	const head = `scenario two
protocol hardened
cluster A brokers=1
cluster B brokers=1
topic t on A partitions=2 replicas=1
topic u on A partitions=1 replicas=1
client p producer on A
client r consumer on A
mirror m from A to B
start t in m
produce p A/t-0 2
until same-log A/t B/t
stop t in m
until writable B/t
`
	for tail, about := range map[string]string{
		"produce p A/t-1 1\nexpect no-loss":                            "t-1",
		"produce p A/t-1 1\nexpect after A/t=0":                        "t-1",
		"produce p A/u-0 1\nconsume r A/u-0\nuntil read r=2 within 5s": "r and u-0",
		"produce p A/u-0 1\nexpect error last=READ_ONLY_TOPIC":         "u-0",
	} {
		wantText(t, "run --seeds 0 "+withKeyEvents+" "+runbookFile(t, head+tail+"\n"), 1, "", "Key events for "+about+" ")
	}
}

func TestALossByTheRunbooksOwnStepsIsCalledThat(t *testing.T) {
	const ownSteps = "Caused by line [0-9]+ .`produce p A/t-0 1`."
	for _, expect := range []string{"expect no-loss\n", "expect after A/t=0\n"} {
		file := runbookFile(t, smallRunbook+"produce p A/t-0 1\n"+expect)
		wantText(t, "run --seeds 0 "+file, 1, "No record was lost|check the scenario", ownSteps)
		wantText(t, "scenarios verify --seeds 0 "+file, 1, "", ownSteps, "Topic +Production +Lost", "Caused by line")
	}
	wantText(t, "run --seeds 0 "+runbookFile(t, smallRunbook+"expect after A/t=1\n"), 1, ownSteps, "No known flaw")
	wantText(t, "run --seeds 0 "+runbookFile(t, smallRunbook+"produce p A/t-0 1\nexpect state B/t=PAUSED\nexpect no-loss\n"), 1, "",
		ownSteps+".* Then lines 14 and 15 were not met")
}

func TestReportsOfARunThatIsNotAsExpected(t *testing.T) {
	const allClear = "No record was lost"
	for tail, label := range map[string]string{
		"expect state B/t=PAUSED\n":                          "Unmet expectation",
		"until state B/t=PAUSED within 5s\n":                 "Unfinished step",
		"until state B/t=PAUSED within 5s\nexpect no-loss\n": "Unfinished step",
	} {
		page := filepath.Join(t.TempDir(), "run.html")
		_, out, _ := command("run", runbookFile(t, smallRunbook+tail), "--report", page)
		html, finished := contentOf(t, page), label == "Unmet expectation"
		if !strings.Contains(html, `class="verdict not-as-expected">not as expected<`) || !strings.Contains(html, "<strong>"+label+"<") {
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
