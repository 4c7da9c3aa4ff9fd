package sweep

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers/property"
	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
)

// failing returns the stored report of seeds that fail in ten checks, with two harms each.
func failing(t *testing.T, first, step, end uint64) *SweepReport {
	t.Helper()
	d := designOf(t)
	r := newSweepReport(&SweepOptions{Level: faults.Light, Designs: []*runner.Design{d}})
	for seed := first; seed < end; seed += step {
		x := sweptRun(seed, property.Violated, runner.Problem{Property: "durability", Group: fmt.Sprintf("%04x", seed%10),
			Harm: property.Hazard + property.Harm(seed/10%2)})
		x.design = d
		r.add(x)
	}
	r.conclude(false)
	data, err := json.Marshal(r)
	if err == nil {
		r, err = decodeReport(data)
	}
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func groupsOf(r *SweepReport) map[string]string {
	seeds := map[string]string{}
	for _, f := range r.Failures {
		seeds[f.ID] = fmt.Sprint(f.Seeds)
	}
	return seeds
}

func TestEveryFailingSeedIsNamed(t *testing.T) {
	words := strings.Fields(strings.ReplaceAll(failing(t, 7000, 1, 7060).Text(false), ",", ""))
	for seed := 7000; seed < 7060; seed++ {
		if !slices.Contains(words, fmt.Sprint(seed)) {
			t.Errorf("seed %d is not named", seed)
		}
	}
	many := failing(t, 0, 20, 20*(keptSeeds+5))
	if !strings.Contains(many.Text(false), "220, and 993 more\n") || !strings.Contains(many.Text(true), "and 5 more\n") {
		t.Errorf("the seeds that are left out are not counted:\n%s", many.Text(false))
	}
}

func TestGroupIDsAreDistinctAndStable(t *testing.T) {
	whole := groupsOf(failing(t, 0, 1, 60))
	if len(whole) != 20 || whole["0003"] != "[3 23 43]" || whole["0003-2"] != "[13 33 53]" {
		t.Fatal(whole)
	}
	for name, parts := range map[string][]*SweepReport{
		"merged":  {failing(t, 1, 3, 60), failing(t, 2, 3, 60), failing(t, 0, 3, 60)},
		"resumed": {failing(t, 0, 1, 15), failing(t, 15, 1, 60)},
	} {
		for _, part := range parts[1:] {
			parts[0].absorb(part)
		}
		parts[0].conclude(false)
		if got := groupsOf(parts[0]); fmt.Sprint(got) != fmt.Sprint(whole) {
			t.Errorf("%s: got %v, want %v", name, got, whole)
		}
	}
}
