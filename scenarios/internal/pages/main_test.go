package pages

import (
	"context"
	"testing"

	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
)

func compareOf(t *testing.T, o sweep.CompareDesignsOptions) *sweep.DesignComparison {
	t.Helper()
	r, err := sweep.CompareDesigns(context.Background(), o)
	if err != nil {
		t.Fatal(err)
	}
	r.WallSeconds = 0
	return r
}

// revisionsToCompare are columns for those revisions.
func revisionsToCompare(t *testing.T, names ...string) (list []sweep.CompareDesign) {
	t.Helper()
	for _, name := range names {
		d, err := runner.Choose(&format.Scenario{}, name, nil)
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, sweep.CompareDesign{Name: name, Design: d})
	}
	return list
}
