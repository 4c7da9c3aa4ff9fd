package sweep

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/checkers/property"
	"mirrorsim/faults"
	"mirrorsim/scenarios/generate"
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

// A sweep defers the journal, so the table of one of its runs comes from a repetition.
func TestTheTableOfASweptRunIsThatOfThePlainRun(t *testing.T) {
	design := hardenedOf(t)
	each := func(seed uint64, swept *runner.Result) {
		options := runner.Options{Protocol: design.Config, CrossCheck: true}.WithLevel(seed, faults.Light)
		plain, err := runner.Run(generate.Generate(seed, faults.Light), options)
		if err != nil {
			t.Error(err)
			return
		}
		if diff := cmp.Diff(fmt.Sprint(plain.Table().Lines(100)), fmt.Sprint(swept.Table().Lines(100))); diff != "" {
			t.Errorf("seed %d (-plain +swept):\n%s", seed, diff)
		}
	}
	sweepOf(t, SweepOptions{Count: 6, Level: faults.Light, Designs: []*runner.Design{design}, Each: each})
}
