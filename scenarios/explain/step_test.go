package explain

import (
	"slices"
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/runner"
)

// Every other run of this scenario is without the wrong step, so any finding's fix seems to remove it.
func TestAWrongStepIsNeverKnown(t *testing.T) {
	testenv.Long(t)
	s, d := must(must(catalogue.Find("K3")).Scenario()), design("start-stop")
	s.Expect = nil
	r := must(diagnose.Run(s, runner.Options{Protocol: d.Config}))
	if v := must(Classify(t.Context(), s, d, runner.Options{}, r.Result)); v.New != nil {
		t.Fatalf("without the wrong step: %v", v.New)
	}
	v := &r.Verdicts[slices.IndexFunc(r.Verdicts, func(v property.Verdict) bool { return v.Property == "kip-step" })]
	v.Status, v.Violations = property.Violated, []property.Violation{{Sentence: "wrong", Harm: property.KIPStep.Harm()}}

	if got := must(Classify(t.Context(), s, d, runner.Options{}, r.Result)); got.New == nil || got.New.Property != "kip-step" {
		t.Errorf("the new failure is %v", got.New)
	}
	if got := must(LeadFindings(t.Context(), s, d, runner.Options{}, r.Result)); got != nil {
		t.Errorf("the run is put down to %v", got)
	}
	if got := must(Advise(t.Context(), s, d, runner.Options{}, r)); got.PassesWith != nil || got.Advice.Fix != wrongStep {
		t.Errorf("got the fixes %v and the advice %q", got.PassesWith, got.Advice)
	}
}
