package guide_test

import (
	"context"
	"fmt"
	"log"

	"mirrorsim/faults"
	"mirrorsim/scenarios/guide"
	"mirrorsim/scenarios/runner"
)

func ExampleGuide() {
	r, err := guide.Guide(context.Background(), guide.GuideOptions{
		Count:  3,
		Level:  faults.Light,
		Design: &runner.Design{Revision: "hardened"},
	})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(r.Runs, "runs,", r.Violated, "violated")
	// Output: 3 runs, 0 violated
}
