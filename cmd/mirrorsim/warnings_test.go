package main

import (
	"strings"
	"testing"
)

func TestHarmInAnyRunStandsUnderSeeds(t *testing.T) {
	const file, harm = "testdata/verdicts/warning-lost-under-seeds.scn", `"expect no-loss" does not check the results of app`
	wantText(t, "scenarios verify --strict --seeds 5 "+file, exitUnknown, "under seed", harm)

	onlyUnderSeeds := runbookFile(t, strings.Replace(contentOf(t, file), "wait 70s", "wait 110s", 1))
	wantText(t, "scenarios verify --strict "+onlyUnderSeeds, 0, "warning")
	wantText(t, "scenarios verify --strict --seeds 5 "+onlyUnderSeeds, exitUnknown, "", harm+".* under seed")
}
