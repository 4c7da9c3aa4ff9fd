package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"mirrorsim/scenarios/explore"
)

func TestSearchPageHasTheResultsOfExplore(t *testing.T) {
	sweeps(t)
	page := manualPages(t)["search.md"]
	for _, revision := range []string{"add-remove", "start-stop", "aligned", "first", "hardened"} {
		_, out, diag := command("explore", explored, "--from", "5", "--departures", "0", "--crashes", "1", "--protocol", revision, "--json")
		var rep explore.ExploreReport
		if err := json.Unmarshal([]byte(out), &rep); err != nil || !rep.Complete {
			t.Fatalf("%v: %s%s", err, out, diag)
		}
		var violated []string
		for _, v := range rep.Violations {
			violated = append(violated, v.Property)
		}
		slices.Sort(violated)
		row := fmt.Sprintf("| `%s` | %d0,000 | %s |", revision, (rep.States+5000)/10000, cmp.Or(strings.Join(violated, ", "), "none"))
		if !strings.Contains(page, row) {
			t.Errorf("docs/search.md lacks the row\n%s", row)
		}
	}
}
