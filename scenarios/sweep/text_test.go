package sweep

import (
	"fmt"
	"strings"
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
)

// However many groups there are, the report fits a screen, and names a seed even for a property that never failed first.
func TestTextFitsAScreen(t *testing.T) {
	testenv.Long(t)
	for _, groups := range []int{0, 100} {
		r := newSweepReport(&SweepOptions{Count: mustHitRuns, Level: faults.Swarm, Shrink: 1, Designs: []*runner.Design{designOf(t)}})
		for i := range mustHitRuns {
			x := sweptRun(uint64(i), property.Holds)
			if i < groups {
				x.problems = []runner.Problem{{Property: "durability", Group: fmt.Sprint(i), Sentence: strings.Repeat("word ", 50)}}
				x.result.Verdicts[i%20].Status, x.result.Verdicts[i%20].Count = property.Violated, 1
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

// A passing sweep is the first that a newcomer sees. It keeps its caveats, and leaves the manual's terms for them to --verbose.
func TestAPassIsToldInPlainWords(t *testing.T) {
	r := newSweepReport(&SweepOptions{Count: 1, Level: faults.Light, Designs: []*runner.Design{designOf(t)}})
	r.add(sweptRun(0, property.Holds))
	r.Canary = &SweepCanary{Change: "producer-ids=keep", Seed: new(uint64(0))}
	r.Properties[0].NotPromised, r.BlindPercent = 1, new(0.25)
	plain, verbose := r.Text(false), r.Text(true)
	for term, words := range map[string]string{
		"canary":   "Self-test passed",
		"excused":  "voids the guarantee: " + r.Properties[0].ID + " (1 run)",
		"given up": "0.25% of the checks could not be judged",
	} {
		if strings.Contains(strings.ToLower(plain), term) || !strings.Contains(plain, words) {
			t.Errorf("want %q and not %q in:\n%s", words, term, plain)
		}
		if !strings.Contains(strings.ToLower(verbose), term) {
			t.Errorf("want %q in:\n%s", term, verbose)
		}
	}
}
