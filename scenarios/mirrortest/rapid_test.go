package mirrortest

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
)

func TestRapidFailurePrintsOneViolationAndOneScenario(t *testing.T) {
	setFlag(t, "rapid.nofailfile", "true")
	setFlag(t, "rapid.shrinktime", "1ms")
	never := Invariants(runner.Invariant{Name: "never", AtEnd: func(*checkers.Ledger) error { return errors.New("it happened") }})
	drawn := func(option Option) func(*rapid.T) {
		return func(t *rapid.T) { Run(t, Scenarios(faults.None).Draw(t, "scenario"), option) }
	}
	for name, property := range map[string]func(*rapid.T){
		"built-in property": drawn(Protocol("aligned", "epoch-source=leader")),
		"invariant":         drawn(never),
		"written scenario":  func(t *rapid.T) { RunNamed(t, "F1", Protocol("aligned", "epoch-source=leader")) },
	} {
		t.Run(name, func(t *testing.T) {
			var r *recorder
			report := failureOf(t, func(failing *recorder) { r = failing; rapid.Check(r, property) })
			out := r.announced.String() + report
			violated := regexp.MustCompile(`(?m)^(\S+) is violated$`).FindStringSubmatch(out)
			if violated == nil {
				t.Fatalf("no property is violated in:\n%s", out)
			}
			violations, scenarios := strings.Count(out, violated[1]+" ("), strings.Count(out, "\nscenario ")
			if violations != 1 || scenarios != 1 {
				t.Errorf("the violation is printed %d times, with %d scenarios:\n%s", violations, scenarios, out)
			}
			if s := saved(t, report); !strings.Contains(s.Story, violated[1]) {
				t.Errorf("the saved scenario does not name the violation:\n%s", s)
			}
		})
	}
}
