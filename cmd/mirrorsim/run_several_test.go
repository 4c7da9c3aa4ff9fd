package main

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestSeveralScenariosGetTheWorstVerdict(t *testing.T) {
	const run = "run --seeds 1 F1 " + safeRunbook + " "
	wantLastLine(t, run, 0, "holds: 2 of 2 scenarios passed, 0 failed, 0 inconclusive")
	wantLastLine(t, run+untestedRunbook, exitUnknown, "unknown: 2 of 3 scenarios passed, 0 failed, 1 inconclusive")
	out := wantLastLine(t, run+lossyRunbook+" "+untestedRunbook, 1, "failed: 2 of 4 scenarios passed, 1 failed, 1 inconclusive")
	wantInOrder(t, out, "F1: ", "\nholds: ", safeRunbook, "\nholds: ", lossyRunbook, "\nnot as expected: ", untestedRunbook, "\nunknown: ")
}

func TestSeveralScenariosGetOneJSONObjectEach(t *testing.T) {
	code, out, diag := command("run", "--json", "--seeds", "1", lossyRunbook, "F1")
	var verdicts string
	for line := range strings.Lines(out) {
		var got runOutcome
		noError(t, json.Unmarshal([]byte(line), &got))
		verdicts += got.Scenario + " " + got.Verdict + "\n"
	}
	if code != 1 || verdicts != lossyRunbook+" not as expected\nF1 holds\n" {
		t.Errorf("exit %d\n%s%s", code, verdicts, diag)
	}
}

func TestBadInputAmongSeveralScenariosRunsNone(t *testing.T) {
	for _, rest := range []string{"no-such.scn", "F2 --print", "F2 --trace", "F2 --report " + t.TempDir() + "/run.html"} {
		if code, out, diag := command(strings.Fields("run F1 " + rest)...); code != exitBadInput || out != "" {
			t.Errorf("%s: exit %d\n%s%s", rest, code, out, diag)
		}
	}
}
