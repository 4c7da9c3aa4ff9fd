package main

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"mirrorsim/scenarios/explain"
)

// oneLine undoes the folding of text and of a scenario's comments.
func oneLine(text string) string {
	return strings.Join(strings.Fields(strings.ReplaceAll(text, "# ", "")), " ")
}

// shows reports whether the run of a command has the violation.
func shows(t *testing.T, line, sentence string) bool {
	t.Helper()
	for _, v := range reportOf(t, line).Violations {
		if v.Sentence == sentence {
			return true
		}
	}
	return false
}

func TestExplainQuotesTheRunThatItsCommandRepeats(t *testing.T) {
	sweeps(t)
	t.Chdir(t.TempDir())
	_, out, diag := command("explain", "--seed", "3", "--faults", "light", "--protocol", "aligned", "--runs", "60", "--json")
	var x explain.Explanation
	if err := json.Unmarshal([]byte(out), &x); err != nil || len(x.Failures) < 2 {
		t.Fatalf("want a seed with several failures: %v: %s%s", err, out, diag)
	}
	differs := false
	for _, f := range x.Failures {
		differs = differs || f.Original != f.Sentence
		if err := os.WriteFile("small.scn", []byte(f.Scenario), 0o644); err != nil {
			t.Fatal(err)
		}
		if !shows(t, f.Reproduce, f.Original) || !shows(t, "mirrorsim run small.scn", f.Sentence) {
			t.Errorf("a sentence is not that of its run: %+v", f)
		}
		if want := f.Original + " Reproduce: " + f.Reproduce; !strings.Contains(oneLine(x.Text(false)), want) {
			t.Errorf("no %q in:\n%s", want, x.Text(false))
		}
		if want := f.Original + ". Found by: " + f.Reproduce; !strings.HasPrefix(f.Scenario, "# This minimized run: ") ||
			!strings.Contains(oneLine(f.Scenario), want) {
			t.Errorf("no label, or no %q, in:\n%s", want, f.Scenario)
		}
	}
	if !differs {
		t.Error("want a seed whose sentence changes when it is minimized")
	}
}

func TestSweepQuotesTheRunThatItsCommandRepeats(t *testing.T) {
	sweeps(t)
	for _, f := range swept(t, "--seed-start", "8", "--count", "2", "--shrink-runs", "20").Failures {
		if !shows(t, f.Reproduce, f.Sentence) || !strings.Contains(oneLine(f.Shrunk), f.Sentence+". Found by: "+f.Reproduce) {
			t.Errorf("%q is not the sentence of %s:\n%s", f.Sentence, f.Reproduce, f.Shrunk)
		}
	}
}

func TestASeedThatPassesNamesTheFlagsInEffect(t *testing.T) {
	for _, name := range []string{"explain", "shrink", "doom"} {
		code, _, diag := command(name, "--seed", "3")
		if code != exitBadInput ||
			!strings.Contains(diag, "does not fail with --faults none --protocol aligned") ||
			!strings.Contains(diag, "pass the same --faults") {
			t.Errorf("%s: exit status %d: %s", name, code, diag)
		}
	}
}

func TestSweepSuggestsOnlyFlagsThatAreMissing(t *testing.T) {
	sweeps(t)
	for _, given := range [][]string{nil, {"--verbose"}, {"--report", t.TempDir()}} {
		args := strings.Fields("sweep --protocol start-stop --set marker=none --seed-start 8 --count 6 --faults light --no-shrink")
		_, out, _ := command(append(args, given...)...)
		for _, flag := range []string{"--verbose", "--report"} {
			if strings.Contains(out, flag) == slices.Contains(given, flag) {
				t.Errorf("with %v, the advice on %s is wrong:\n%s", given, flag, out)
			}
		}
	}
}
