package main

import (
	"encoding/json"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/runner"
)

func TestExplain(t *testing.T) {
	sweeps(t)
	t.Chdir(t.TempDir())
	code, out, diag := command("explain", "two-way-patterns", "--protocol", "aligned", "--json", "-o", "small.scn")
	var got struct{ Findings, Fixes []string }
	if err := json.Unmarshal([]byte(out), &got); err != nil || code != 0 || !slices.Equal(got.Findings, []string{"two-way-patterns"}) ||
		!slices.Equal(got.Fixes, []string{"discovery=skip-copies"}) {
		t.Fatalf("exit status %d, %v:\n%s%s", code, err, out, diag)
	}
	if code, out, _ := command("run", "small.scn"); code != 1 {
		t.Errorf("the minimized scenario does not fail:\n%s", out)
	}
	code, out, _ = command("explain", "F1", "--protocol", "aligned", "--set", "epoch-source=leader")
	if code != 1 || !strings.Contains(out, "new:") {
		t.Errorf("a harmful option: exit status %d:\n%s", code, out)
	}
	if code, _, diag := command("explain", "F1"); code != 2 || !strings.Contains(diag, "does not fail") {
		t.Errorf("a run that passes: exit status %d: %s", code, diag)
	}
}

func TestAFindingsNameSelectsItsFlaw(t *testing.T) {
	sweeps(t)
	wantOutput(t, "explain acl-that-changes-sides --runs 1", 0, "using --protocol aligned", "known: acl-that-changes-sides")
	wantOutput(t, "explain acl-that-changes-sides --protocol hardened", 2, "does not fail with --protocol hardened")
	for _, file := range findings.All() {
		what := runSource{name: file.Name, level: "none"}
		what.chooseFlaw(io.Discard)
		x, err := what.load()
		if err != nil {
			t.Fatal(err)
		}
		if r, err := runner.Run(x.Steps, x.Options); err != nil || !r.Violated() {
			t.Errorf("%s does not fail (error: %v)", x.Command, err)
		}
	}
}

func TestSeedsCarryTheSimulationVersion(t *testing.T) {
	sweeps(t)
	t.Chdir(t.TempDir())
	failing := []string{"run", "--seed", "3", "--faults", "light", "--protocol", "aligned"}
	commandLines := [][]string{
		{"--version"},
		failing,
		append(failing, "--json"),
		{"run", "--json"},
		{"run", "F1", "--report", "run.html"},
		{"shrink", "F4", "--protocol", "start-stop", "--set", "marker=none", "--runs", "2", "--json"},
	}
	for _, args := range commandLines {
		_, out, _ := command(args...)
		if page, err := os.ReadFile("run.html"); err == nil && slices.Contains(args, "--report") {
			out = string(page)
		}
		if !strings.Contains(out, runner.SimulationVersion()) {
			t.Errorf("%v does not name the simulation version", args)
		}
	}
	for version, want := range map[string]int{runner.SimulationVersion(): 0, "00000000-00000000": 4} {
		code, _, diag := command("run", "--seed", "3", "--faults", "light", "--protocol", "hardened", "--simulation", version)
		if code != want || strings.Contains(diag, "comes from simulation version") != (want == 4) {
			t.Errorf("--simulation %s: exit status %d, want %d: %s", version, code, want, diag)
		}
	}
}

func TestAPrintedSeedRepeatsItsRun(t *testing.T) {
	t.Chdir(t.TempDir())
	seed := "mirrorsim run --seed 7 --faults swarm --protocol aligned"
	_, text, diag := command(append(strings.Fields(seed)[1:], "--print")...)
	if err := os.WriteFile("seed.scn", []byte(text), 0o644); err != nil || diag != "" {
		t.Fatal(err, diag)
	}
	if want, got := reportOf(t, seed), reportOf(t, "mirrorsim run seed.scn"); got.Hash != want.Hash {
		t.Errorf("the file's run has hash %s, and the seed's %s", got.Hash, want.Hash)
	}
}
