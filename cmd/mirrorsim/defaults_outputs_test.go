package main

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/sweep"
)

// runOutcome is what the tests read of the JSON of run.
type runOutcome struct {
	Scenario, Verdict, Hash, Reproduce string

	Seed         *int
	Slow         bool
	Events, Runs int
	FailedRuns   int `json:"failed_runs"`
	Runbook      bool
	Problems     []runFailure
	Accept       *assess.Acceptance
	Replay       struct{ Same bool }
	StoppedEarly bool `json:"stopped_early"`
}

// outcomeOf runs a command line with --json, and checks its exit status.
func outcomeOf(t *testing.T, line string, exit int) (got runOutcome) {
	t.Helper()
	code, out, diag := command(strings.Fields(strings.TrimPrefix(line, "mirrorsim ") + " --json")...)
	if err := json.Unmarshal([]byte(out), &got); err != nil || code != exit {
		t.Fatalf("%s: exit %d, want %d; %v\n%s%s", line, code, exit, err, out, diag)
	}
	return got
}

func TestTheReproduceLineRepeatsTheRunAndItsExitStatus(t *testing.T) {
	sweeps(t)
	for args, exit := range map[string]int{
		lossyRunbook:                                         1,
		unluckyRunbook:                                       1,
		untestedRunbook:                                      exitUnknown,
		untestedRunbook + " --seed 2":                        exitUnknown,
		lossyRunbook + " --seed 2 --faults light":            1,
		lossyRunbook + " --seed 2 --inject light":            1,
		"abort-that-failed --protocol aligned --allow-known": 0,
		"O1 --protocol start-stop --allow-known --strict":    exitUnknown,
	} {
		first := outcomeOf(t, "run "+args, exit)
		wantExit(t, exit, "run "+args, "\nReproduce: "+first.Reproduce+"\n")
		if again := outcomeOf(t, first.Reproduce, exit); again.Hash != first.Hash || again.Runs != 1 || again.Reproduce != first.Reproduce {
			t.Errorf("%s makes another run: %+v, want %+v", first.Reproduce, again, first)
		}
	}
}

// partsOfPage splits the page of a run into its part about all runs and its part about the described run.
func partsOfPage(t *testing.T, path string) (summary, described string) {
	t.Helper()
	summary, described, found := strings.Cut(contentOf(t, path), "<h2>Result")
	if !found {
		t.Fatalf("%s has no result", path)
	}
	return summary, regexp.MustCompile(`Properties not exercised: \d+|mirrorsim checksum \w+`).ReplaceAllString(described, "")
}

func TestOutputsDescribeTheFirstRunThatDoesNotPass(t *testing.T) {
	sweeps(t)
	for file, c := range map[string]struct {
		run  string // the flags that select the run to describe
		exit int
		word string // of its page
	}{
		unluckyRunbook:  {"--seed 1", 1, "not as expected"},
		lossyRunbook:    {"--seeds 0", 1, "not as expected"},
		untestedRunbook: {"--seeds 0", exitUnknown, "unknown"},
		safeRunbook:     {"--seeds 0", 0, "holds"},
	} {
		all, one := t.TempDir(), t.TempDir()
		outputs := func(dir string) string {
			return " --report " + dir + "/page --history " + dir + "/history --record " + dir + "/recording"
		}
		got, want := outcomeOf(t, "run "+file+outputs(all), c.exit), outcomeOf(t, "run "+file+" "+c.run+outputs(one), c.exit)
		if got.Hash != want.Hash || got.Reproduce != want.Reproduce || got.Runs != 22 || !got.Runbook {
			t.Errorf("%s: got %+v, want the run of %+v", file, got, want)
		}
		for _, name := range []string{"/history", "/recording"} {
			if contentOf(t, all+name) != contentOf(t, one+name) {
				t.Errorf("%s: %s is not that of %s", file, name, c.run)
			}
		}
		summary, described := partsOfPage(t, all+"/page")
		if _, want := partsOfPage(t, one+"/page"); described != want {
			t.Errorf("%s: the page does not show the run of %s", file, c.run)
		}
		if !regexp.MustCompile(`(?s)">` + c.word + `</span></h1>.*id="verdict">` + c.word + `: (\d+ of )?22 runs`).MatchString(summary) {
			t.Errorf("%s: the verdict of the page is not %q for 22 runs", file, c.word)
		}
		if replayed := outcomeOf(t, "run --replay "+all+"/recording", c.exit); replayed.Hash != got.Hash || !replayed.Replay.Same {
			t.Errorf("%s: the replay is another run: %+v", file, replayed)
		}
	}
}

func TestTheJSONHasTheFailuresAndTheAcceptingLines(t *testing.T) {
	got := outcomeOf(t, "run --seeds 2 "+lossyRunbook, 1)
	if got.Verdict != "not as expected" || got.FailedRuns != 4 || len(got.Problems) != 1 || got.Problems[0].Runs != 4 || got.Accept == nil {
		t.Fatalf("%+v", got)
	}
	text := contentOf(t, lossyRunbook)
	for _, edit := range got.Accept.Edits {
		text += edit.Text + "\n"
	}
	if accepted := outcomeOf(t, "run "+runbookFile(t, text), 0); accepted.Verdict != "holds" || accepted.Accept != nil {
		t.Errorf("with the accepting lines: %+v", accepted)
	}
}

func TestAResumeFileContinuesWithItsOwnSettings(t *testing.T) {
	file := t.TempDir() + "/resume.jsonl"
	commandJSON[sweep.SweepReport](t, "sweep", "--count=2", "--protocol=first", "--faults=light", "--resume", file)
	got := commandJSON[sweep.SweepReport](t, "sweep", "--count", "3", "--resume", file)
	if got.Protocol.Revision != "first" || got.Faults != "light" || got.Runs != 3 {
		t.Errorf("%d runs under %s, with faults %s", got.Runs, got.Protocol.Revision, got.Faults)
	}

	saveAs(t, file, contentOf(t, stored7ac6717d+"sweep.jsonl"))
	got = commandJSON[sweep.SweepReport](t, "sweep", "--count=6", "--no-shrink", "--resume", file)
	if got.Protocol.Revision != "start-stop" || got.Runs != 6 {
		t.Errorf("a stored file: %d runs under %s", got.Runs, got.Protocol.Revision)
	}
}
