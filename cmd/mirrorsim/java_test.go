package main

import (
	"encoding/json"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

const javaExample = "../../docs/examples/java"

// javaLeader compiles the leader in dir, and returns the value of --leader that runs it.
func javaLeader(t testing.TB, dir string) string {
	t.Helper()
	if _, err := exec.LookPath("javac"); err != nil {
		t.Skip("needs JDK 17")
	}
	classes := t.TempDir()
	javac := exec.CommandContext(t.Context(), "javac", "--release", "17", "-Xlint:all,-auxiliaryclass", "-Werror", "-d", classes,
		filepath.Join(dir, "Main.java"), filepath.Join(dir, "MirrorLeader.java"))
	if out, err := javac.CombinedOutput(); err != nil {
		t.Fatalf("javac: %v\n%s", err, out)
	}
	return "java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp '" + classes + "' Main"
}

func TestJavaLeader(t *testing.T) {
	sweeps(t)
	java := javaLeader(t, javaExample)

	t.Run("passes the scenarios", func(t *testing.T) {
		if code, out, diag := command("scenarios", "verify", "--protocol", "hardened", "--leader", java); code != 0 {
			t.Errorf("exit %d\n%s%s", code, out, diag)
		}
	})

	// Equal counts of every check show that the two leaders did the same over many seeds, at the cost of one JVM per worker.
	t.Run("sweeps like the reference", func(t *testing.T) {
		const seeds = 40
		sweep := []string{"sweep", "--count", strconv.Itoa(seeds), "--seed-start", "200", "--faults", "swarm"}
		got, want := outcomeWith(t, java, sweep...), outcomeWith(t, "reference", sweep...)
		if got.Holds != seeds || string(got.Properties) != string(want.Properties) {
			t.Errorf("%d of %d runs hold; checks:\n%s\nwant those of the reference:\n%s", got.Holds, seeds, got.Properties, want.Properties)
		}
	})

	t.Run("has the histories of the reference", func(t *testing.T) {
		var runs [][]string
		for _, name := range []string{"F1", "F6", "K3", "T1", "S9-recover", "E1", "L1", "C7", "C9-mended", "stop-that-runs-again"} {
			runs = append(runs, []string{"run", name})
		}
		for _, name := range []string{"restart-from-an-unmodified-source", "restart-refills-from-an-unmodified-source"} {
			runs = append(runs, []string{"run", "corpus:" + name})
		}
		for seed := range 3 {
			runs = append(runs, []string{"run", "--seed", strconv.Itoa(seed), "--faults", "swarm"})
		}
		for _, run := range runs {
			if got, want := outcomeWith(t, java, run...).Hash, outcomeWith(t, "reference", run...).Hash; got != want || got == "" {
				t.Errorf("%v: hash %q, want %q; port the changes of model/leader/reference.go", run, got, want)
			}
		}
	})

	t.Run("refuses another revision", func(t *testing.T) {
		code, out, diag := command("run", "F1", "--protocol", "aligned", "--leader", java)
		if code == 0 || !strings.Contains(out+diag, "implements only hardened, not aligned") {
			t.Errorf("exit %d\n%s%s", code, out, diag)
		}
	})
}

// The released Java leader was written for version 1 of the protocol, and shares no code with the host. If it passes the scenarios that
// it passed in its release, then the inputs and commands have kept their meaning.
func TestStoredLeaderStillPasses(t *testing.T) {
	sweeps(t)
	dir := t.TempDir()
	for _, name := range []string{"Main.java", "MirrorLeader.java"} {
		saveAs(t, filepath.Join(dir, name), storedText(t, storedBc75bc2a+name+".gz"))
	}
	names := strings.Fields(contentOf(t, storedBc75bc2a+"leader-scenarios.txt"))
	got := commandJSON[verified](t, append([]string{"scenarios", "verify", "--leader", javaLeader(t, dir)}, names...)...)
	if got.Verdict != "holds" || got.Scenarios != len(names) {
		t.Errorf("%s in %d of %d scenarios; problems: %+v", got.Verdict, got.Scenarios, len(names), got.Problems)
	}
}

// leaderOutcome is the part of a run's or a sweep's report that does not name the leader.
type leaderOutcome struct {
	Hash       string          `json:"hash"`
	Holds      int             `json:"holds"`
	Properties json.RawMessage `json:"properties"`
}

func outcomeWith(t *testing.T, leader string, args ...string) (o leaderOutcome) {
	t.Helper()
	code, out, diag := command(append(args, "--protocol", "hardened", "--leader", leader, "--json")...)
	if err := json.Unmarshal([]byte(out), &o); err != nil {
		t.Fatalf("%v with %s: exit %d, %v\n%s", args, leader, code, err, diag)
	}
	return o
}
