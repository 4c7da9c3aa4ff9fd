package acceptance

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/assess"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/testcase"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/verdict"
)

// timedRunbook reads a file of testdata/time. edits are pairs of old and new text.
func timedRunbook(t *testing.T, name string, edits ...string) *format.Scenario {
	t.Helper()
	source, err := os.ReadFile(filepath.Join("testdata/time", name+".scn"))
	if err != nil {
		t.Fatal(err)
	}
	text := string(source)
	for edit := range slices.Chunk(edits, 2) {
		if !strings.Contains(text, edit[0]) {
			t.Fatalf("%s lacks %q", name, edit[0])
		}
		text = strings.Replace(text, edit[0], edit[1], 1)
	}
	s, err := testcase.Parse(name, []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func runStrictly(t *testing.T, s *format.Scenario) *diagnose.Diagnosis {
	t.Helper()
	r, err := diagnose.Policy{Strict: true}.Run(s, runner.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// Each runbook has a twin that differs only in what the clock depends on, and that has the other result.
func TestClocksDecideARunbook(t *testing.T) {
	testenv.Long(t)
	const passes = ""
	for _, c := range []struct {
		name  string
		edits []string
		want  string // in the summary
	}{
		{"compaction-lag", nil, passes},
		{"compaction-lag", []string{"=604800000", "=86400000"}, "the tombstone expired"},
		{"horizon-raised", nil, "the tombstone expired"},
		{"horizon-raised", []string{"wait 20h", "wait 1s"}, passes},
		{"no-cleaner", nil, "kept a gap at offset 0"},
		{"no-cleaner", []string{"protocol aligned", "protocol hardened"}, passes},
		{"restart-retention", nil, "east had deleted its copy"},
		{"restart-retention", []string{"wait 10d", "wait 6d"}, passes},
		{"retention-after-restart", nil, "5 records of east/orders-0 (offsets 10-14) removed by retention"},
		{"retention-after-restart", []string{"wait 90s", "wait 15s"}, passes},
		{"unsubscribed-offsets", nil, "4 records of west/refunds-0 skipped"},
		{"unsubscribed-offsets", []string{"wait 10d", "wait 6d"}, passes},
		{"ends-before-group-moves", nil, "5 records of west/orders-0 skipped"},
		{"ends-before-group-moves", []string{"stop orders", "wait 2m\nstop orders"}, passes},
		{"stale-offset", nil, "4 records of west/orders-0 skipped"},
		{"stale-offset", []string{"wait 2d", "wait 2h"}, passes},
	} {
		r := runStrictly(t, timedRunbook(t, c.name, c.edits...))
		if (r.ExitStatus() == 0) != (c.want == passes) || !strings.Contains(r.Summary(), c.want) {
			t.Errorf("%s %q: want %q; got %s %s %v", c.name, c.edits, c.want, r.Verdict(), r.Summary(), r.Warnings)
		}
	}
}

func TestAGroupThatNeverSettlesGetsAWarning(t *testing.T) {
	r := runStrictly(t, timedRunbook(t, "ends-before-group-moves", "consume ship west", "fault cut ship>west\nconsume ship west"))
	unsettled := func(w warnings.Warning) bool { return w.Text == "group ship on west/orders" }
	if r.ExitStatus() != 4 || !slices.ContainsFunc(r.Warnings, unsettled) {
		t.Errorf("%s %s %v", r.Verdict(), r.Summary(), r.Warnings)
	}
}

func TestSyncsInSkippedTimeAreCounted(t *testing.T) {
	for _, edits := range [][]string{nil, {"until passes dr=30 within 2h", "wait 30m\nuntil passes dr=30 within 1s"}} {
		r := runStrictly(t, timedRunbook(t, "skipped-syncs", edits...))
		if r.ExitStatus() != 0 || r.Skipped == 0 || r.Virtual/id.Minute != 30 {
			t.Errorf("%q: %s after %v, of which %v were skipped: %s", edits, r.Verdict(), r.Virtual, r.Skipped, r.Summary())
		}
	}
}

// hintedRuns runs a runbook on the default schedule and under some seeds. The problem of each failed run has its hint.
func hintedRuns(t *testing.T, name string, seeds int) []*assess.Run {
	t.Helper()
	s := timedRunbook(t, name)
	design, err := runner.Choose(s, "", nil)
	if err != nil {
		t.Fatal(err)
	}
	plan := assess.Plan{Plan: verdict.Plan{Name: name, Scenario: s, Design: design, Seeds: &seeds}}
	var runs []*assess.Run
	if err := plan.Run(t.Context(), func(x *assess.Run) { runs = append(runs, x) }); err != nil {
		t.Fatal(err)
	}
	for _, x := range runs {
		plan.Judge(x).AddHints(t.Context())
	}
	return runs
}

func TestAFailureThatNeedsAPhaseIsFoundAndSaysSo(t *testing.T) {
	testenv.Long(t)
	for name, timer := range map[string]string{"retention-phase": "retention check on west", "sync-phase": "metadata sync on west"} {
		checks := hintedRuns(t, name, 5)
		if checks[0].Problem != "" {
			t.Errorf("%s fails on the default schedule: %s", name, checks[0].Problem)
		}
		failed := slices.DeleteFunc(checks, func(c *assess.Run) bool { return c.Problem == "" })
		if len(failed) == 0 {
			t.Errorf("%s passes under 5 seeds", name)
		}
		for _, c := range failed {
			if !strings.Contains(c.Problem, "it needs the "+timer) {
				t.Errorf("%s: %s", c.Command, c.Problem)
			}
		}
	}
}

func TestAFailureUnderEveryPhaseBlamesNone(t *testing.T) {
	testenv.Long(t)
	for _, c := range hintedRuns(t, "horizon-raised", 2) {
		if c.Problem == "" || strings.Contains(c.Problem, "timer") {
			t.Errorf("%s: %q", c.Command, c.Problem)
		}
	}
}

func TestACompactStepAfterTheCleanerGetsNoWarning(t *testing.T) {
	const compact = "compact east/users-0\n"
	for steps, warnings := range map[string]int{compact: 0, compact + compact: 1} {
		r := runStrictly(t, timedRunbook(t, "no-cleaner", "protocol aligned", "protocol hardened", "wait 3d\n", "wait 3d\n"+steps))
		if len(r.Warnings) != warnings {
			t.Errorf("%q: %v", steps, r.Warnings)
		}
	}
}

func TestALateCleaningKeepsWhatItsCheckNeverSaw(t *testing.T) {
	for _, name := range []string{"stale-cleaning-after-a-refill", "commit-before-a-late-expiry"} {
		t.Run(name, func(t *testing.T) {
			commands := 0
			count := func(_ id.Duration, _, _ id.Node, b wire.Body) {
				switch b.(type) {
				case *wire.CompactCommand, *wire.OffsetRetentionCommand:
					commands++
				}
			}
			r, err := diagnose.Run(timedRunbook(t, name), runner.Options{Deliver: count})
			if err != nil {
				t.Fatal(err)
			}
			if r.ExitStatus() != 0 {
				t.Errorf("%s: %s", r.Verdict(), r.Summary())
			}
			if commands == 0 {
				t.Error("Deliver got no command of the retention check")
			}
		})
	}
}
