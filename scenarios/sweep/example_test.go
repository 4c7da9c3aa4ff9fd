package sweep_test

import (
	"context"
	"fmt"
	"log"

	"mirrorsim/faults"
	"mirrorsim/scenarios/runner"
	"mirrorsim/scenarios/sweep"
)

func ExampleSweep() {
	r, err := sweep.Sweep(context.Background(), sweep.SweepOptions{
		Count: 3, Level: faults.Light, Designs: []*runner.Design{{Revision: "hardened"}},
	})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(r.Runs, "runs,", r.Violated, "violated")
	// Output: 3 runs, 0 violated
}

func ExampleCompareDesigns() {
	r, err := sweep.CompareDesigns(context.Background(), sweep.CompareDesignsOptions{
		Kind: sweep.CompareProtocols, Count: 2,
		Columns: []sweep.CompareDesign{
			{Name: "aligned", Design: &runner.Design{Revision: "aligned"}},
			{Name: "hardened", Design: &runner.Design{Revision: "hardened"}},
		},
	})
	if err != nil {
		log.Fatal(err)
	}
	for _, c := range r.Columns {
		fmt.Println(c.Name, c.Runs)
	}
	// Output:
	// aligned 2
	// hardened 2
}
