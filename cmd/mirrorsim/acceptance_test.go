package main

import (
	"regexp"
	"strings"
	"testing"

	"mirrorsim/scenarios/assess"
)

// withAcceptingLines returns a runbook with the edits that accept its runs under three seeds.
func withAcceptingLines(t *testing.T, runbook string) string {
	t.Helper()
	type report struct{ Accept assess.Acceptance }
	edits := commandJSON[report](t, "run", "--seeds", "3", runbookFile(t, runbook)).Accept.Edits
	if len(edits) == 0 {
		t.Fatalf("no line is offered for:\n%s", runbook)
	}
	lines := strings.SplitAfter(runbook, "\n")
	for _, e := range edits {
		if e.Line == 0 {
			lines = append(lines, e.Text+"\n")
		} else {
			lines[e.Line-1] = e.Text + "\n"
		}
	}
	return strings.Join(lines, "")
}

// acceptableHarms are long transcripts whose runbook fails only by harm that a line can accept.
var acceptableHarms = []string{
	"accepting/accepted-failure-covers-no-second-outage",
	"accepting/config-wait-covers-no-later-change",
	"accepting/count-covers-no-later-topic",
	"accepting/early-config-line-covers-no-later-change",
	"accepting/early-count-covers-no-later-loss",
	"accepting/early-count-covers-no-later-skip",
	"accepting/early-state-covers-no-unaligned-log",
	"accepting/early-wait-covers-no-later-failure",
	"accepting/early-zero-covers-no-hanging-transaction",
	"accepting/live-leader-accepts-no-outage",
	"accepting/standby-state-accepts-no-outage",
	"accepting/wait-accepts-no-forgotten-recover",
	"accepting/wait-for-the-old-value-accepts-no-missed-config",
	"causes/disk-error-is-blamed-before-a-later-crash",
	"causes/first-of-two-elections-is-blamed",
	"configs/config-set-on-the-standby-is-blamed",
	"configs/removal-is-never-synced",
	"configs/removal-on-another-standby-is-not-blamed",
	"configs/unsynced-cleanup-policy-blames-the-stop",
	"direction/aborted-record-is-no-cost-of-a-reversal",
	"direction/backward-failback-after-a-disaster-is-reversed",
	"direction/backward-failback-after-a-switch-is-reversed",
	"direction/drill-ended-backwards-gets-the-other-direction",
	"direction/drill-is-not-told-to-reverse",
	"direction/production-line-decides-the-direction",
	"direction/production-line-outweighs-a-busy-drill",
	"processors/pause-before-the-sync-repeats-inputs",
	"prototype/new-copy-beside-a-cut-off-broker",
	"remedies/allowed-but-avoidable-loss-keeps-its-remedy",
	"stops/promoted-topic-must-take-writes",
	"stops/unfinished-stop-is-one-problem",
}

// acceptedHarms are long transcripts whose runbook passes only because of some lines, which the pattern matches.
var acceptedHarms = map[string]string{
	"accepting/state-accepts-a-mirror-loop":            `expect state (east/orders=MIRRORING|west/orders-0=FAILED).*`,
	"accepting/failed-state-accepts-a-dead-source":     `expect state west/orders=FAILED`,
	"accepting/leader-line-accepts-a-full-disk":        `expect leader west/orders-0=west0.*`,
	"accepting/whole-isr-accepts-a-dead-member":        `expect isr west/orders=3`,
	"accepting/config-line-accepts-a-missed-removal":   `expect config orders on west retention.ms=86400000`,
	"accepting/lost-count-covers-a-turned-transaction": `expect lost east/orders=4|produce pe east/orders-0 4|lost east/orders<=6 `,
}

func TestEachReportNamesTheLinesThatAcceptItsHarm(t *testing.T) {
	sweeps(t)
	runbooks := transcriptRunbooks(t, longTranscripts)
	failing := map[string]string{}
	for _, name := range acceptableHarms {
		failing[name] = runbooks[name]
	}
	for name, lines := range acceptedHarms {
		failing[name] = regexp.MustCompile(lines).ReplaceAllString(runbooks[name], "")
	}
	for name, runbook := range failing {
		t.Run(name, func(t *testing.T) {
			wantText(t, "scenarios verify --seeds 3 "+runbookFile(t, withAcceptingLines(t, runbook)), 0, "")
		})
	}
}

// The stop is refused in the 22 runs that the report has tried, but not under seed 109.
func TestTheLineForARefusalHoldsUnderSeedsThatWereNotTried(t *testing.T) {
	const idleCheck = "expect lost A/t-0=0\n" // without a failover it checks nothing, which no line accepts
	runbook := withAcceptingLines(t, strings.Replace(contentOf(t, "testdata/strict/refused-failover.scn"), idleCheck, "", 1))
	wantText(t, "run --seed 109 "+runbookFile(t, runbook), 0, "was refused")
}
