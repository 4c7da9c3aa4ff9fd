package main

import (
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"mirrorsim/faults"
	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/verdict"
)

// defaultInputs has runbooks whose opening comment states the exit status that they get with no flag.
const defaultInputs = "testdata/defaults/"

// Runbooks of that directory, one for each kind of result.
const (
	safeRunbook       = defaultInputs + "refused-write-is-stored.scn"
	lossyRunbook      = defaultInputs + "loss-without-a-check.scn"
	untestedRunbook   = defaultInputs + "resume-beside-a-fenced-broker.scn"
	unluckyRunbook    = defaultInputs + "same-failure-told-per-seed.scn" // it fails only under seeds
	pausedRunbook     = defaultInputs + "never-resumed.scn"
	reprocessedInputs = defaultInputs + "results-written-twice.scn"
)

// verdictLines match the last line of the output, by exit status.
var verdictLines = map[int]*regexp.Regexp{
	0:           regexp.MustCompile(`^holds: 22 runs, 0 failed$`),
	1:           regexp.MustCompile(`^(violated|not as expected): \d+ of 22 runs failed`),
	exitUnknown: regexp.MustCompile(`^unknown: 22 runs, 1 warning$`),
}

func statedExit(t *testing.T, file string) int {
	t.Helper()
	match := regexp.MustCompile(`(?m)^# Right: exit (\d)`).FindStringSubmatch(contentOf(t, file))
	if match == nil {
		t.Fatalf("%s states no exit status", file)
	}
	exit, err := strconv.Atoi(match[1])
	noError(t, err)
	return exit
}

// wantLastLine checks the exit status of a command line, and the start of its last line. It returns the standard output.
func wantLastLine(t *testing.T, line string, exit int, start string) string {
	t.Helper()
	code, out, diag := command(strings.Fields(line)...)
	if code != exit || !strings.HasPrefix(lastLineOf(out), start) {
		t.Errorf("%s: exit %d, want %d and a last line that starts with %q\n%s%s", line, code, exit, start, out, diag)
	}
	return out
}

func TestRunbooksGetTheirVerdictWithNoFlag(t *testing.T) {
	sweeps(t)
	files, err := filepath.Glob(defaultInputs + "*.scn")
	if err != nil || len(files) == 0 {
		t.Fatalf("no runbooks: %v", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			want := statedExit(t, file)
			for _, name := range []string{"run ", "scenarios verify "} {
				code, out, diag := command(strings.Fields(name + file)...)
				if code != want || !verdictLines[want].MatchString(lastLineOf(out)) || diag != "" {
					t.Errorf("%s: exit %d, want %d, and its verdict on the last line\n%s%s", name, code, want, out, diag)
				}
			}
		})
	}
}

func TestSeedsSetsTheNumberOfRuns(t *testing.T) {
	for _, name := range []string{"run ", "scenarios verify "} {
		wantLastLine(t, name+unluckyRunbook+" --seeds 0", 0, "holds: ")
		wantLastLine(t, name+unluckyRunbook+" --seeds 1", 0, "holds: 3 runs, 0 failed")
		wantLastLine(t, name+unluckyRunbook+" --seeds 2", 1, "not as expected: 1 of 4 runs failed")
		wantLastLine(t, name+"F1 --seeds 2", 0, "holds: 3 runs, 0 failed")
	}
}

func TestALargeRunbookSaysHowManySeedsItGets(t *testing.T) {
	s, err := load(safeRunbook)
	noError(t, err)
	plan := newPlan(safeRunbook, s, nil, faults.None, policyFlags{})
	for work, want := range map[uint64]string{1000: "", 500_000: "gets 10 seeds instead of 20", 1 << 40: "gets 3 seeds instead of 20"} {
		got := seedNotice(&plan, &assess.Run{Run: &verdict.Run{Result: &runner.Result{Deliveries: work}}})
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%d deliveries: got %q, want %q", work, got, want)
		}
	}
}

func TestATestCaseIsNotCalledALargeRunbook(t *testing.T) {
	sweeps(t)
	wantText(t, "scenarios verify T4 --set producer-ids=keep", 1, "is large", "violated: ")
}

func TestSeedSelectsOneRun(t *testing.T) {
	for seed, failed := range []int{0, 1} {
		got := commandJSON[runOutcome](t, "run", unluckyRunbook, "--seed", strconv.Itoa(seed))
		if got.Runs != 1 || got.FailedRuns != failed || got.Seed == nil || *got.Seed != seed {
			t.Errorf("seed %d: %+v", seed, got)
		}
	}
	wantExit(t, exitBadInput, "run "+unluckyRunbook+" --seed 1 --seeds 2", "either --seed N or --seeds N")
}

func TestOnlyARunOfTheDefaultScheduleShowsThatItHolds(t *testing.T) {
	const claim = "It holds on the default schedule"
	wantText(t, "run --seed 1 "+runbookFile(t, contentOf(t, lossyRunbook)+"expect no-loss\n"), 1, claim)
	wantText(t, "run --seeds 1 "+defaultInputs+"lucky-schedule.scn", 1, "", claim)
}

