package verdict_test

import (
	"fmt"
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/verdict"
)

// namesOfMirrorsim are like those that mirrorsim gives its own scenarios.
var namesOfMirrorsim = []string{
	"early-stop", "isr-shrunk", "well-explored", "faults-injected", "inputs-fuzzed", "generated", "drawn", "plan-seed-1-light",
	"seed-1-light-shrunk", "seed-01-light", "F1", "absent-twice",
}

func example(t *testing.T, file string) *format.Scenario {
	t.Helper()
	s, err := format.ReadFile("../../docs/examples/" + file)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func renamed(t *testing.T, s *format.Scenario, name string) *format.Scenario {
	t.Helper()
	c := *s
	c.Name = name
	parsed, err := format.Parse("renamed.scn", c.AppendText(nil))
	if err != nil {
		t.Fatal(err)
	}
	return parsed
}

func judge(t *testing.T, p verdict.Plan) (*verdict.Decision, int) {
	t.Helper()
	runs, err := p.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return p.Judge(runs), len(runs)
}

func TestNoNameTurnsOffTheVerdict(t *testing.T) {
	testenv.Long(t)
	for _, name := range namesOfMirrorsim {
		s := renamed(t, example(t, "early-stop.scn"), name)
		if d, _ := judge(t, verdict.Plan{Scenario: s, Seeds: new(0)}); d.Status != verdict.Failed || d.Rule != verdict.Harm {
			t.Errorf("%s: the plan's decision is %+v", name, d)
		}
		if d, err := diagnose.Run(s, runner.Options{}); err != nil || d.Status() != verdict.Failed {
			t.Errorf("%s: diagnose.Run says %v, %v", name, d.Verdict(), err)
		}
		if r, err := runner.Run(s, runner.Options{}); err != nil || r.Status() != property.Unknown {
			t.Errorf("%s: runner.Run says %v, %v", name, r.Verdict(), err)
		}
	}
}

func TestAPlanNeedsOnlyItsScenario(t *testing.T) {
	fixed := example(t, "early-stop-fixed.scn")
	if d, runs := judge(t, verdict.Plan{Scenario: fixed}); d.Status != verdict.Passed || runs < 22 {
		t.Errorf("%d runs of the correct runbook come to %+v", runs, d)
	}
	claim := *fixed
	claim.Wrong = []format.Wrong{{Sets: []format.Set{{Key: "marker", Token: "none"}}, Property: "durability"}}
	if d, _ := judge(t, verdict.Plan{Scenario: &claim, Seeds: new(0)}); d.Rule != verdict.FalseWrongLine {
		t.Errorf("a false wrong line comes to %+v", d)
	}
}

func TestAScenarioOfGoValuesIsARunbook(t *testing.T) {
	parsed := example(t, "early-stop.scn")
	s := &format.Scenario{Clusters: parsed.Clusters, Topics: parsed.Topics, Clients: parsed.Clients, Mirrors: parsed.Mirrors}
	for _, step := range parsed.Steps {
		s.Steps = append(s.Steps, format.Step{Do: step.Do})
	}
	for _, s.Name = range []string{"", "generated", "seed-1-light"} {
		if d, _ := judge(t, verdict.Plan{Scenario: s, Seeds: new(0)}); d.Rule != verdict.Harm {
			t.Errorf("%q: the decision is %+v", s.Name, d)
		}
	}
}

func TestAMarkedScenarioFailsOnlyByItsOwnLines(t *testing.T) {
	s := example(t, "early-stop.scn")
	s.Origin = format.Minimized
	if d, runs := judge(t, verdict.Plan{Scenario: s}); d.Status != verdict.Passed || runs != 1 {
		t.Errorf("%d runs come to %+v", runs, d)
	}
	s.Expect = append(s.Expect, format.Expect{After: len(s.Steps), Do: format.NoLoss{}})
	if d, _ := judge(t, verdict.Plan{Scenario: s}); d.Rule != verdict.FalseLine {
		t.Errorf("with no-loss, the decision is %+v", d)
	}
}

func TestNoRunsAreNoPass(t *testing.T) {
	if d := new(verdict.Plan).Judge(nil); d.Status != verdict.Inconclusive {
		t.Errorf("the decision is %+v", d)
	}
}

func TestADiagnosisLeavesTheResultAlone(t *testing.T) {
	s := example(t, "early-stop.scn")
	s.Expect = append(s.Expect, format.Expect{After: len(s.Steps), Do: format.ErrorIs{Step: 1, Code: wire.InvalidRequest}})
	observer := diagnose.Policy{}.Observer()
	r, err := runner.Run(s, runner.Options{}.With(observer))
	if err != nil {
		t.Fatal(err)
	}
	before := fmt.Sprint(r.Failures, r.Verdict())
	if d := observer.Diagnose(r); d.Result == r || fmt.Sprint(r.Failures, r.Verdict()) != before {
		t.Errorf("the result has changed from %s to %v", before, r.Failures)
	}
}
