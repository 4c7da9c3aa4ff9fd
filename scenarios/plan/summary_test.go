package plan

import (
	"os"
	"slices"
	"strings"
	"testing"

	"mirrorsim/checkers/property"
)

// summary returns the report up to its details, on one line.
func summary(r *PlanReport) string {
	text, _, _ := strings.Cut(string(r.AppendText(nil)), " in detail")
	return strings.Join(strings.Fields(text), " ")
}

func TestStopDoesNotOutrunAnOutage(t *testing.T) {
	for _, outage := range []string{"down: [1, 2]", "reachable: false"} {
		for _, state := range []string{"MIRRORING", "FAILED\n        reason: source-unreachable", "PAUSED"} {
			for _, revision := range []string{"aligned", "hardened"} {
				p := changed(t, "east: {}", "east: {"+outage+"}", "PAUSED", state, "[Q1, Q5]", "Q5\nprotocol: "+revision)
				want := Never
				if revision == "aligned" && state != "PAUSED" {
					want = Certain
				}
				if r := answered(t, p, Options{Count: 2}); r.Answers[0].Answer != want {
					t.Errorf("%s, %s: want %s: %s", outage, state, want, summary(r))
				}
			}
		}
	}
}

func TestDeclaredStateViolatesNothing(t *testing.T) {
	for _, revision := range []string{"aligned", "hardened"} {
		for _, source := range []string{"end: 1000", "end: 950, epochs: {0: 0, 2: 900}"} {
			p := changed(t, "end: 1000", "end: 1000, epochs: {0: 0}", "end: 1030", source, "PAUSED", "MIRRORING",
				"ask:", "protocol: "+revision+"\nask:")
			if r := answered(t, p, Options{Count: 8}); len(r.Violations) > 0 {
				t.Errorf("%s: %s", source, summary(r))
			}
		}
	}
}

func TestSummary(t *testing.T) {
	aligned := []string{"ask:", "protocol: aligned\nask:"}
	dead := []string{"east: {}", "east: {down: [1, 2]}"}
	running := []string{"PAUSED", "MIRRORING"}
	compacted := []string{"configs: {}", "configs: {east: {cleanup.policy: compact}}"}
	failback := []string{"end: 1000", "end: 9001000", "PAUSED", "STOPPED\n        mirrored-end: 1000", "[Q1, Q5]", "Q2",
		"stop: {mirror: out}", "start: {mirror: back}", "state: {mirror: out, state: STOPPED", "lag: {mirror: back", "30s", "29s"}
	expired := []string{"100, end: 9001000", "3000, end: 9001000", "producers:", groupAtLogStart}
	watermark := func(offset string) []string { return []string{"end: 1030", "end: 1030, high-watermark: " + offset} }
	for _, c := range []struct {
		text    string
		want    bool
		changes [][]string
	}{
		{"use --protocol aligned", true, nil},
		{"no broker runs", false, [][]string{aligned}},
		{"there may be more", true, [][]string{failback, compacted, aligned}},
		{"there may be more", false, [][]string{failback, compacted}},
		{"there may be more", false, [][]string{compacted, aligned}},
		{"30 records discarded, plus 900 mirrored earlier", true, [][]string{failback, expired}},
		{"900 records discarded, all mirrored earlier", true, [][]string{failback, expired, {"1030", "1000"}}},
		{"30 records lost: t-0. None was acknowledged", true, [][]string{dead, watermark("1000")}},
		{"At most 20 had been acknowledged", true, [][]string{dead, watermark("1020")}},
		{"acknowledged", false, [][]string{watermark("1000")}},
		{"becomes FAILED on west (no broker of the source answers)", true, [][]string{dead, running}},
		{"At risk: the topic stays read-only", true, [][]string{dead, running, aligned}},
	} {
		got := summary(answered(t, changed(t, slices.Concat(c.changes...)...), Options{Count: 1}))
		if strings.Contains(got, c.text) != c.want {
			t.Errorf("contains %q: want %t: %s", c.text, c.want, got)
		}
	}
}

func TestRisksNameRealPropertiesAndFindings(t *testing.T) {
	page, err := os.ReadFile("../../FINDINGS.md")
	if err != nil {
		t.Fatal(err)
	}
	for name, r := range risks {
		if !slices.ContainsFunc(property.Properties(), func(p property.Property) bool { return p.ID == name }) {
			t.Errorf("%s is not a property", name)
		}
		if !strings.Contains(string(page), "### "+r.finding+"\n") && !strings.Contains(string(page), "["+r.finding+"](docs/findings/") {
			t.Errorf("FINDINGS.md has no finding %q", r.finding)
		}
	}
}
