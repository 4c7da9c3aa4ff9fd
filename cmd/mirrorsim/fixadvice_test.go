package main

import (
	"strings"
	"testing"
)

func TestAnOptionThatOnlyShiftsTheTimingIsNotNamed(t *testing.T) {
	const file, luck = "testdata/advice/race-blamed-on-the-protocol.scn", "alignment-wait=source-then-isr-or-all"
	wantText(t, "run --seed 18 --set "+luck+" "+file, 0, "")
	for _, line := range []string{"run --seed 18", "run --seed 18 --allow-known", "scenarios verify --seeds 3", "explain --seed 18"} {
		wantText(t, line+" "+file, 1, "--set|alignment-wait|same fix", "(Caused|the loss is caused) by line 16 .`stop orders in m`.")
	}
}

func TestOnlyTheFixOfTheFindingBesideARaceIsNamed(t *testing.T) {
	wantText(t, "run --seed 13 testdata/advice/race-beside-a-finding.scn", 1, "passes only|--set \\S+ --set",
		`line 20 was not met.* --set stop-from=any removes the violation of failover-available`)
}

func TestAMissingWaitIsNamedInsteadOfAFix(t *testing.T) {
	const file, stop, wait = "testdata/advice/fix-instead-of-until.scn", "stop orders in to-east\n", "until caught-up orders in to-east"
	const advice = "(line |scn:)21: .*`stop orders in to-east` came too early, so add `" + wait + "` before it. With that, the run passes"
	for _, line := range []string{oneRun, "scenarios verify --seeds 0", "scenarios verify --seeds 0 --allow-known", "explain"} {
		wantText(t, line+" "+file, 1, "stop-from", advice)
	}
	before := func(steps string) string { return runbookFile(t, strings.Replace(contentOf(t, file), stop, steps, 1)) }
	wantText(t, "run --seeds 0 "+before(wait+"\n"+stop), 0, "")
	wantText(t, "run --seeds 0 "+before(stop+"expect error last=NONE\n"), 1, "stop-from", advice)
}

// The stop is refused between two retries, so no property is violated. A wait for MIRRORING would only win a race with the next failure.
func TestAFailoverFromADeadSourceKeepsItsAdvice(t *testing.T) {
	const file = "../../scenarios/explain/testdata/refused-stop.scn"
	wantText(t, "run --seeds 0 --protocol aligned "+file, 1, "VIOLATED|too early", "passes only with a fix: --set stop-from=any Workaround")

	const retrying = "until state B/t=MIRRORING\nfault crash A\nuntil attempts B/t-0=4\npause t in m\nuntil state B/t=PAUSED within 5s\n"
	head, _, _ := strings.Cut(smallRunbook, "stop t in m")
	wantText(t, "run --seeds 0 --set stop-from=any "+runbookFile(t, head+"fault crash A\nwait 2h\nstop t in m\nuntil writable B/t\n"), 1,
		"",
		"passes only with a fix: --set failed-stop=at-once Workaround")
	wantText(t, "run --seeds 0 "+runbookFile(t, head+retrying), 1, "too early", "^\\S+scn:14: `pause t in m` was refused")
}

// The topic is stopped, so no wait would let the pause succeed.
func TestAWaitThatDoesNotHelpIsNotNamed(t *testing.T) {
	file := runbookFile(t, smallRunbook+"pause t in m\nuntil state B/t=PAUSED within 5s\n")
	wantText(t, "run --seeds 0 "+file, 1, "too early|--set", "^\\S+scn:13: `pause t in m` was refused")
}

// The run needs the option, but does not show the mechanism of a finding that it fixes.
func TestExplainListsNoFixOfANewFailureWithoutItsMechanism(t *testing.T) {
	sweeps(t)
	wantText(t, "explain T4 --set producer-ids=keep", 1, "Fixes:", "New: the run does not fail this way without producer-ids=keep")
}

func TestExplainSaysThatAFixNeedsMoreOptions(t *testing.T) {
	const explain, more = "explain --protocol aligned ", "needs more options"
	wantText(t, explain+"gap-after-a-restart", 0, "epoch-floor",
		more+" .* leader-cut=forget, .* see docs/findings/cut-into-a-gap.md Fixes: --set divergence=refill-first known")
	wantText(t, explain+"gap-after-a-restart --json", 0, more+"|leader-cut")
	wantText(t, explain+"abort-that-failed", 0, more, "Fix: abort-failure=retry")
}
