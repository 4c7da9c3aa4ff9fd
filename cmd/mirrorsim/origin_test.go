package main

import (
	"regexp"
	"strings"
	"testing"
)

const earlyStopExample = "../../docs/examples/early-stop.scn"

func TestANameDoesNotExemptARunbook(t *testing.T) {
	sweeps(t)
	wantText(t, "run --seeds 0 testdata/verdicts/named-shrunk.scn", 1, "exempt", "10 records")
	for _, name := range []string{"isr-shrunk", "a-explored", "a-injected", "a-fuzzed", "generated", "drawn", "plan-seed-1-none"} {
		file := runbookFile(t, strings.Replace(contentOf(t, earlyStopExample), "scenario early-stop", "scenario "+name, 1))
		recording := t.TempDir() + "/run.rec"
		wantLastLine(t, "run --seeds 0 --record "+recording+" "+file, 1, "not as expected")
		wantLastLine(t, "run --replay "+recording, 1, "not as expected")
		wantLastLine(t, "scenarios verify --seeds 0 "+file, 1, "not as expected")
	}
}

func TestAMinimizedFileIsExemptByItsOriginLineAlone(t *testing.T) {
	sweeps(t)
	_, minimized, _ := command("shrink", "--seeds", "0", earlyStopExample)
	lossy := strings.Replace(minimized, "\nexpect no-loss\n", "\n", 1)
	wantText(t, "run "+runbookFile(t, strings.Replace(lossy, "early-stop-shrunk", "mine", 1)), 0, "", `by its origin \(minimized\)`)
	wantText(t, "run --seeds 0 "+runbookFile(t, strings.Replace(lossy, "\norigin minimized\n", "\n", 1)), 1, "exempt")
}

func TestEveryCommandPrintsTheSameDecision(t *testing.T) {
	sweeps(t)
	args := " --seeds 3 " + earlyStopExample
	decision := lastLineOf(wantLastLine(t, "run"+args, 1, "not as expected: "))
	wantLastLine(t, "scenarios verify"+args, 1, decision)
	wantText(t, "explain"+args, 1, "harm unknown|expect no-loss", regexp.QuoteMeta(decision),
		`early-stop.scn:\d+: Not mirrored before the failover`, `HARM records-lost \(data lost\)`)
	wantOutput(t, "explain --json"+args, 1, `"kind":"records-lost"`, `"original_harm":"data-lost"`)
}
