package main

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// storedV1 holds files that the released binary wrote. Each must keep opening, whole.
const storedV1 = "testdata/v1/"

func storedFile(t *testing.T, name string) []byte {
	t.Helper()
	data, err := os.ReadFile(storedV1 + name)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// commandJSON runs a command with --json and decodes its output. The command must accept its input.
func commandJSON[T any](t *testing.T, args ...string) (report T) {
	t.Helper()
	code, out, diag := command(append(args, "--json")...)
	if err := json.Unmarshal([]byte(out), &report); err != nil || code == exitBadInput {
		t.Fatalf("%v: exit %d, %v\n%s%s", args, code, err, out, diag)
	}
	return report
}

func TestStoredScenarios(t *testing.T) {
	for _, name := range []string{"failback.scn", "generated.scn"} {
		_, printed, _ := command("run", storedV1+name, "--print")
		if diff := cmp.Diff(string(storedFile(t, name)), printed); diff != "" {
			t.Errorf("%s is not read whole (-file +printed):\n%s", name, diff)
		}
		if code, out, diag := command("run", storedV1+name); code != 0 {
			t.Errorf("%s: exit %d\n%s%s", name, code, out, diag)
		}
	}
}

// A recording still runs to its end. If the model behaves differently, the replay names the first event that differs.
func TestStoredRecordings(t *testing.T) {
	type report struct {
		Replay struct {
			Same    bool
			Removed int
			Differs string
		}
	}
	namesEvent := regexp.MustCompile(`event \d+ `)
	for _, name := range []string{"failback.rec", "aligned.rec"} {
		got := commandJSON[report](t, "run", "--replay", storedV1+name).Replay
		if got.Removed != 0 || got.Same == namesEvent.MatchString(got.Differs) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestStoredHistories(t *testing.T) {
	type report struct {
		Verdict    string
		Complete   bool
		Properties []struct{ ID, Verdict string }
	}
	for _, name := range []string{"holds", "violated", "resumed"} {
		var want report
		if err := json.Unmarshal(storedFile(t, name+".verdicts.json"), &want); err != nil {
			t.Fatal(err)
		}
		got := commandJSON[report](t, "check", storedV1+name+".jsonl")
		if got.Verdict != want.Verdict || !got.Complete {
			t.Errorf("%s: verdict %s, complete %v", name, got.Verdict, got.Complete)
		}
		for _, p := range want.Properties {
			if !slices.Contains(got.Properties, p) {
				t.Errorf("%s: the release reports %v; got %v", name, p, got.Properties)
			}
		}
	}
}

func TestStoredPlan(t *testing.T) {
	type report struct {
		Plan, Revision string
		Runs, Unmade   int
	}
	got := commandJSON[report](t, "plan", storedV1+"plan.yaml", "--count", "2", "--faults", "none")
	if want := (report{Plan: "failover-and-back", Revision: "hardened", Runs: 2}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
