package main

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"mirrorsim/scenarios/plan"
)

// planFile writes a plan to a file.
func planFile(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "mine.yaml")
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

// exampleFile is what plan --example prints, in a file.
func exampleFile(t *testing.T) string {
	t.Helper()
	code, out, diag := command("plan", "--example")
	if code != 0 || out != plan.Example || diag != "" {
		t.Fatalf("exit status %d: %s%s", code, out, diag)
	}
	return planFile(t, out)
}

// The exit status tells a plan that loses nothing from one that has something to tell, and from one that is not answered.
func TestPlanExitStatus(t *testing.T) {
	sweeps(t)
	if code, out, diag := command("plan", exampleFile(t), "--count", "8", "--faults", "none"); code != 0 {
		t.Errorf("the example gets exit status %d: %s%s", code, out, diag)
	}
	file := planFile(t, strings.NewReplacer("active: true", "active: false", "- wait: 2m", "").Replace(plan.Example))
	for _, c := range []struct {
		name string
		args []string
		code int
		want []string
	}{
		{"nothing", []string{"--ask", "Q1,Q5"}, 0, []string{
			"GO for the steps as written. Asked: only Q1 and Q5.",
			"NEVER.",
			"Q5  Is it finished?",
			"YES.",
			"exit status 0",
		}},
		{"a group reads again", []string{"--ask", "Q3"}, 1, []string{"90 records read again", "mirrorsim run", "exit status 1"}},
		{"all", nil, 1, []string{"Q1  ", "Q2  ", "Q3  ", "Q4  ", "Q5  ", "Assumptions:"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			code, out, diag := command(append([]string{"plan", file, "--count", "8"}, c.args...)...)
			if code != c.code || diag != "" {
				t.Errorf("exit status %d, want %d: %s%s", code, c.code, out, diag)
			}
			for _, w := range c.want {
				if !strings.Contains(out, w) {
					t.Errorf("it lacks %q:\n%s", w, out)
				}
			}
		})
	}
	back := strings.Index(plan.Example, "  - start:")
	oneWay := planFile(t, plan.Example[:back])
	if code, out, _ := command("plan", oneWay, "--count", "4", "--ask", "Q2"); code != exitUnknown || !strings.Contains(out, "no failback") {
		t.Errorf("exit status %d: %s", code, out)
	}
	unknown := planFile(t, "unknown: [the state]\n"+plan.Example)
	if code, out, _ := command("plan", unknown, "--count", "4", "--ask", "Q1"); code != exitUnknown || !strings.HasPrefix(out, "UNKNOWN") {
		t.Errorf("exit status %d: %s", code, out)
	}
}

func TestPlanDoesNotSayNeverAfterTwoRuns(t *testing.T) {
	_, out, _ := command("plan", exampleFile(t), "--count", "2", "--ask", "Q1,Q5", "--faults", "none")
	if !strings.Contains(out, "TOO FEW RUNS: 2 runs can miss harm that depends on timing. Before you act, run again with --count 8") ||
		strings.Count(out, "TOO FEW RUNS") != 1 ||
		strings.Contains(out, "NEVER") || strings.Contains(out, "YES") || strings.Contains(out, "upper bound") {
		t.Error(out)
	}
	rereads := planFile(t, strings.Replace(plan.Example, "wait: 2m", "wait: 1s", 1))
	_, out, _ = command("plan", rereads, "--count", "2", "--faults", "none")
	if !strings.Contains(out, "TOO FEW RUNS. Nothing was lost in 2 runs, too few to rule it out; use --count 8 or more.") {
		t.Error(out)
	}
}

//test:race
func TestPlanJSON(t *testing.T) {
	file := exampleFile(t)
	code, out, _ := command("plan", file, "--count", "5", "--seed-start", "7", "--faults", "none", "--json")
	var r plan.PlanReport
	if err := json.Unmarshal([]byte(out), &r); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	if code != r.Exit || r.Schema != "mirrorsim.plan/1" || r.SeedStart != 7 || r.Runs != 5 || r.Faults != "none" || r.Revision != "hardened" || len(r.Answers) != 5 {
		t.Errorf("exit status %d, %+v", code, r)
	}
	code, out, _ = command("plan", planFile(t, "plan: x\n"), "--json")
	var e errorReport
	if err := json.Unmarshal([]byte(out), &e); err != nil || code != exitBadInput || e.Line != 1 || e.More == nil {
		t.Errorf("exit status %d, %v: %s", code, err, out)
	}
}

