package mirrortest

import (
	"os"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
)

func TestARunbookThatDoesNotFinishFailsAndNamesItsFix(t *testing.T) {
	testenv.Long(t)
	text, err := os.ReadFile("../../docs/examples/runbooks/dead-source.scn")
	if err != nil {
		t.Fatal(err)
	}
	RunText(t, string(text), AllowKnown())

	untilRefusal, _, _ := strings.Cut(string(text), "expect error")
	// Without traffic the failover loses nothing, so the fix is all that the runbook needs.
	untilRefusal = strings.Replace(untilRefusal, "fault crash east\n", "leave east-app\nuntil caught-up * in to-west\nfault crash east\n", 1)
	for _, options := range [][]Option{nil, {AllowKnown()}} {
		report := failureOf(t, func(r *recorder) { RunText(r, untilRefusal+"until writable west/orders within 1m\n", options...) })
		if !strings.Contains(report, "passes with a fix: --set ") || !strings.Contains(report, "stop-from=any") {
			t.Error(report)
		}
	}
}
