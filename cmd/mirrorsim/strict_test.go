package main

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
)

func wantOutput(t *testing.T, line string, exit int, texts ...string) {
	t.Helper()
	code, out, diag := command(strings.Fields(line)...)
	if code != exit || slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(out+diag, text) }) {
		t.Errorf("%s: exit %d, want %d and %q\n%s%s", line, code, exit, texts, out, diag)
	}
}

func TestStrict(t *testing.T) {
	for name, lines := range map[string][]int{"ends-before-restart": {22}, "never-fires": {17, 18}, "refused-failover": {14, 16}, "wrong-side": {22, 23, 24}} {
		file := "testdata/strict/" + name + ".scn"
		var text, json []string
		for _, line := range lines {
			text, json = append(text, fmt.Sprintf("%s:%d: warning: ", file, line)), append(json, fmt.Sprintf(`","line":%d,`, line))
		}
		for _, c := range []string{"run ", "scenarios run ", "scenarios verify "} {
			wantOutput(t, c+file, 0, text...)
			wantOutput(t, c+file+" --strict", 4, text...)
			wantOutput(t, c+file+" --strict --json", 4, append(json, `"verdict":"unknown"`)...)
		}
	}
	wantOutput(t, "run --seed 1 --faults light --strict", 2, "SCENARIO")
}

func TestRemedyExposesTheFlaw(t *testing.T) {
	const file = "testdata/strict/ends-before-restart.scn"
	remedy := strings.Split(commandJSON[runner.Report](t, "run", file).Warnings[0].Remedy, "`")
	for _, step := range []string{remedy[1], remedy[3]} {
		longer := t.TempDir() + "/longer.scn"
		saveAs(t, longer, contentOf(t, file)+step+"\n")
		wantOutput(t, "run --strict "+longer, 1, "VIOLATED replicas-aligned")
	}
}

func TestWarningsInPagesAndReplays(t *testing.T) {
	page, recording := t.TempDir()+"/run.html", t.TempDir()+"/run.rec"
	outputs := " --strict --report " + page + " --record " + recording
	wantOutput(t, "run testdata/strict/refused-failover.scn"+outputs, 4)
	if html := contentOf(t, page); !strings.Contains(html, "Warning: line 14") || !strings.Contains(html, "verdict unknown") {
		t.Error("the page has no warning, or another verdict")
	}
	line := slices.Index(strings.Split(contentOf(t, recording), "\n"), "stop t in m") + 1
	wantOutput(t, "run --strict --replay "+recording, 4, fmt.Sprintf(":%d: warning", line))

	wantOutput(t, "run F4 --seed 7"+outputs, 0)
	wantOutput(t, "run --strict --replay "+recording, 0)
	if strings.Contains(contentOf(t, page), "Warning:") {
		t.Error("the page of a clean run has a warning")
	}
}

func TestExcusedAndUnexercisedAreNamed(t *testing.T) {
	page, history := t.TempDir()+"/run.html", t.TempDir()+"/run.jsonl"
	for _, line := range []string{"run E3 --report " + page + " --history " + history, "check " + history, "scenarios verify E3"} {
		wantOutput(t, line, 0, "Excused ", "durability", "unclean", "Not exercised: ", "group-offset")
		wantOutput(t, line+" --json", 0, `{"property":"durability","why":"`)
	}
	if html := contentOf(t, page); !strings.Contains(html, "Excused ") || !strings.Contains(html, "Not exercised: ") {
		t.Error("the page does not name them")
	}
	wantOutput(t, "merge --verbose "+storedBfedb13+"holds-shard-0.json "+storedBfedb13+"holds-shard-1.json", 0,
		"Excused (outside the fault model): ", "durability (22 runs)", "35 of 40 properties hold", "not recorded")
}

func TestSweepCountsExercisedRuns(t *testing.T) {
	want := map[string]int{}
	for seed := range 4 {
		for _, p := range commandJSON[runner.Report](t, "run", "--faults=light", fmt.Sprint("--seed=", seed)).Properties {
			want[p.ID] += int(min(p.Occasions, 1))
		}
	}
	for _, p := range commandJSON[sweep.SweepReport](t, "sweep", "--faults=light", "--count=4", "--no-shrink").Properties {
		if p.Exercised != want[p.ID] && p.ID != "cross-check" {
			t.Errorf("%s was exercised in %d runs, want %d", p.ID, p.Exercised, want[p.ID])
		}
	}
}

func TestCatalogueVerifiesStrictly(t *testing.T) {
	seeds := "100"
	if testing.Short() {
		seeds = "0"
	}
	wantOutput(t, "scenarios verify --strict --seeds "+seeds, 0)
}
