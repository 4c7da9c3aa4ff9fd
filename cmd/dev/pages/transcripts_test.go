package pages

import (
	"strings"
	"testing"
)

// The findings' "Runs" paragraphs and the README of these transcripts rest on the results below.
func TestTranscriptsShowWhatIsClaimed(t *testing.T) {
	for _, claim := range []struct {
		file, result string
		times        int
	}{
		{"acl-that-changes-sides", "ACLs on B: User:granted_on_both User:revoked_on_B\n", 3},
		{"broker-restarts", "0 fetchers could not be created", 3},
		{"copy-runs-its-own-retention", "after the failover: unset-0: [] ", 3},
		{"copy-runs-its-own-retention", "after the failover: set-0: [r1@0, r2@1, r3@2] ", 3},
		{"epoch-reused-after-a-restart", "unmoved: the first stop wrote in epoch 10, and the second in 10\n", 3},
		{"exclusion-cleared", "after the exclusion was deleted: taken-0: [r1@0, r2@1] ", 3},
		{"grown-and-stopped", "write to a partition added after the deletion: b2@0\n", 3},
		{"guide-disaster", "steps that passed: 8 of 8", 3},
		{"guide-disaster", "east: shipping read 4 records, of 4 new ones; the invoices count 1 to 20, each once\n", 3},
		{"guide-switch", "steps that passed: 8 of 8", 6},
		{"one-unreachable-broker-stops-offset-sync", "cut: 0 of 9 groups\n", 3},
		{"promoted-without-configs", "early has the config: False\n", 3},
		{"stale-source-leader", "after a minute: m stopped 0 2 2 0 MIRRORING\n", 5},
		{"stale-source-leader", "promoted on that report: stopped-0: [r1@0, r2@1] ", 5},
		{"streams-group", "the application on west: ERROR", 3},
	} {
		text := readFile("scenarios/testdata/december-build/" + claim.file + ".txt")
		if got := strings.Count(text, "RESULT "+claim.result); got != claim.times {
			t.Errorf("%s has the result %q %d times, want %d", claim.file, claim.result, got, claim.times)
		}
	}
}
