package runbooktest

import (
	"slices"
	"testing"
)

// variations are the features that phases note besides their own names.
var variations = []string{
	"crash", "isolate", "failback", "failover along a chain", "fan-out", "chain", "re-pointed mirror", "rebuilt copy",
	"mirror deleted after a failover",
	"drill undone", "drill copy deleted", "drill at the end of a chain", "drill in the middle of a chain",
	"retention", "delete-records", "tombstone", "deletion on an old source", "deletion on a drill copy",
	"production deletes what its standby lacks",
	"commit", "abort", "unmirrored transaction", "aborted transaction on a drill copy",
	"transaction open across a drill", "transaction open across a failover",
	"read-committed", "group starts at latest", "group leaves", "group resumes with latest", "group on a drill copy",
	"member stays on the old source", "group moves without a sync", "synced group resumes with latest",
}

func TestGeneratorReachesEveryPhase(t *testing.T) {
	const sample = 400
	reached, harmful := map[string]bool{}, 0
	for seed := range sample {
		book := build(plans.Example(seed))
		for _, feature := range book.features {
			reached[feature] = true
		}
		if book.harm != "" {
			harmful++
		}
	}
	wanted := slices.Clone(variations)
	for _, kind := range slices.Concat(activities, operations, harms) {
		wanted = append(wanted, kind.name)
	}
	for _, kind := range activities {
		wanted = append(wanted, kind.name+" during a drill")
	}
	for _, feature := range wanted {
		if !reached[feature] {
			t.Errorf("none of %d runbooks has %q", sample, feature)
		}
	}
	if percent := 100 * harmful / sample; percent < 40 || percent > 60 {
		t.Errorf("%d%% of the runbooks are harmful, want about half", percent)
	}
}
