package sweep

import (
	"fmt"
	"strings"
	"testing"

	"mirrorsim/checkers"
	"mirrorsim/faults"
	"mirrorsim/scenarios/internal/testenv"
	"mirrorsim/scenarios/runner"
)

// However many groups there are, the report fits a screen, and names a seed even for a property that never failed first.
func TestTextFitsAScreen(t *testing.T) {
	testenv.Long(t)
	for _, groups := range []int{0, 100} {
		r := newSweepReport(&SweepOptions{Count: MustHitRuns, Level: faults.Swarm, Shrink: 1, Designs: []*runner.Design{designOf(t)}})
		for i := range MustHitRuns {
			x := sweptRun(uint64(i), checkers.Holds)
			if i < groups {
				x.problems = []runner.Problem{{Property: "durability", Group: fmt.Sprint(i), Sentence: strings.Repeat("word ", 50)}}
				x.result.Verdicts[i%20].Status, x.result.Verdicts[i%20].Count = checkers.Violated, 1
			}
			r.add(x)
		}
		r.minimizable()
		r.finish(false)
		text := r.Text(false)
		if n := strings.Count(text, "\n"); n > 50 {
			t.Errorf("%d lines:\n%s", n, text)
		}
		for i, p := range r.Properties[:min(groups, 20)] {
			if want := fmt.Sprintf("%s (seed %d)", p.ID, i); p.ID != "durability" && !strings.Contains(text, want) {
				t.Errorf("no %q in\n%s", want, text)
			}
		}
		if n := strings.Count(r.Text(true), "not minimized: the limit is"); n != max(groups-minimizedGroups, 0) {
			t.Errorf("%d of %d groups are marked as over the limit", n, groups)
		}
	}
}

func TestAFailureUnderFirstSaysWhichRevisionIsMeantToPass(t *testing.T) {
	for _, revision := range []string{"first", "aligned", "hardened"} {
		for _, problems := range [][]runner.Problem{nil, {{Property: "durability"}}} {
			r := newSweepReport(&SweepOptions{Count: 1, Level: faults.Swarm, Designs: []*runner.Design{{Revision: revision}}})
			x := sweptRun(0, checkers.Holds)
			x.problems = problems
			r.add(x)
			text := r.Text(false)
			said := strings.Contains(text, "not meant to pass every seed of --faults swarm.\nOnly --protocol hardened is meant to pass")
			if said != (revision == "first" && problems != nil) {
				t.Errorf("%s with %d failures:\n%s", revision, len(problems), text)
			}
		}
	}
}
