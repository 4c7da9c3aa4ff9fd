package main

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/report"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
	"mirrorsim/scenarios/verdict"
)

func wantOutput(t *testing.T, line string, exit int, texts ...string) {
	t.Helper()
	code, out, diag := command(strings.Fields(line)...)
	unwrapped := strings.Join(strings.Fields(out+diag), " ")
	lacks := func(text string) bool { return !strings.Contains(out+diag, text) && !strings.Contains(unwrapped, text) }
	if code != exit || slices.ContainsFunc(texts, lacks) {
		t.Errorf("%s: exit %d, want %d and %q\n%s%s", line, code, exit, texts, out, diag)
	}
}

// strictInput returns a file of testdata/strict in a form that is exempt from the runbook checks.
func strictInput(t *testing.T, name string) string {
	t.Helper()
	return runbookFile(t, asMinimized(contentOf(t, "testdata/strict/"+name+".scn")))
}

// The warnings of an exempt file count only with --strict. A runbook never passes with them.
func TestStrict(t *testing.T) {
	sweeps(t)
	for name, c := range map[string]struct {
		warningLines []int
		asRunbook    int
	}{
		"ends-before-restart": {[]int{23}, 1},
		"never-fires":         {[]int{18, 19}, exitUnknown},
		"refused-failover":    {[]int{15, 17}, 1},
		"wrong-side":          {[]int{23, 24, 25}, 1},
	} {
		file := strictInput(t, name)
		var text, json []string
		for _, line := range c.warningLines {
			text, json = append(text, fmt.Sprintf("%s:%d: warning: ", file, line)), append(json, fmt.Sprintf(`","line":%d,`, line))
		}
		for _, command := range []string{"run ", "scenarios verify "} {
			wantOutput(t, command+file, 0, text...)
			wantOutput(t, command+file+" --strict", 4, text...)
			wantOutput(t, command+file+" --strict --json", 4, append(json, `"verdict":"unknown"`)...)
			wantOutput(t, command+"--seeds 0 testdata/strict/"+name+".scn", c.asRunbook)
		}
	}
	wantOutput(t, "run --seed 1 --faults light --strict", 2, "SCENARIO")
}

func TestWarningsInPagesAndReplays(t *testing.T) {
	page, recording := t.TempDir()+"/run.html", t.TempDir()+"/run.rec"
	outputs := " --strict --report " + page + " --record " + recording
	wantOutput(t, "run "+strictInput(t, "refused-failover")+outputs, 4)
	if html := contentOf(t, page); !strings.Contains(html, ":15: warning") || !strings.Contains(html, "verdict unknown") {
		t.Error("the page has no warning, or another verdict")
	}
	line := slices.Index(strings.Split(contentOf(t, recording), "\n"), "stop t in m") + 1
	wantOutput(t, "run --strict --replay "+recording, 4, fmt.Sprintf(":%d: warning", line))

	wantOutput(t, "run F9-refused --seed 7"+outputs, 0)
	wantOutput(t, "run --strict --replay "+recording, 0)
	if html := contentOf(t, page); strings.Contains(html, "<h2>Warnings") || strings.Contains(html, ": warning") {
		t.Error("the page of a clean run has a warning")
	}
}

func TestExcusedAndUnexercisedAreNamed(t *testing.T) {
	page, history := t.TempDir()+"/run.html", t.TempDir()+"/run.jsonl"
	for _, line := range []string{"run E3 -v --report " + page + " --history " + history, "check -v " + history} {
		wantOutput(t, line, 0, "Excused ", "durability", "unclean", "Not exercised: ", "group-offset")
		wantOutput(t, line+" --json", 0, `{"property":"durability","why":"`)
	}
	if html := contentOf(t, page); !strings.Contains(html, "Excused ") || !strings.Contains(html, "Properties not exercised: ") {
		t.Error("the page does not name them")
	}
	wantOutput(t, "merge --verbose "+storedBfedb13+"holds-shard-0.json "+storedBfedb13+"holds-shard-1.json", 0,
		"Excused (outside the fault model): ", "durability (22 runs)",
		"No property was violated. Properties that held: ", "not recorded")
}

