package main

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mirrorsim/model/assert"
	"mirrorsim/scenarios/shrink"
)

// commandSays runs a command line, and wants an exit status and some words in its output.
func commandSays(t *testing.T, line string, status int, words ...string) string {
	t.Helper()
	code, out, diag := command(strings.Fields(line)...)
	if code != status || slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(out+diag, w) }) {
		t.Errorf("%s: exit status %d, want %d and %q:\n%s%s", line, code, status, words, out, diag)
	}
	return out
}

func TestLeaderRefusesWhatItWouldIgnore(t *testing.T) {
	for _, c := range []string{"run F1", "sweep --count 1", "shrink F1", "scenarios verify F1"} {
		commandSays(t, c+" --leader reference --set D6=fire-and-forget", 2, "marker-write=fire-and-forget", "built-in leader")
		commandSays(t, c+" --leader reference --protocol first", 2, "first", "hardened")
		commandSays(t, c+" --leader ./no-such-leader", 2, "no-such-leader")
	}
	commandSays(t, "sweep --leader reference --allow-known", 2, "--allow-known")
	commandSays(t, "scenarios verify --leader reference --allow-known", 2, "--allow-known")
	commandSays(t, "run F1 --leader reference --set marker=epoch-and-offset --set lag-sign=signed", 0,
		"--protocol hardened", "--leader reference")
}

func TestTheKIPLeaderHasTwoRevisions(t *testing.T) {
	commandSays(t, "run F1 --leader kip", 0, "--protocol start-stop --leader kip")
	commandSays(t, "run F1 --leader kip --protocol add-remove", 0, "--protocol add-remove --leader kip")
	commandSays(t, "run cut-into-a-gap --leader kip", 1, "protocol start-stop (the file says hardened)")
	commandSays(t, "run F1 --leader kip --protocol hardened", 2, "start-stop", "add-remove")
	commandSays(t, "sweep --leader kip --protocol start-stop,aligned --allow-known", 2, "--allow-known")
}

func TestAllowKnownGivesALeaderAVerdict(t *testing.T) {
	sweeps(t)
	for _, revision := range []string{"start-stop", "add-remove"} {
		commandSays(t, "scenarios verify --leader kip --allow-known --protocol "+revision, 0,
			"Put down to the design: ", "A pass says little about: ", "The leader followed the KIP's text")
	}
	commandSays(t, "scenarios verify E2-group --leader kip", 1, "client-epoch")
	commandSays(t, "scenarios verify E2-group --leader kip --allow-known --json", 0,
		`"leader_tally":{"runs":1,"properties":{"client-epoch":1}`)

	const sweep = "sweep --count 6 --faults swarm --no-shrink --protocol start-stop --leader "
	commandSays(t, sweep+"kip", 1, "Add --allow-known")
	commandSays(t, sweep+"kip --allow-known --json", 0, `"violated":0,"unknown":0`, `"nonconforming":0`)
	commandSays(t, sweep+"kip --allow-known --set loading-answer=from-memory", 1, "without loading-answer=from-memory")
	// The reference leader's safeguards are not in the text.
	commandSays(t, "scenarios verify F1 --protocol start-stop --leader reference --allow-known", 4, "broke a rule")
	commandSays(t, "sweep --count 1 --protocol start-stop --leader reference --allow-known", 4, "broke a rule")
}

func TestLeaderSideOptionOfAFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "x.scn")
	if err := os.WriteFile(file, []byte("scenario x\nset marker=none\ncluster A brokers=1\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	commandSays(t, "run --leader reference "+file, 2, "declare that with --set marker=none")
	commandSays(t, "run --leader reference --set marker=none "+file, 4, "--set marker=none --leader reference", "has no steps")
	commandSays(t, "scenarios verify --leader reference "+file, 4, "SKIPPED", "marker=none", "every scenario was skipped")
	commandSays(t, "scenarios verify --leader reference --json F1 "+file, 0,
		`"scenarios":1,`, `"needs":["marker=none"]`, `"leader":"reference"`)
}

func TestALeaderDeclaresItsChoices(t *testing.T) {
	const declared = " --leader kip --set epoch-floor=fenced-exactly"
	commandSays(t, "run E2-group --leader kip", 1, "client-epoch")
	commandSays(t, "run E2-group"+declared, 0)
	commandSays(t, "run F1 --leader kip --set stop-order=record,fetchers,bump,transactions,reset", 2, "docs/rules.md")
	commandSays(t, "run F1 --leader reference --set source-epoch=per-fetcher", 2, "docs/rules.md")
	commandSays(t, "scenarios verify T1 --leader kip --allow-known --set open-transactions=leave", 1, "without open-transactions=leave")

	dir := t.TempDir()
	recording, small := filepath.Join(dir, "led.rec"), filepath.Join(dir, "small.scn")
	commandSays(t, "run E2-group --record "+recording+declared, 0)
	commandSays(t, "run --leader kip --json --replay "+recording, 0, `"same":true`)
	commandSays(t, "shrink F2 --runs 3 -o "+small+declared, 4)
	commandSays(t, "run --leader kip "+small, 1, "--set epoch-floor=fenced-exactly")
}

func TestStoredFilesNeedTheirLeader(t *testing.T) {
	dir := t.TempDir()
	led, plain, small := filepath.Join(dir, "led.rec"), filepath.Join(dir, "plain.rec"), filepath.Join(dir, "small.scn")
	commandSays(t, "run F1 --leader reference --record "+led, 0)
	commandSays(t, "run --leader reference --json --replay "+led, 0, `"same":true`, `--leader reference"`)
	commandSays(t, "run --replay "+led, 2, `the leader "reference"`)
	commandSays(t, "run F1 --protocol hardened --record "+plain, 0)
	commandSays(t, "run --leader reference --replay "+plain, 2, "built-in leader")

	const failing = " --seed 1 --faults swarm --set loading-answer=from-memory --leader reference"
	commandSays(t, "shrink --runs 3 -o "+small+failing, 4, "Reproduce: mirrorsim run "+small+" --leader reference\n")
	commandSays(t, "run --leader reference "+small, 1, "--leader reference")
	for _, c := range []string{"run", "shrink", "explain", "doom", "scenarios verify"} {
		commandSays(t, c+" "+small, 2, `the leader "reference"`)
	}
}

func TestMergeDoesNotRepeatTheRunsOfALeader(t *testing.T) {
	dir := t.TempDir()
	out := commandSays(t, "sweep --count 2 --faults swarm --no-shrink --json --set loading-answer=from-memory --leader reference", 1)
	shard := filepath.Join(dir, "shard.json")
	if err := os.WriteFile(shard, []byte(out), 0o644); err != nil {
		t.Fatal(err)
	}
	commandSays(t, "merge "+shard, 1, "--leader reference")
	commandSays(t, "merge --report "+filepath.Join(dir, "pages")+" "+shard, 2, "never starts a leader")
}

// The reference leader must pass whatever the built-in one passes under hardened. A new skip has to be listed here.
func TestTheReferenceLeaderPassesTheStoredScenarios(t *testing.T) {
	sweeps(t)
	for _, c := range []struct {
		dir   string
		needs string // of the scenarios that are skipped whole
		timed int    // the most wrong lines that may need the built-in leader's timing
	}{
		{"catalogue", "alignment-wait divergence epoch-floor lookup-missing protocol source-deleted stop-bump stop-from", 0},
		{"findings", "", 10},
		{"corpus", "alignment-truncation cancelled-start coordinator-fence divergence failed-stop lookup-missing offset-reclamp protocol " +
			"source-epoch source-error stop-from", 5},
	} {
		t.Run(c.dir, func(t *testing.T) {
			if c.dir == "corpus" {
				sweeps(t)
			}
			files, err := filepath.Glob("../../scenarios/" + c.dir + "/*.scn")
			if err != nil || len(files) == 0 {
				t.Fatalf("no scenarios: %v", err)
			}
			if c.dir != "corpus" { // as files, these would be runbooks
				for i, file := range files {
					files[i] = strings.TrimSuffix(filepath.Base(file), ".scn")
				}
			}
			var rep verified
			out := commandSays(t, "scenarios verify --leader reference --json "+strings.Join(files, " "), 0)
			if err := json.Unmarshal([]byte(out), &rep); err != nil {
				t.Fatal(err)
			}
			needs, timed := skippedFor(&rep)
			if needs != c.needs || timed > c.timed || rep.Scenarios+rep.skippedScenarios() != len(files) {
				t.Errorf("ran %d of %d scenarios; skipped for %q, and %d wrong lines for their timing", rep.Scenarios, len(files), needs, timed)
			}
		})
	}
}

// skippedFor returns the decisions for which whole scenarios were skipped, and the number of wrong lines skipped for their timing.
func skippedFor(rep *verified) (decisions string, timed int) {
	var names []string
	for _, x := range rep.Skipped {
		for _, need := range x.Needs {
			if name, _, _ := strings.Cut(strings.Replace(need, " ", "=", 1), "="); x.Wrong == "" {
				names = append(names, name)
			} else if need == "its timing" {
				timed++
			}
		}
	}
	slices.Sort(names)
	return strings.Join(slices.Compact(names), " "), timed
}

//test:race
func TestShrinkingAHangIsInconclusive(t *testing.T) {
	var diag strings.Builder
	hang := &shrink.NoFailureError{Name: "F1", Hang: &assert.Breach{Text: "the leader did not answer", Hang: true}}
	if err := new(source).unusable(&diag, hang, "a run that fails"); !errors.Is(err, status(exitUnknown)) ||
		!strings.Contains(diag.String(), "F1 is inconclusive: the leader did not answer") {
		t.Errorf("got %v and %q", err, &diag)
	}
}

func TestVerifyAddsTheRegressionsForALeader(t *testing.T) {
	sweeps(t)
	var rep verified
	if err := json.Unmarshal([]byte(commandSays(t, "scenarios verify --leader reference --strict --json", 0)), &rep); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"F1", "cut-into-a-gap", "corpus:stop-during-a-background-bump"} {
		if !slices.ContainsFunc(rep.Caveats, func(c verifyCaveats) bool { return c.Scenario == name }) {
			t.Errorf("%s was not verified", name)
		}
	}
}

