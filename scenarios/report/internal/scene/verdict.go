package scene

import (
	"slices"
	"strings"

	"mirrorsim/checkers"
	"mirrorsim/scenarios/internal/result"
	"mirrorsim/scenarios/runner"
)

// NotAsExpected is the verdict on a run that violates no property, but has an unmet expectation or an unfinished step.
const NotAsExpected = "not as expected"

// Unfinished reports whether f is a step that did not finish, and not an unmet expectation.
func Unfinished(f runner.Failure) bool { return !strings.HasPrefix(f.Text, "expect ") }

// Harm returns the harm of a whole run, including its unmet expectations and unfinished steps.
func Harm(verdicts []checkers.Verdict, failures []runner.Failure, table *result.Table) result.RunHarm {
	unmet := len(slices.DeleteFunc(slices.Clone(failures), Unfinished))
	var counts []string
	if unmet > 0 {
		counts = append(counts, checkers.Several(unmet, "unmet expectation", "unmet expectations"))
	}
	if unfinished := len(failures) - unmet; unfinished > 0 {
		counts = append(counts, checkers.Several(unfinished, "unfinished step", "unfinished steps"))
	}
	return result.HarmOfRun(runner.Worst(verdicts...).Harm, table, counts...)
}

// LossFirst returns a copy of the failures in the order in which reports show them.
func LossFirst(failures []runner.Failure) []runner.Failure {
	return result.LossFirst(failures, func(f runner.Failure) string { return f.Text })
}

// LossNotRuledOut reports whether a report must not say that r lost no record: the run violated a property, ended early, or failed a
// no-loss expectation.
func LossNotRuledOut(r *runner.Result) bool {
	return runner.AnyIs(r.Verdicts, checkers.Violated) || r.Stopped || r.CutShort != "" ||
		slices.ContainsFunc(r.Failures, func(f runner.Failure) bool { return Unfinished(f) || strings.HasPrefix(f.Text, "expect no-loss") })
}
