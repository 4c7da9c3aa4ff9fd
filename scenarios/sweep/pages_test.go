package sweep

import (
	"regexp"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/explain"
	"mirrorsim/scenarios/runner"
)

func TestTheIndexNamesAndOrdersHarmsLikeTheTerminal(t *testing.T) {
	r := SweepReport{Simulation: runner.SimulationVersion(), AllowKnown: true}
	for _, harm := range []string{"failover", "loss", "divergence", "unavailable", "consumers", "misconfiguration", "recopy", "bookkeeping"} {
		r.addFindings(SweepFinding{Finding: explain.Finding{Name: harm, Harm: harm}, Runs: 1})
	}
	r.addFindings(SweepFinding{Finding: explain.Finding{Name: "unconfirmed", Harm: "loss", SameFix: true}, Runs: 1})
	var index string
	if err := r.PagesContext(t.Context(), func(_, content string) error { index = content; return nil }); err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, cell := range regexp.MustCompile(`<tr><td class="nowrap">([^<]+)`).FindAllStringSubmatch(index, -1) {
		got = append(got, cell[1])
	}
	want := []string{"data lost", "logs diverged", "unavailable", "unavailable", "consumers affected", "needless recopy",
		"only a hazard so far", "only a hazard so far", "harm unknown"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the harms of the findings (-want +got):\n%s", diff)
	}
}