func TestOneFailureIsPrintedOnce(t *testing.T) {
	const count = `in 1\d of 22 runs, first under seed 1\.`
	for _, name := range []string{"run ", "scenarios verify "} {
		out := oneLine(strings.ToLower(wantLastLine(t, name+unluckyRunbook, 1, "not as expected: ")))
		for _, once := range []string{"is not met", "when a timer fires", "reproduce: ", count} {
			if n := len(regexp.MustCompile(once).FindAllString(out, -1)); n != 1 {
				t.Errorf("%s prints %q %d times:\n%s", name, once, n, out)
			}
		}
	}
}

func TestAFalseWrongLineFailsARunbook(t *testing.T) {
	const claim = "wrong set marker=none violates durability"
	file := runbookFile(t, smallRunbook+claim+"\n")
	wantLastLine(t, "run "+runbookFile(t, smallRunbook), 0, "holds: ")
	wantLastLine(t, "scenarios verify "+file, 1, "not as expected: 1 of 23 runs failed")
	if out := wantLastLine(t, "run "+file, 1, "not as expected: 1 of 23 runs failed"); !strings.Contains(out, "`"+claim+"` is false") {
		t.Errorf("the report does not name the line:\n%s", out)
	}
	got := commandJSON[runOutcome](t, "run", file)
	if len(got.Problems) != 1 || got.Problems[0].Wrong != claim {
		t.Errorf("%+v", got)
	}
	wantLastLine(t, strings.TrimPrefix(got.Reproduce, "mirrorsim "), 1, "not as expected: 1 of 2 runs failed")
}

func TestAnExemptFileSaysSo(t *testing.T) {
	const clause = `exempt from the runbook checks by its origin \(minimized\)`
	minimized := runbookFile(t, strings.Replace(contentOf(t, lossyRunbook), "without-a-check\n", "without-a-check\norigin minimized\n", 1))
	if last := lastLineOf(wantLastLine(t, "run "+minimized, 0, "holds: ")); !regexp.MustCompile(clause).MatchString(last) {
		t.Errorf("the verdict is %q", last)
	}
	wantText(t, "scenarios verify "+minimized, 0, "", clause, "holds: 1 run, ")
	if got := commandJSON[runOutcome](t, "run", minimized); got.Runbook || got.Runs != 1 {
		t.Errorf("%+v", got)
	}
	wantText(t, "run --seeds 0 "+lossyRunbook, 1, "exempt")
	wantText(t, "run F1", 0, "exempt")
}

func TestRunWithoutAScenarioUsesTheDefaultRevision(t *testing.T) {
	for args, revision := range map[string]string{
		"":                      "aligned",
		"--seed 7":              "aligned",
		"--protocol start-stop": "start-stop",
		"--leader kip":          "start-stop",
		"--leader reference":    "hardened",
	} {
		wantExit(t, 0, "run "+args, "F1: --protocol "+revision)
	}
	wantExit(t, 0, "run --json", "mirrorsim run F1 --protocol aligned")
}

func TestPrintHasTheRevision(t *testing.T) {
	for args, revision := range map[string]string{
		defaultInputs + "no-protocol-line.scn": "aligned",
		"":                                     "aligned",
		"F1":                                   "first",
		"--seed 1 --faults light":              "aligned",
		"F1 --seed 1 --protocol hardened":      "hardened",
	} {
		wantExit(t, 0, "run --print "+args, "\nprotocol "+revision+"\n")
	}
}

// The bounds are what release 7016d324 skips, apart from the regression scenarios.
func TestALeaderSkipsNoMoreTestCasesThanInTheLastRelease(t *testing.T) {
	sweeps(t)
	for flags, most := range map[string]int{"--leader reference": 16, "--leader kip --allow-known": 11} {
		args := strings.Fields("scenarios verify " + flags)
		for _, f := range catalogue.All() {
			args = append(args, f.Name)
		}
		if rep := commandJSON[verified](t, args...); rep.Verdict != "holds" || rep.skippedScenarios() > most {
			t.Errorf("%s: %s, with %d cases skipped, want at most %d", flags, rep.Verdict, rep.skippedScenarios(), most)
		}
	}
	wantExit(t, exitUnknown, "scenarios verify --leader reference ../../scenarios/catalogue/F1.scn",
		"needs the built-in leader for protocol first")
}

func TestAPrintedRunWithInjectedFaultsKeepsItsVerdict(t *testing.T) {
	for file, exit := range map[string]int{safeRunbook: 0, lossyRunbook: 1} {
		line := "run --seed 1 --inject light --protocol aligned " + file
		printed := runbookFile(t, wantExit(t, 0, line+" --print", ""))
		if got, want := outcomeOf(t, "run "+printed, exit), outcomeOf(t, line, exit); got.Hash != want.Hash || got.Runs != 1 {
			t.Errorf("%s: got %+v, want %+v", file, got, want)
		}
		wantText(t, "run "+printed, exit, "generated or minimized", "as a file with injected faults")
	}
}
