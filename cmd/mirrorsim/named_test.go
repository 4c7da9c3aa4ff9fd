package main

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

// namedInputs is the directory of resultInputs with the runbooks that lose records by a race or behind a broken link.
const namedInputs = "named/"

const blamesTimer = "depends on when a timer fires"

func TestNoTimerIsBlamedForARaceThatTheDefaultScheduleLoses(t *testing.T) {
	sweeps(t)
	for seed := range 12 {
		_, out, _ := command("run", "--seed", fmt.Sprint(seed), resultInputs+namedInputs+"lost-race.scn")
		if strings.Contains(oneLine(out), blamesTimer) {
			t.Errorf("seed %d blames a timer:\n%s", seed, out)
		}
	}
}

func TestTheVerdictInJSONBeginsTheLastLineOfTheText(t *testing.T) {
	sweeps(t)
	const lossy = resultInputs + namedInputs + "broken-link.scn"
	for line, want := range map[string]string{
		"run F1":                                   "holds",
		"run --seeds 0 " + lossy:                   "not as expected",
		"run --seeds 1 " + lossy:                   "not as expected",
		"scenarios verify --seeds 0 " + lossy:      "not as expected",
		"run abort-that-failed --protocol aligned": "violated",
		"run F1 --seed 1 --simulation 0-0":         "unknown",
	} {
		_, text, _ := command(strings.Fields(line)...)
		_, asJSON, _ := command(strings.Fields(line + " --json")...)
		var got struct{ Verdict string }
		noError(t, json.Unmarshal([]byte(asJSON), &got))
		if last := lastLineOf(text); got.Verdict != want || !strings.HasPrefix(last, want+":") {
			t.Errorf("%s: the JSON has %q and the text %q, want %q", line, got.Verdict, last, want)
		}
	}
}
