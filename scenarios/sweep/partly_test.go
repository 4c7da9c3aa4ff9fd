package sweep

import (
	"strings"
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
)

func TestASweepGivesTheShareOfRunsThatWereJudgedInPart(t *testing.T) {
	r := newSweepReport(&SweepOptions{Count: 4, Level: faults.Swarm, Designs: []*runner.Design{designOf(t)}})
	for seed, verdict := range []property.Verdict{{}, {NotJudged: "suspended"}, {Why: "excused"}, {}} {
		x := sweptRun(uint64(seed), property.Holds)
		x.result.Verdicts[0].NotJudged, x.result.Verdicts[0].Why = verdict.NotJudged, verdict.Why
		r.add(x)
	}
	r.finish(false)
	for _, verbose := range []bool{false, true} {
		if text := r.Text(verbose); !strings.Contains(text, "In 2 of 4 runs (50.0%)") {
			t.Errorf("verbose %t:\n%s", verbose, text)
		}
	}
}
