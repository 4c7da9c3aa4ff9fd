package explain

import (
	"context"
	"strings"
	"testing"
	"time"

	"mirrorsim/faults"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/internal/testenv"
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
