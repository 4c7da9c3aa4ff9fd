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

func TestForgottenStepsAreNotAPassInStrictMode(t *testing.T) {
	for name, want := range map[string]string{
		"group-left-on-old-source": "leaves g on east after the failover, so it never gets the 5 records",
		"retries-used-up":          "no retries left .* can be reached; add `recover orders in m`",
		"quoted-group-filter":      `excludes no group by "shipping"; to match shipping,`,
	} {
		file := "testdata/verdicts/" + name + ".scn"
		wantText(t, "run --strict "+file, exitUnknown, "", want)
		wantText(t, "run "+file, 0, "", want)
	}
}
