package plan

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
)

// wantVerdict checks the exit status of a plan without faults, and that its report has a text.
func wantVerdict(t *testing.T, p *Plan, exit int, text string) {
	t.Helper()
	if r := answered(t, p, faultFree); r.Exit != exit || !strings.Contains(flatText(r), text) {
		t.Errorf("want exit %d with %q:\n%s", exit, text, r.AppendText(nil))
	}
}

func TestClustersThatDeleteDifferentlyAreUnknown(t *testing.T) {
	testenv.Long(t)
	const file = "operations/deletes-history"
	wantVerdict(t, edited(t, file), 4, "Open for orders: retention.ms differs: 2592000000 on east, 3600000 on west")
	for q := range Question(questions) {
		wantVerdict(t, edited(t, file, "steps:", "ask: "+q.String()+"\nsteps:"), 4, "retention.ms differs")
	}
	wantVerdict(t, edited(t, file, "end: 1000, epochs: {0: 0}}\n        state: MIRRORING", "end: 990}\n        state: PAUSED"), 1, "lost")

	withConfigs := func(east, west string) *Plan {
		return edited(t, file, "retention.ms: 2592000000", east, "retention.ms: 3600000", west)
	}
	for _, config := range []string{"cleanup.policy: compact", "retention.ms: -1", "retention.bytes: 1024", "delete.retention.ms: 5",
		"min.compaction.lag.ms: 5", "max.compaction.lag.ms: 5", "local.retention.ms: 5", "local.retention.bytes: 5",
		"message.timestamp.type: LogAppendTime"} {
		name, _, _ := strings.Cut(config, ":")
		wantVerdict(t, withConfigs(config, ""), 4, name+" differs")
		wantVerdict(t, withConfigs("", config), 4, name+" differs")
		wantVerdict(t, withConfigs(config, config), 0, "GO for")
	}
	for east, west := range map[string]string{
		"retention.ms: 604800000":           "",
		"retention.ms: 3_600_000":           "retention.ms: '3600000'",
		"cleanup.policy: [compact, delete]": "cleanup.policy: 'delete,compact'",
		"max.message.bytes: 1024":           "max.message.bytes: 2048",
	} {
		wantVerdict(t, withConfigs(east, west), 0, "GO for")
	}
}

func TestAFailbackThatTruncatesACompactedTopicIsUnknown(t *testing.T) {
	const losesKeys = "the failback may truncate it on east. That can lose keys"
	failback := edit("end: 1000", "end: 1100", "PAUSED", "STOPPED\n        mirrored-end: 1000", "[Q1, Q5]", "Q5",
		"stop: {mirror: out}", "start: {mirror: back}", "mirror: out, state: STOPPED", "mirror: back, state: MIRRORING")
	var (
		compacted    = edit("configs: {}", "configs: {east: {cleanup.policy: compact}, west: {cleanup.policy: compact}}")
		noLateWrites = edit("end: 1030", "end: 1000")
		hardened     = edit("ask:", "protocol: hardened\nask:")
		aligned      = edit("ask:", "protocol: aligned\nask:")
		asksQ2       = edit("ask: Q5", "ask: Q2")
	)
	for name, c := range map[string]struct {
		changes [][]string
		exit    int
		text    string
	}{
		"no revision is named":       {[][]string{compacted}, 4, losesKeys},
		"under aligned":              {[][]string{compacted, aligned}, 4, losesKeys},
		"beside discarded records":   {[][]string{compacted, aligned, asksQ2}, 1, losesKeys},
		"producers are not listed":   {[][]string{compacted, noLateWrites, edit("producers: {}\n", "")}, 4, losesKeys},
		"an offset is unknown":       {[][]string{compacted, edit("mirrored-end: 1000", "mirrored-end: unknown")}, 4, losesKeys},
		"nothing is truncated":       {[][]string{compacted, noLateWrites, asksQ2}, 0, "GO for"},
		"the topic is not compacted": {nil, 0, "GO for"},
		"the revision recopies":      {[][]string{compacted, hardened}, 0, "GO for"},
	} {
		t.Run(name, func(t *testing.T) {
			wantVerdict(t, changed(t, slices.Concat(failback, slices.Concat(c.changes...))...), c.exit, c.text)
		})
	}
}

func TestACleanRoundTripOfACompactedTopicIsAGo(t *testing.T) {
	const switchover = `  - start: {mirror: %[1]s}
  - wait-for-state: {mirror: %[1]s, state: MIRRORING}
  - wait-for-lag: {mirror: %[1]s}
  - stop: {mirror: %[1]s}
  - wait-for-state: {mirror: %[1]s, state: STOPPED}
`
	steps := ""
	for _, mirror := range []string{"back", "out", "back"} {
		steps += fmt.Sprintf(switchover, mirror)
	}
	p := edited(t, "operations/deletes-history", "retention.ms: 2592000000", "cleanup.policy: compact",
		"retention.ms: 3600000", "cleanup.policy: compact", "state: STOPPED}\n", "state: STOPPED}\n"+steps)
	wantVerdict(t, p, 0, "It holds under both")
}
