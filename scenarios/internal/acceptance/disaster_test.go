package acceptance

import (
	"slices"
	"strings"
	"testing"
	"time"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/warnings"
	"mirrorsim/scenarios/runner"
)

func disaster(t testing.TB, name string) string { return readFile(t, "testdata/disaster/"+name+".scn") }

// twoDays returns the runbook two-days with another stay, and with the fix that its failover needs.
func twoDays(t testing.TB, stay string) string {
	return strings.NewReplacer("wait 48h", "wait "+stay, "protocol aligned\n", "protocol aligned\nset stop-from=any\n").
		Replace(disaster(t, "two-days"))
}

func TestClocksDecideTheLoss(t *testing.T) {
	testenv.Long(t)
	const clicks = "6 records of east/clicks-0 (offsets 10-15) removed by retention or DeleteRecords before being mirrored to west"
	for name, want := range map[string][]string{
		"offsets-expire":                         {"billing has read 10 records", "5 records of west/orders-0 skipped by group billing"},
		"outage-outlasts-retention":              {clicks},
		"tombstone-expires-before-failback":      {"1 record of east/users-0 (offset 1) kept, because the key's tombstone expired"},
		"standby-shorter":                        {"(offsets 0-8) lost at failover, because west had deleted its copy"},
		"offsets-expire-twin":                    nil,
		"outage-outlasts-retention-twin":         nil,
		"tombstone-expires-before-failback-twin": nil,
		"dead-8-days":                            nil,
	} {
		t.Run(name, func(t *testing.T) {
			r := runText(t, disaster(t, name))
			matches := func(f runner.Failure, want string) bool { return strings.Contains(f.Got, want) }
			if !slices.EqualFunc(r.Failures, want, matches) || len(r.ViolatedProperties()) > 0 {
				t.Errorf("unmet expectations %v, want %q; violated %v", r.Failures, want, r.ViolatedProperties())
			}
			if lines := summaryLines(r); slices.Contains(lines, allClear) != (want == nil) {
				t.Errorf("the summary is %q", lines)
			}
			if name == "outage-outlasts-retention" && r.Failures[0].Got != clicks {
				t.Errorf("west's own expiry is a loss too: %s", r.Failures[0].Got)
			}
			if want == nil {
				return
			}
			off := strings.Replace(disaster(t, name), "\ncluster", "\nsetting retention-check=0s\ncluster", 1)
			if r := runText(t, off); len(r.Failures) > 0 {
				t.Errorf("without the clocks: %v", r.Failures)
			}
		})
	}
}

// What another cluster deletes settles nothing, unless production had the record and would have deleted it too.
func TestALossOutlastsTheRecordsRetention(t *testing.T) {
	testenv.Long(t)
	for name, want := range map[string]string{
		"unmirrored-then-expired":   "8 records of east/t-0 (offsets 10-17) lost at failover",
		"written-late-then-expired": "8 records of east/t-0 (offsets 10-17) written to the old source after the failover",
		"standby-compacts":          "9 records of east/t-0 (offsets 0-8) lost at failover, because west had deleted its copy",
	} {
		r := runText(t, disaster(t, name))
		if len(r.Failures) != 1 || !strings.Contains(r.Failures[0].Got, want) || len(r.ViolatedProperties()) > 0 {
			t.Errorf("%s: unmet expectations %v, want %q; violated %v", name, r.Failures, want, r.ViolatedProperties())
		}
	}
	bothCompact := strings.Replace(disaster(t, "standby-compacts"), "retention.ms=-1", "cleanup.policy=compact", 1)
	if r := runText(t, bothCompact); r.Violated() {
		t.Errorf("production compacts too: %s", r.Summary())
	}
}

func TestAnExpiredTombstoneIsAWarningToo(t *testing.T) {
	r := runText(t, strings.Replace(disaster(t, "tombstone-expires-before-failback"), "expect no-loss\n", "", 1))
	if !slices.ContainsFunc(r.Warnings, func(w warnings.Warning) bool { return w.Kind == warnings.TombstoneExpired }) {
		t.Errorf("warnings %v", r.Warnings)
	}
}

func TestAStandbyWithAShorterRetentionCopiesEachRecordOnce(t *testing.T) {
	for design, once := range map[string]bool{"hardened": true, "aligned": true, "hardened\nset mirror-retention=own": false} {
		copied := 0
		listenTo(t, strings.Replace(disaster(t, "standby-shorter"), "hardened", design, 1), func(e *event.Event) {
			if e.Kind == event.Appended && typed.AsAppended(e).Origin == event.FromMirror {
				copied++
			}
		})
		if copied < 10 || once != (copied == 10) {
			t.Errorf("%s copies %d batches; the source has 10", design, copied)
		}
	}
}

func TestALongStayIsMostlySkipped(t *testing.T) {
	testenv.Long(t)
	for _, stay := range []string{"2d", "30d"} {
		r := runText(t, twoDays(t, stay))
		if simulated := r.Virtual - r.Skipped; r.Violated() || simulated > 60*id.Minute {
			t.Errorf("a stay of %s simulates %v: %s", stay, simulated, r.Summary())
		}
	}
}

func TestALossCanBeBounded(t *testing.T) {
	testenv.Long(t)
	text := disaster(t, "no-rpo-bound")
	text = text[:strings.Index(text, "expect read-again")]
	if r := runText(t, text); r.Violated() {
		t.Error(r.Summary())
	}
	if r := runText(t, strings.Replace(text, "<=2", "<=0", 1)); len(r.Failures) != 1 {
		t.Errorf("a bound of 0 ends with %v", r.Failures)
	}
}

func TestAMissedDeletionCountsOnceTowardsABound(t *testing.T) {
	text := disaster(t, "three-missed-deletions")
	if r := runText(t, text); len(r.Failures) > 0 {
		t.Errorf("a bound of 3 ends with %v", r.Failures)
	}
	if r := runText(t, strings.Replace(text, "<=3", "<=2", 1)); len(r.Failures) != 1 {
		t.Errorf("a bound of 2 ends with %v", r.Failures)
	}
}

// BenchmarkLongStay reports what a runbook costs with a stay of days, as a multiple of its cost with a stay of 20 minutes.
func BenchmarkLongStay(b *testing.B) {
	spent := map[string]time.Duration{}
	for b.Loop() {
		for _, stay := range []string{"20m", "2d", "30d"} {
			text, began := twoDays(b, stay), time.Now()
			runText(b, text)
			spent[stay] += time.Since(began)
		}
	}
	b.ReportMetric(float64(spent["2d"])/float64(spent["20m"]), "2d-ratio")
	b.ReportMetric(float64(spent["30d"])/float64(spent["20m"]), "30d-ratio")
}