func TestSweepCountsExercisedRuns(t *testing.T) {
	want := map[string]int{}
	for seed := range 4 {
		for _, p := range commandJSON[report.Run](t, "run", "--faults=light", fmt.Sprint("--seed=", seed)).Properties {
			want[p.ID] += int(min(p.Occasions, 1))
		}
	}
	for _, p := range commandJSON[sweep.SweepReport](t, "sweep", "--faults=light", "--count=4", "--no-shrink").Properties {
		if p.Exercised != want[p.ID] {
			t.Errorf("%s was exercised in %d runs, want %d", p.ID, p.Exercised, want[p.ID])
		}
	}
}

func TestCatalogueVerifiesStrictly(t *testing.T) {
	sweeps(t)
	wantOutput(t, "scenarios verify --strict --seeds 5", 0)
}

// scenarioWith writes a one-cluster scenario with these steps, and returns its path.
func scenarioWith(t *testing.T, steps string) string {
	t.Helper()
	file := t.TempDir() + "/s.scn"
	saveAs(t, file, "scenario s\ncluster B brokers=3\ntopic orders on B partitions=1 replicas=3\nclient p producer on B\n"+steps)
	return file
}

func TestStrictRejectsARunThatChecksNothing(t *testing.T) {
	const calm = "produce p B/orders-0 9\nwait 1m\nexpect hw B/orders-0=9 on-schedule calm\n"
	exempt := func(steps string) string { return runbookFile(t, asMinimized(contentOf(t, scenarioWith(t, steps)))) }
	for steps, c := range map[string]struct {
		warning   string
		asRunbook int
	}{
		"":   {"has no steps", exitUnknown},
		calm: {"has no expectation for a random schedule", 0}, // a runbook is checked for harm on every schedule
		"initial log B/orders-0 start=0 leader-epoch=0 batches=0-9@0\nlive read-back\n": {"is not judged", exitUnknown},
	} {
		wantOutput(t, "run --seed 1 "+exempt(steps), 0, c.warning)
		wantOutput(t, "run --seed 1 --strict "+exempt(steps), 4, c.warning)
		wantOutput(t, "run --seed 1 "+scenarioWith(t, steps), c.asRunbook)
	}
	wantOutput(t, "scenarios verify --seeds 2 --strict "+exempt(calm), 0)
	wantOutput(t, "run --seed 1 --strict "+exempt(calm+"expect leo B/orders-0=9\n"), 0)
}

func TestCheckStrict(t *testing.T) {
	history := func(scenario string) string {
		file := t.TempDir() + "/h.jsonl"
		wantOutput(t, "run "+scenario+" --history "+file, 0)
		return file
	}
	clean, misspelled := history("F1"), t.TempDir()+"/h.jsonl"
	wantOutput(t, "check --strict --json "+clean, 0, `"warnings":[]`)
	saveAs(t, misspelled, strings.Replace(contentOf(t, clean), `"kind":"controller-elected"`, `"kind":"controller-chosen"`, 1))
	wantOutput(t, "check --json "+misspelled, 4, "did not see 1 event", `"verdict":"unknown"`)
	wantOutput(t, "check "+history("config-sync-after-failover"), 4, "no record is written")
	for file, warning := range map[string]string{history("E3"): "excused a property", storedV1 + "holds.jsonl": "no recording-started"} {
		wantOutput(t, "check "+file, 0, warning)
		wantOutput(t, "check --strict "+file, 4, warning)
		wantOutput(t, "check --strict --json "+file, 4, warning, `"verdict":"unknown"`)
	}
}