func TestACorpusScenarioRunsByName(t *testing.T) {
	commandSays(t, "run corpus:stop-during-a-background-bump --leader reference", 0, "corpus:stop-during-a-background-bump")
	commandSays(t, "run corpus:no-such-scenario", 2, "no scenario is called")
}

//test:race
func TestALineAfterTheLastAnswerGetsAWarning(t *testing.T) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("needs python3")
	}
	const idleLeader = `import json, sys
print(sys.stdin.readline(), end="", flush=True)
for line in sys.stdin:
    print(json.dumps({"seq": json.loads(line)["seq"]}), flush=True)
print("goodbye")
`
	script := filepath.Join(t.TempDir(), "leader.py")
	if err := os.WriteFile(script, []byte(idleLeader), 0o600); err != nil {
		t.Fatal(err)
	}
	code, _, diag := command("run", "F1", "--leader", "python3 '"+script+"'")
	if code != 1 || !strings.Contains(diag, "after its last answer; log to stderr instead: goodbye") {
		t.Errorf("exit %d\n%s", code, diag)
	}
}

// A program can change under the same command line, so a stored part of its sweep could vouch for another build.
func TestASweepOfACommandIsNotSplit(t *testing.T) {
	commandSays(t, "sweep --leader ./mine --shard 0/2", 2, "may be rebuilt")
	commandSays(t, "sweep --leader ./mine --resume "+filepath.Join(t.TempDir(), "progress"), 2, "may be rebuilt")
}