// The two commands that a report prints for its worst run can be given as they stand.
func TestPlanShowRuns(t *testing.T) {
	file := exampleFile(t)
	code, text, diag := command("plan", file, "--show", "--seed", "3", "--faults", "light")
	scn := filepath.Join(t.TempDir(), "3.scn")
	if err := os.WriteFile(scn, []byte(text), 0o644); err != nil || code != 0 {
		t.Fatalf("%v: %s%s", err, text, diag)
	}
	r := reportOf(t, "mirrorsim run "+scn+" --seed 3 --faults light")
	if r.Verdict != "holds" || r.Protocol.Revision != "hardened" || r.Events < 500 || len(r.Failures) > 0 {
		t.Errorf("%+v", r)
	}
	wantText(t, "run "+scn, 0, "", "exempt from the runbook checks")
	history := filepath.Join(t.TempDir(), "3.jsonl")
	for _, args := range [][]string{{"run", scn, "--quiet", "--history", history}, {"check", history}} {
		if code, out, diag := command(args...); code != 0 {
			t.Errorf("%v: exit status %d: %s%s", args, code, out, diag)
		}
	}
	const heading = "# Partition orders-0 of plan failover-and-back, default schedule.\n"
	code, out, diag := command("plan", file, "--show")
	if code != 0 || !strings.HasPrefix(out, heading) || diag != "" {
		t.Errorf("exit status %d: %s%s", code, out, diag)
	}
}

func TestPlanImport(t *testing.T) {
	const tools = "../../scenarios/testdata/kafka/tools/"
	code, text, diag := command("plan", "import", "--source", tools+"a", "--mirror", tools+"b", "--state", "PAUSED")
	if code != 0 || !strings.Contains(diag, "leader epochs") {
		t.Fatalf("exit status %d: %s", code, diag)
	}
	if code, out, _ := command("plan", planFile(t, text), "--count", "2"); code != 1 || !strings.Contains(out, "about 67 records lost") {
		t.Errorf("exit status %d: %s", code, out)
	}
}

func TestBadInputOfPlans(t *testing.T) {
	file := exampleFile(t)
	for _, c := range []struct {
		name string
		args []string
		want []string
	}{
		{"no file", []string{"plan"}, []string{"0 arguments", "plan FILE"}},
		{"no such file", []string{"plan", "none/such.yaml"}, []string{"none/such.yaml"}},
		{"empty", []string{"plan", planFile(t, "")}, []string{"mine.yaml:1: the file is empty", "accepted: plan, "}},
		{"partial", []string{"plan", planFile(t, "plan: x\nclusters: {a: {}, b: {}}\n")}, []string{"a plan lacks mirrors", "a plan lacks topics", "a plan lacks steps"}},
		{"question", []string{"plan", file, "--ask", "Q7"}, []string{"Q7", "Q1, Q2, Q3, Q4, Q5"}},
		{"level", []string{"plan", file, "--faults", "heavy"}, []string{"--faults", "heavy", "light"}},
		{"count", []string{"plan", file, "--count", "0"}, []string{"--count 0"}},
		{"jobs", []string{"plan", file, "--jobs", "-1"}, []string{"--jobs -1"}},
		{"seed", []string{"plan", file, "--seed", "3"}, []string{"--seed N", "--seed-start"}},
		{"seed of a scenario", []string{"plan", file, "--show", "--seed", "x"}, []string{"x", "0 to"}},
		{"revision", []string{"plan", file, "--protocol", "hardend"}, []string{"hardend", "hardened"}},
		{"decision", []string{"plan", file, "--set", "marker=epok"}, []string{"epok", "epoch-and-offset"}},
		{"partition", []string{"plan", file, "--show", "--partition", "orders-7"}, []string{"no partition orders-7", "orders-0"}},
		{"import of nothing", []string{"plan", "import"}, []string{"--source", "kafka-topics"}},
		{"import of no directory", []string{"plan", "import", "--source", "none/such"}, []string{"none/such"}},
		{"example of a file", []string{"plan", "--example", file}, []string{"1 argument", "plan FILE"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			code, out, diag := command(c.args...)
			if code != exitBadInput {
				t.Errorf("exit status %d", code)
			}
			for _, w := range c.want {
				if !strings.Contains(out+diag, w) {
					t.Errorf("the message lacks %q: %s%s", w, out, diag)
				}
			}
		})
	}
}

// Work that does not watch its context is abandoned after the grace period. Work that ends within it gives its result.
//
//test:race
func TestInterruptedPlanEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		for takes, want := range map[time.Duration]error{gracePeriod / 2: nil, time.Hour: status(exitUnknown)} {
			var diag strings.Builder
			result, err := promptly(ctx, &diag, func() (*int, error) {
				time.Sleep(takes)
				return new(1), nil
			})
			if !errors.Is(err, want) || (result == nil) != (want != nil) || strings.Contains(diag.String(), "interrupted") != (want != nil) {
				t.Errorf("work of %v: result %v, error %v, %q", takes, result, err, diag.String())
			}
		}
		time.Sleep(time.Hour) // on the fake clock, so that the abandoned work ends
	})
}