func TestCheckJudgesCoordinatorRecords(t *testing.T) {
	file := t.TempDir() + "/h.jsonl"
	steps := "client tx transactional on B\nclient g group on B\nproduce tx B/orders-0 1\ncommit tx\nconsume g B/orders-0\nwait 9s\n"
	wantOutput(t, "run "+scenarioWith(t, steps)+" --history "+file, 0)
	wantOutput(t, "check --strict "+file, 0)
	text := contentOf(t, file)
	const countsOnly = "coordinators' logs were not checked"
	wantOutput(t, "check --json "+storedBfedb13+"swarm.jsonl.gz", 1, countsOnly)
	for _, topic := range []string{"transaction", "group"} {
		saveAs(t, file, regexp.MustCompile(`,"`+topic+`_records":\[.*?\}\]`).ReplaceAllString(text, ""))
		wantOutput(t, "check "+file, 0, countsOnly)
		wantOutput(t, "check --strict "+file, 4, countsOnly)
	}
	for _, c := range []struct {
		from, to string
		exit     int
		want     string
	}{
		{`"state":"CompleteCommit"}]`, `"state":"CompleteAbort"}]`, 1, "VIOLATED transaction-isolation"},
		{`"generation":1,"partition"`, `"generation":7,"partition"`, 1, "VIOLATED group-offset"},
		{`[{"client":"tx",`, `[{`, 2, "a record's client"},
		{`[{"group":"g"`, `[{"group":"b0"`, 2, "a record's group"},
		{`"groups":1`, `"groups":2`, 2, "record count"},
	} {
		saveAs(t, file, strings.ReplaceAll(text, c.from, c.to))
		wantOutput(t, "check "+file, c.exit, c.want)
	}
}

// No built-in checker leaves a finished run undecided, so the test supplies the result.
func TestVerifyIsInconclusiveOnAnUndecidedRun(t *testing.T) {
	plan := assess.Plan{Plan: verdict.Plan{Scenario: &format.Scenario{}, Design: &runner.Design{}}}
	for check, want := range map[property.Status]error{property.Holds: nil, property.Unknown: status(4)} {
		result := &runner.Result{Verdicts: []property.Verdict{{Status: check}}}
		plain, fixed := &assess.Run{Run: &verdict.Run{}}, &assess.Run{Run: &verdict.Run{}}
		plain.SetDiagnosis(&diagnose.Diagnosis{Result: result})
		fixed.SetDiagnosis(&diagnose.Diagnosis{Result: &runner.Result{}})
		fixed.SetCauses(&explain.Verdict{Result: plain.Diagnosis})
		for _, x := range []*assess.Run{plain, fixed} {
			rep, judged := verified{AllowKnown: x.Causes != nil}, newScenarioRuns(plan, newStatusLine(io.Discard, ""), false)
			judged.add(x)
			noError(t, rep.addScenario(t.Context(), io.Discard, judged, &verifyFlags{}))
			if err := rep.conclude(io.Discard, 1, false, false); !errors.Is(err, want) {
				t.Errorf("%v, --allow-known=%t: got %v, want %v", check, rep.AllowKnown, err, want)
			}
		}
	}
}

func TestDocumentedRollingRestartStopsOneBrokerAtATime(t *testing.T) {
	_, recipe, _ := strings.Cut(contentOf(t, "../../docs/runbook-reference.md"), "for each broker:\n\n```scn\n")
	recipe, _, _ = strings.Cut(recipe, "```")
	steps := "produce p B/orders-0 1\n"
	for _, broker := range []string{"b0", "b1", "b2"} {
		steps += strings.ReplaceAll(recipe, "b0", broker)
	}
	file, history := scenarioWith(t, steps), t.TempDir()+"/h.jsonl"
	for seed := range 5 {
		wantOutput(t, fmt.Sprint("run --strict ", file, " --history ", history, " --seed ", seed), 0)
		events := regexp.MustCompile(`"(crashed|started)"`).FindAllString(contentOf(t, history), -1)
		if !strings.HasSuffix(strings.Join(events, ""), strings.Repeat(`"crashed""started"`, 3)) {
			t.Errorf("seed %d: %v", seed, events)
		}
	}
}
