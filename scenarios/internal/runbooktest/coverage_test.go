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
	"member stays on the old source", "group moves without a sync", "synced group resumes with latest", "group moves last",
	"production line during a promotion", "production line after a promotion", "drill that never ends", "expectation inside a drill",
}

// stayVariations are the states, clocks and outcomes that stays note.
var stayVariations = []string{
	"stay with a current mirror", "stay with a drill copy", "stay with a live old source", "stay with a dead old source",
	"stay with production down", "stay before a failback", "mirror paused during a stay", "link down during a stay",
	"mirror runs out of retries", "standby promoted after both retentions",
	"stay with cleanup.policy=delete", "stay with cleanup.policy=compact", "stay with cleanup.policy=compact,delete",
	"stay within retention.ms=default", "stay longer than retention.ms=default",
	"stay within retention.ms=short", "stay longer than retention.ms=short", "stay within retention.ms=unlimited",
	"stay within delete.retention.ms=default", "stay longer than delete.retention.ms=default",
	"stay within delete.retention.ms=short", "stay longer than delete.retention.ms=short", "stay within delete.retention.ms=unlimited",
	"stay within offsets-retention", "stay longer than offsets-retention",
	"records expire", "tombstone expires", "stale copy must be rebuilt",
	"transaction times out during a stay", "transaction open across a stay",
	"stay with a member", "group idle before a failover", "group idle after a failover",
	"idle group resumes from a live offset", "idle group resumes with earliest",
}

func TestGeneratorReachesEveryPhase(t *testing.T) {
	const sample = 600
	reached, harmful, long := map[string]bool{}, 0, 0
	for seed := range sample {
		book := build(plans.Example(seed))
		for _, feature := range book.features {
			reached[feature] = true
		}
		if book.harm != "" {
			harmful++
		}
		if book.longestStay >= day {
			long++
		}
	}
	wanted := slices.Concat(variations, stayVariations)
	for _, kind := range slices.Concat(activities, operations, harms, stays, harmfulStays) {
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
	if percent := 100 * long / sample; percent < 15 {
		t.Errorf("%d%% of the runbooks have a stay of a day or more, want at least 15%%", percent)
	}
}

func TestStaysKeepAwayFromLimits(t *testing.T) {
	const margin = 3
	for _, length := range stayLengths {
		if length%nineHours != 0 {
			t.Errorf("a stay of %v is not a multiple of %v", length, nineHours)
		}
	}
	for _, threshold := range []hours{shortLimit, day, week} {
		if rest := threshold % nineHours; min(rest, nineHours-rest) < margin {
			t.Errorf("stays can add up to within %d hours of %v", margin, threshold)
		}
	}
}
