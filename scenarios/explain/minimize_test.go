package explain

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/shrink"
)

// lateContext never ends, but always reports a deadline that is about to pass.
type lateContext struct{ context.Context }

func (lateContext) Deadline() (time.Time, bool) { return time.Now().Add(time.Millisecond), true }

func TestWithoutTimeForTheCauseTheStorySaysSo(t *testing.T) {
	testenv.Long(t)
	const seed = 7102
	s, run := generate.Generate(seed, faults.Light), runner.Options{}.WithLevel(seed, faults.Light)
	o := shrink.ShrinkOptions{Design: must(runner.Choose(s, "aligned", nil)), Choices: run.Choices, Net: run.Net, Runs: 20}
	plain, hurried := must(shrink.Shrink(t.Context(), s, o)), must(Minimize(lateContext{t.Context()}, s, o))
	if hurried.After != plain.After || !strings.Contains(hurried.Scenario.Story, "not enough time to find the cause") {
		t.Errorf("want %v and a note, got:\n%s", plain.After, hurried.Scenario)
	}
}

// wantProgressKept minimizes a failure of election-in-stopping under ctx, which afterRun must bring to an end. The result must be the
// smallest scenario that was reported, and must have the same cause.
func wantProgressKept(ctx context.Context, t *testing.T, afterRun func(runs int)) {
	t.Helper()
	const seed = 7102
	s, run := generate.Generate(seed, faults.Light), runner.Options{}.WithLevel(seed, faults.Light)
	d := must(runner.Choose(s, "aligned", nil))
	var reported shrink.Size
	x := must(Minimize(ctx, s, shrink.ShrinkOptions{Design: d, Choices: run.Choices, Net: run.Net, Progress: func(p shrink.ShrinkProgress) {
		reported = shrink.Size{Steps: p.Steps, Deviations: p.Deviations}
		afterRun(p.Runs)
	}}))
	if !x.StoppedEarly || x.After != reported || x.After == x.Before {
		t.Errorf("from %v, progress showed %v, and the result has %v (interrupted: %t)", x.Before, reported, x.After, x.StoppedEarly)
	}
	causes := must(Exposed(t.Context(), x.Scenario, d))
	if len(causes) != 1 || causes[0].Label() != "election-in-stopping" {
		t.Errorf("the result is caused by %v", causes)
	}
}

// synctest's clock stands still during a run, so these two tests do not depend on the speed of the machine.
func TestACancelledMinimizationKeepsItsProgress(t *testing.T) {
	testenv.Long(t)
	for _, cancelAt := range []int{15, 40} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			wantProgressKept(ctx, t, func(runs int) {
				if runs >= cancelAt {
					cancel()
				}
			})
		})
	}
}

func TestAMinimizationKeepsItsProgressWithinItsDeadline(t *testing.T) {
	testenv.Long(t)
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		defer cancel()
		wantProgressKept(ctx, t, func(int) { time.Sleep(300 * time.Millisecond) })
		if ctx.Err() != nil {
			t.Error("minimizing went on until the deadline")
		}
	})
}
