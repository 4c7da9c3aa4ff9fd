package main

import (
	"testing"
)

func TestTheStepsOfAGeneratedScenarioHaveNumbers(t *testing.T) {
	wantText(t, "run --seed 7307 --faults light --protocol aligned", 1, "Caused by `",
		"Caused by step 45 .`start t in A/m`.", "after step 34 .`stop t in B/m`.")
}
