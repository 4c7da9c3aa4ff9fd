package findings_test

import (
	"slices"
	"testing"

	"mirrorsim/faults"
	"mirrorsim/model/protocol"
	"mirrorsim/scenarios/catalogue"
	"mirrorsim/scenarios/findings"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/internal/testenv"
	"mirrorsim/scenarios/sweep"
)

// TestFindingsCoverGeneratedRuns wants a finding for every property that a published revision violates in random runs.
func TestFindingsCoverGeneratedRuns(t *testing.T) {
	testenv.Long(t)
	o := sweep.CompareDesignsOptions{Kind: sweep.CompareProtocols, Count: 24, Level: faults.Swarm}
	for _, revision := range []string{"add-remove", "start-stop", "aligned"} {
		o.Columns = append(o.Columns, sweep.CompareDesign{Name: revision, Design: design(t, &format.Scenario{}, revision)})
	}
	r, err := sweep.CompareDesigns(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range r.Columns {
		violated := 0
		for _, p := range c.Properties {
			if p.Violated == 0 {
				continue
			}
			violated++
			if !slices.ContainsFunc(findings.All(), func(f catalogue.File) bool { return lists(parse(t, f.Source), c.Name, p.ID) }) {
				t.Errorf("%s violates %s, which no finding shows: %s", c.Name, p.ID, p.Reproduce)
			}
		}
		if violated < 3 {
			t.Errorf("%s violates only %d properties, so these seeds show too little", c.Name, violated)
		}
	}
}

// withoutFinding explains the differences between hardened and aligned that no finding calls for.
var withoutFinding = map[string]string{
	"D14": "With distinct epoch ranges the fetch protocol converges either way, and keeping the log saves a copy.",
	"D24": "Failing and stopping are both valid responses to a deleted source topic.",
	"D34": "epoch-start is Kafka's rule for ordinary topics. A mirror can refetch what a new leader lacks.",
	"D38": "Ignoring an illegal transition only makes a new leader repeat a stop that is already stored.",
	"D51": "It only selects the topics that a pattern stops.",
	"D55": "A follower would keep a transaction open whose records are deleted; see decisions/D55-no-overlap.scn.",
	"D56": "A follower of a deleted topic would count as in sync; see decisions/D56-fenced.scn.",
	"D57": "Tolerating a short outage only avoids a round through FAILED.",
	"D58": "It only decides whether a partition below the minimum ISR waits before MIRRORING or in it.",
	"D59": "An accepted stop would wait for the next retry; see decisions/D59-after-retry.scn.",
	"D60": "It only decides which leaders repeat their action when the coordinator moves.",
	"D61": "A failback would serve records that the new source never had; see decisions/D61-drop.scn.",
	"D64": "It only decides how retries are counted.",
	"D68": "The epoch cache would lose an entry; see decisions/D68-drop.scn.",
}

func TestHardenedDiffersFromAlignedForAReason(t *testing.T) {
	used := map[string]bool{}
	for _, f := range findings.All() {
		for _, w := range parse(t, f.Source).Wrong {
			for _, set := range slices.Concat(w.Sets, w.Mend) {
				used[set.Key] = true
			}
		}
	}
	aligned, hardened := design(t, &format.Scenario{}, "aligned").Config, design(t, &format.Scenario{}, findings.Hardened).Config
	for _, d := range protocol.Decisions() {
		unexplained := aligned.Get(d.ID) != hardened.Get(d.ID) && !used[d.Name]
		if listed := withoutFinding[d.ID] != ""; listed != unexplained {
			t.Errorf("%s %s: aligned has %s, hardened %s; used by a finding: %v, listed in withoutFinding: %v",
				d.ID, d.Name, aligned.Get(d.ID), hardened.Get(d.ID), used[d.Name], listed)
		}
	}
}
