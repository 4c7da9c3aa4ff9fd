package scene

import (
	"slices"

	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/scenarios/diagnose/result"
	"mirrorsim/scenarios/runner"
)

// NotAsExpected is the verdict on a run that violates no property, but has an unmet expectation or an unfinished step.
const NotAsExpected = "not as expected"

// Harm returns the harm of a whole run, including its unmet expectations and unfinished steps.
func Harm(verdicts []property.Verdict, failures []runner.Failure, table *result.Table) result.RunHarm {
	unmet := len(slices.DeleteFunc(slices.Clone(failures), runner.Failure.Unfinished))
	var counts []string
	if unmet > 0 {
		counts = append(counts, spell.Several(unmet, "unmet expectation", "unmet expectations"))
	}
	if unfinished := len(failures) - unmet; unfinished > 0 {
		counts = append(counts, spell.Several(unfinished, "unfinished step", "unfinished steps"))
	}
	return result.HarmOfRun(runner.Worst(verdicts...).Harm, table, counts...)
}

// LossNotRuledOut reports whether a report must not say that r lost no record: the run violated a property, ended early, or failed a
// no-loss expectation.
func LossNotRuledOut(r *runner.Result) bool {
	return runner.AnyIs(r.Verdicts, property.Violated) || r.Stopped || r.CutShort != "" ||
		slices.ContainsFunc(r.Failures, func(f runner.Failure) bool { return f.Unfinished() || f.IsNoLoss() })
}
