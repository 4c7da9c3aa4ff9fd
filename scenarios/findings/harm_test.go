package findings_test

import (
	"slices"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/narrate"
	"mirrorsim/scenarios/runner"
)

// readFromTheTrace lists the findings whose harm is in the run's trace, but is not what a checker reports.
var readFromTheTrace = map[string]string{
	"mirrored-in-a-circle": "A truncates its record and copies it back",
	"stale-source-leader":  "B lacks five records at lag 0, which any failover loses",
}

// A root cause's harm is no worse than what the command on its page shows, if the scenario goes on to the liveness phase. A variant
// may show its harm under any revision that it lists.
func TestHarmIsShownByTheRun(t *testing.T) {
	testenv.Long(t)
	eachFinding(t, func(t *testing.T, s *format.Scenario) {
		lines := s.Wrong
		if s.Finding.Cause == "" {
			lines = []format.Wrong{*headline(s)}
		}
		shown := slices.ContainsFunc(lines, func(w format.Wrong) bool {
			shows := func(x *format.Scenario) bool {
				return runner.Worst(run(t, x, w.Revision, options(w.Sets)...).Verdicts...).Harm >= narrate.FindingHarm(s.Finding.Harm)
			}
			return shows(s) || shows(prolonged(t, s))
		})
		if reason, listed := readFromTheTrace[s.Name]; shown && listed {
			t.Errorf("a checker now reports harm=%s, so remove the exception %q", s.Finding.Harm, reason)
		} else if !shown && !listed {
			t.Errorf("no violation shows harm=%s", s.Finding.Harm)
		}
	})
}
