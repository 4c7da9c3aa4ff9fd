package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
)

// wantInOrder checks that text contains the parts one after another.
func wantInOrder(t *testing.T, text string, parts ...string) {
	t.Helper()
	rest := text
	for _, part := range parts {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found {
			t.Fatalf("%q is missing or out of order:\n%s", part, text)
		}
	}
}

// writeScenario writes a one-broker scenario into a new working directory. The steps begin at line 5.
func writeScenario(t *testing.T, file, steps string) {
	t.Helper()
	t.Chdir(t.TempDir())
	const topology = "scenario X\ncluster A brokers=1\ntopic t on A partitions=2 replicas=1\nclient p producer on A\n"
	if err := os.WriteFile(file, []byte(topology+steps), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestFirstRun(t *testing.T) {
	_, out, _ := command("run")
	wantInOrder(t, out,
		"F1: --protocol aligned",
		"fail over",
		"reset marker 3@10",
		"(LME): epoch 0 offset 3",
		"A/t-0 a0,a1  0-4@0 ",
		"truncates from offset 5 to 3",
		"A/t-0 a0,a1  0-2@0 3:reset@10 4@10",
		"\nTopic  Production  Lost",
		"Discarded at failback: 2 records of A/t, missing from B\n  Caused by line ",
		"--report",
		"\nholds: ",
	)
	if n := strings.Count(out, "\n"); n > 38 {
		t.Errorf("%d lines:\n%s", n, out)
	}
	wantText(t, "run", 0, "our fixes")
	wantExit(t, 0, "run F1", "No broker runs first: this pass may rely on our fixes")
}

func TestDetailFlags(t *testing.T) {
	for flags, want := range map[string][3]bool{ // key events, trace, table
		"": {true, false, false}, "--quiet": {}, "--verbose": {false, true, true}, "--quiet --verbose": {false, false, true},
	} {
		_, out, _ := command(strings.Fields("run " + flags)...)
		got := [3]bool{strings.Contains(out, "Key events"), strings.Contains(out, "\n1. produce"), strings.Contains(out, "\n  log-matching ")}
		if got != want {
			t.Errorf("run %s: got %v, want %v:\n%s", flags, got, want, out)
		}
	}
}

// flawedDesignFlags selects a design that has the finding's flaw, under aligned if there is one.
func flawedDesignFlags(t *testing.T, finding catalogue.File) []string {
	t.Helper()
	s, err := finding.Scenario()
	noError(t, err)
	wrong := s.Wrong[max(0, slices.IndexFunc(s.Wrong, func(w format.Wrong) bool { return w.Revision == "aligned" }))]
	flags := []string{"--protocol", wrong.Revision}
	for _, set := range wrong.Sets {
		flags = append(flags, "--set", set.Key+"="+set.Token)
	}
	return flags
}

func TestFailuresFitOneScreen(t *testing.T) {
	sweeps(t)
	t.Setenv("TMPDIR", t.TempDir())
	runs := []string{"--seed 3 --faults light --protocol aligned", "F4 --protocol start-stop --set marker=none"}
	for _, f := range findings.All() {
		runs = append(runs, f.Name+" "+strings.Join(flawedDesignFlags(t, f), " "))
	}
	for seed, revision := range []string{"aligned", "start-stop", "add-remove"} { // a swarm run has the most violations to fit in
		runs = append(runs, fmt.Sprintf("--seed %d --faults swarm --protocol %s", seed, revision))
	}
	violated := 0
	for _, args := range runs {
		_, out, diag := command(strings.Fields("run " + args)...)
		if n := strings.Count(out, "\n"); n == 0 || n > 50 {
			t.Errorf("run %s prints %d lines:\n%s%s", args, n, out, diag)
		}
		for line := range strings.Lines(out) {
			if utf8.RuneCountInString(line) > 120 && !strings.HasPrefix(line, "  Diagram: ") && !strings.Contains(line, "--protocol") &&
				line != lastLineOf(out)+"\n" { // a script finds the whole verdict on the last line
				t.Errorf("run %s prints a long line: %s", args, line)
			}
		}
		if strings.Contains(out, "VIOLATED") {
			violated++
			wantInOrder(t, out, "VIOLATED ", "Property: ", "Key events", "Reproduce: mirrorsim run ", "\nviolated: ")
		}
	}
	if violated == 0 {
		t.Error("no run violated a property")
	}
}

// A's high watermark reaches 6 after the violation, so its final log differs from the one shown.
func TestLogsAreThoseOfTheViolation(t *testing.T) {
	for _, flags := range []string{"", "--quiet"} {
		_, out, _ := command(strings.Fields("run cut-into-a-gap --protocol aligned " + flags)...)
		wantInOrder(t, out, "VIOLATED exact-cut", "compaction removes batch 3", "truncates from offset 8 to 5", "Logs at",
			"A/t-0 a0  0-2@0 5:reset@10  leader a0, epoch 20, HW 5")
	}
}

func TestUnmetExpectationIsNotAViolation(t *testing.T) {
	for step, label := range map[string]string{"expect leo A/t-1=3": "is not met", "until leo A/t-1=3 within 1s": "timed out"} {
		writeScenario(t, "-x.scn", "produce p A/t-1 2\n"+step+"\nproduce p A/t-1 4\n")
		code, out, _ := command("run", withKeyEvents, "--", "-x.scn")
		wantInOrder(t, out, "-x.scn:6: ", label+": ", "A/t-1 a0  0-1@0 ", "Reproduce: mirrorsim run ./-x.scn ", "\nnot as expected: ")
		if code != 1 || strings.Contains(strings.ToLower(out), "violated") {
			t.Errorf("exit status %d:\n%s", code, out)
		}
	}
}

func TestUnusedChooseLines(t *testing.T) {
	sweeps(t)
	file := recordFailure(t) // all of its choose lines apply
	var line int
	edit(t, file, func(s string) string {
		line = strings.Count(s[:strings.Index(s, "\nevents ")], "\n") + 2
		return strings.Replace(s, "\nevents ", "\nchoose net-delay 9 #9999=1\n# choose wisely\n  choose net-delay 9 #9998=1\nevents ", 1)
	})
	for _, args := range [][]string{{"run", file}, {"run", file, "--json"}, {"run", "--replay", file}} {
		_, _, diag := command(args...)
		wantInOrder(t, diag, fmt.Sprintf("%s:%d: warning", file, line), "#9999", fmt.Sprintf("%s:%d: warning", file, line+2), "#9998")
		if n := strings.Count(diag, "never applied"); n != 2 {
			t.Errorf("%v: %d warnings:\n%s", args, n, diag)
		}
	}
}

// Whichever flags make a finding's scenario pass, a command that fails comes before the verdict.
func TestPassingFindingPrintsAFailingCommand(t *testing.T) {
	sweeps(t)
	const fixIsOn, hint = "The fix is on in this run.\n", "\nTo see it fail: mirrorsim "
	runs := []string{
		"run cut-into-a-gap --protocol hardened --strict",
		"run cut-into-a-gap --protocol aligned --set divergence=refill-first",
		"run cut-into-a-gap --leader reference",
		"run cut-into-a-gap --seed 7 --verbose",
		"run failover-with-dead-source --protocol start-stop",
	}
	for _, file := range findings.All() {
		runs = append(runs, "run "+file.Name)
	}
	for _, run := range runs {
		code, out, _ := command(strings.Fields(run)...)
		if code != 0 || strings.Count(out, hint) != 1 {
			t.Errorf("%s: exit %d, want 0 and one failing command:\n%s", run, code, out)
			continue
		}
		wantInOrder(t, out, hint, "\nholds: ")
		if !strings.Contains(run, "--") {
			wantInOrder(t, out, fixIsOn, "Finding: ")
		}
		_, rest, _ := strings.Cut(out, hint)
		failing, _, _ := strings.Cut(rest, "\n")
		if code, out, _ := command(strings.Fields(failing)...); code != 1 || strings.Contains(out, hint) || strings.Contains(out, fixIsOn) {
			t.Errorf("%s: exit %d, want 1 and no hint:\n%s", failing, code, out)
		}
	}
}

func TestFindingThatNoLongerFailsDoesNotSuggestTheSameCommand(t *testing.T) {
	_, text, _ := command("run", "cut-into-a-gap", "--print")
	t.Chdir(t.TempDir())
	if err := os.WriteFile("harmless.scn", []byte(asMinimized(strings.Replace(text, "compact A/t-0\n", "", 1))), 0o600); err != nil {
		t.Fatal(err)
	}
	if code, out, diag := command("run", "harmless.scn", "--protocol", "aligned"); code != 1 || strings.Contains(out, "To see it fail") {
		t.Errorf("exit %d, want 1 for its wrong lines, and no hint:\n%s%s", code, out, diag)
	}
}

func TestAdviceOmitsARefusedStop(t *testing.T) {
	_, out, _ := command("run", "failed-and-never-stopped", "--protocol", "aligned")
	wantInOrder(t, strings.Join(strings.Fields(out), " "), "cannot be stopped", "a stop would need stop-from=any")
}

func TestUnexercisedPropertiesAreNamedOnlyWithVerbose(t *testing.T) {
	for _, args := range []string{"run", "run --quiet", "sweep --count 1"} {
		_, out, _ := command(strings.Fields(args)...)
		_, verbose, _ := command(strings.Fields(args + " --verbose")...)
		if !strings.Contains(strings.ToLower(out), "not exercised") || strings.Contains(out, "Not exercised: ") ||
			!strings.Contains(verbose, "Not exercised: ") {
			t.Errorf("%s prints:\n%s\nand with --verbose:\n%s", args, out, verbose)
		}
	}
}

func TestTraceIsReadable(t *testing.T) {
	_, out, _ := command("run", "F4", "--protocol", "hardened", "--trace")
	wantInOrder(t, out, "adminRequest=1", "bumped to 1114112, the first of a range", "\nholds: ")
	for _, text := range []string{"Key events", "Logs at", " number=", " cut=", " agreed"} {
		if strings.Contains(out, text) {
			t.Errorf("the trace has %q", text)
		}
	}
}

func TestNumberedGroupIsAccepted(t *testing.T) {
	_, want, wantDiag := command("shrink", "F1", "--group", "df29")
	if _, got, diag := command("shrink", "F1", "--group", "df29-2"); got != want || diag != wantDiag {
		t.Errorf("got %s%s, want %s%s", got, diag, want, wantDiag)
	}
}
