package result_test

import (
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/faults"
	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/generate"
	"mirrorsim/scenarios/runner"
)

// Random scenarios have steps in orders that no runbook has. The table must still agree with the ledger, and explain every loss.
func TestTheTableOfAGeneratedScenario(t *testing.T) {
	testenv.Long(t)
	for seed := range uint64(150) {
		r, err := diagnose.Run(generate.Generate(seed, faults.Swarm), runner.Options{}.WithLevel(seed, faults.Swarm))
		if err != nil {
			t.Fatal(err)
		}
		table := r.Table()
		for _, report := range r.Ledger.LossReports() {
			if !report.Lossless() && table.Lossless() {
				t.Errorf("seed %d: the table lacks the loss of %s", seed, r.Names.Partition(report.Partition))
			}
		}
		for _, x := range table.Losses {
			if x.Cause == "" || strings.Contains(x.Cause, "%!") {
				t.Errorf("seed %d: %+v", seed, x)
			}
		}
	}
}
