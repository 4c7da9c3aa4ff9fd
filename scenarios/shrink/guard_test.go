package shrink

import (
	"cmp"
	"context"
	"slices"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
)

func hasRepeat(s *format.Scenario) bool {
	return slices.ContainsFunc(s.Steps, func(step format.Step) bool { return step.Do.Keyword() == "repeat" })
}

// keepTheRepeat returns a rule that the failure of padded does not need, so plain minimizing breaks it.
func keepTheRepeat(*runner.Result, runner.Problem) Rule {
	return func(s *format.Scenario, _ runner.Problem) bool { return hasRepeat(s) }
}

func TestMinimizingGoesBackToAScenarioThatPassedTheRule(t *testing.T) {
	testenv.Long(t)
	s, d := padded(t)
	x, err := Shrink(t.Context(), s, ShrinkOptions{Design: d, FindRule: keepTheRepeat})
	if err != nil {
		t.Fatal(err)
	}
	if !hasRepeat(x.Scenario) || x.StoppedEarly || 2*x.After.Steps > x.Before.Steps {
		t.Errorf("want a minimal scenario with a repeat:\n%s", x.Scenario)
	}
}

func TestARuleHoldsWheneverMinimizingStops(t *testing.T) {
	testenv.Long(t)
	s, d := padded(t)
	const enoughForProgress = 40 // the first smaller scenarios break the rule
	for _, runs := range []int{3, 12, enoughForProgress} {
		ctx, cancel := context.WithCancel(t.Context())
		interrupt := func(p ShrinkProgress) {
			if p.Runs >= runs {
				cancel()
			}
		}
		for _, o := range []ShrinkOptions{{Design: d, Runs: runs}, {Design: d, Progress: interrupt}} {
			o.FindRule = keepTheRepeat
			x, err := Shrink(ctx, s, o)
			if err != nil {
				t.Fatal(err)
			}
			if !hasRepeat(x.Scenario) || !x.StoppedEarly {
				t.Errorf("want an early stop after %d runs, with a repeat:\n%s", runs, x.Scenario)
			}
			if runs == enoughForProgress && x.After.Steps >= x.Before.Steps {
				t.Errorf("no progress in %d runs: from %v to %v", runs, x.Before, x.After)
			}
		}
		cancel()
	}
}

// The rule passes its first check and no later one, as if it had run out of time.
func TestAnEarlyStopGoesBackNoFurtherThanTheLastApproval(t *testing.T) {
	testenv.Long(t)
	s, d := padded(t)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var approved *format.Scenario
	find := func(*runner.Result, runner.Problem) Rule {
		return func(s *format.Scenario, _ runner.Problem) bool {
			approved = cmp.Or(approved, s)
			return s == approved
		}
	}
	interrupt := func(p ShrinkProgress) {
		if approved != nil && p.Steps < sizeOf(approved).Steps {
			cancel()
		}
	}
	x, err := Shrink(ctx, s, ShrinkOptions{Design: d, FindRule: find, Progress: interrupt})
	if err != nil {
		t.Fatal(err)
	}
	if !x.StoppedEarly || x.After != sizeOf(approved) || x.After.Steps >= x.Before.Steps {
		t.Errorf("from %v, the rule approved %v, and the result has %v (interrupted: %t)", x.Before, sizeOf(approved), x.After, x.StoppedEarly)
	}
}
