package generate_test

import (
	"fmt"

	"mirrorsim/faults"
	"mirrorsim/scenarios/generate"
)

func ExampleGenerate() {
	s := generate.Generate(42, faults.Swarm)
	fmt.Println(s.Name)
	// Output: seed-42-swarm
}
