package acceptance

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/scenarios/diagnose"
	"mirrorsim/scenarios/report"
)

// accountCase is a scenario of testdata/account, with some of its text replaced, and the losses that it has.
type accountCase struct {
	name, file string
	replace    []string // pairs of old and new text
	want       []string // "CATEGORY on CLUSTER: PARTITION OFFSETS"
}

const (
	stopB = "stop t in m\nuntil writable B/t-0\n"
	stopC = "stop t in n\nuntil writable C/t-0\n"
)

var accountCases = []accountCase{
	{"a partition that the mirror never found", "new-partition", nil, []string{"lost on B: t-1 [0 1 2]"}},
	{"a partition that the mirror found", "new-partition", []string{stopB, "until hw B/t-1=3\n" + stopB + "until writable B/t-1\n"}, nil},
	{"a partition added to the old source", "new-partition",
		[]string{"create-partitions", stopB + "create-partitions", "3\n" + stopB, "3\n"}, []string{"after on B: t-1 [0 1 2]"}},

	{"retention on the old source", "old-source-retention", nil, []string{"lost on A: t-0 [0 1 2]"}},

	{"compaction on the old source", "compacted-unlisted", nil, []string{"discarded on B: t-0 [1 2 3 4 5 6 7 8 9 10 11]"}},
	{"no compaction on the old source", "compacted-unlisted", []string{"compact A/t-0\n", ""},
		[]string{"discarded on B: t-0 [1 2 3 4 5 6 7 8 9 10 11]"}},

	{"an expired tombstone on the old source", "late-tombstone", nil, []string{"after on B: t-0 [1]"}},
	{"a tombstone deleted by retention on the old source", "late-tombstone", []string{"compact A/t-0 keep=3", "retention A/t-0 before=4"},
		[]string{"after on B: t-0 [1]"}},
	{"a tombstone deleted with the old source's topic", "late-tombstone", []string{"compact A/t-0 keep=3", "delete-topics t on A"},
		[]string{"after on B: t-0 [1]"}},

	{"the lagging copy is promoted first", "two-promoted", nil, []string{"lost on C: t-0 [2 3 4]"}},
	{"the lagging copy is promoted last", "two-promoted", []string{stopC + stopB, stopB + stopC}, []string{"lost on C: t-0 [2 3 4]"}},
	{"retention on one promoted copy", "two-promoted", []string{stopB, stopB + "retention B/t-0 before=5\n"},
		[]string{"lost on C: t-0 [2 3 4]"}},
	{"the lagging copy is a mirror again", "two-promoted", []string{stopC, stopC + "start t in n\nuntil same-log A/t-0 C/t-0\n"}, nil},

	{"the only running copy cannot be elected", "not-electable", nil, []string{"unavailable on B: t-0 [0 1]"}},
	{"the running copy is in the ISR", "not-electable",
		[]string{"fault crash b0\nfault heal b1\n", "fault heal b1\nuntil isr B/t-0=2\nfault crash b0\n"}, nil},

	{"a replica that missed the deletion of its topic leads", "missed-deletion", nil, nil},

	{"a lost record supersedes nothing", "newest-value-removed", nil, []string{"lost on B: t-0 [1 2]"}},
	{"a mirrored record supersedes one that was not", "newest-value-removed", []string{"compact B/t-0 keep=0,3\n", ""}, nil},

	{"the copy lacks a longer retention", "missed-retention", nil, []string{"expired-early on B: t-0 [0 1]"}},
	{"the copy lacks the removal of a short retention", "missed-retention", []string{"retention.ms=864000000", "retention.ms="},
		[]string{"expired-early on B: t-0 [0 1]"}},
	{"a failback follows the early deletion", "missed-retention",
		[]string{"wait 2h\n", "wait 2h\nstart t in back\nwait 1m\nstop t in back\nuntil writable A/t-0\n"},
		[]string{"trimmed on A: t-0 [0 1]"}},
	{"the copy still compacts", "missed-retention", []string{
		"retention.ms=3600000", "cleanup.policy=compact", "retention.ms=864000000", "cleanup.policy=delete", "wait 2h", "compact B/t-0",
	}, []string{"expired-early on B: t-0 [0]"}},
	{"the operator chooses the copy's retention", "missed-retention", []string{"wait 2h", "config t on B retention.ms=60000\nwait 2h"}, nil},
	{"the operator chooses it before the stop", "missed-retention", []string{"stop t in m", "config t on B retention.ms=60000\nstop t in m"},
		nil},
	{"the source's retention has passed too", "missed-retention", []string{"retention.ms=864000000", "retention.ms=3601000"}, nil},
	{"the old source's config changes after the failover", "missed-retention",
		[]string{"config t on A retention.ms=864000000\n", "", "wait 2h", "config t on A retention.ms=864000000\nwait 2h"}, nil},

	{"a refill replaces a corrupt batch", "refilled-over-corruption", nil, []string{"discarded on A: t-0 [5 6 7]"}},
}

func summaryLines(r *diagnose.Diagnosis) []string {
	return strings.Split(new(report.Printer).Text(r), "\n")
}

// The JSON report, the summary and expect no-loss agree on each case, and none of its losses violates a property.
func TestEveryReaderOfTheAccountAgrees(t *testing.T) {
	for _, c := range accountCases {
		t.Run(c.name, func(t *testing.T) {
			r := c.run(t)
			if diff := cmp.Diff(c.want, reportedFates(r)); diff != "" {
				t.Errorf("the JSON report differs (-want +got):\n%s", diff)
			}
			lossy := len(c.want) > 0
			if lines := summaryLines(r); slices.Contains(lines, allClear) == lossy {
				t.Errorf("the summary is %q", lines)
			}
			text := new(report.Printer).Text(r)
			if c.file == "two-promoted" && strings.Contains(text, ": 3 records of A/t, missing from C\n") != lossy {
				t.Errorf("the summary is %q", text)
			}
			failed := len(r.Failures) == 1 && r.Failures[0].Text == "expect no-loss"
			if failed != lossy || !lossy && len(r.Failures) > 0 || len(r.ViolatedProperties()) > 0 {
				t.Errorf("unmet expectations %v, violated properties %v", r.Failures, r.ViolatedProperties())
			}
		})
	}
}

// These scenarios violate properties too. The account must still name each record that a consumer does not get.
func TestAccountOfCollidingProducerIDs(t *testing.T) {
	for _, c := range []accountCase{
		{"taken for a duplicate", "false-duplicate", nil, []string{"never-stored on B: t-0 [0 1]"}},
		{"inside another producer's aborted transaction", "abort-spans-a-commit", nil, []string{"unavailable on A: t-0 [2]"}},
	} {
		if diff := cmp.Diff(c.want, reportedFates(c.run(t))); diff != "" {
			t.Errorf("%s: the JSON report differs (-want +got):\n%s", c.name, diff)
		}
	}
}

func (c *accountCase) run(t *testing.T) *diagnose.Diagnosis {
	t.Helper()
	text := strings.Replace(readFile(t, "testdata/account/"+c.file+".scn"), "live read-back", "expect no-loss\nlive read-back", 1)
	for pair := range slices.Chunk(c.replace, 2) {
		if !strings.Contains(text, pair[0]) {
			t.Fatalf("the scenario lacks %q", pair[0])
		}
		text = strings.Replace(text, pair[0], pair[1], 1)
	}
	return runText(t, text)
}

// reportedFates returns the fates in the JSON report of a run, in the form of accountCase.want.
func reportedFates(r *diagnose.Diagnosis) (fates []string) {
	offsets := map[string][]int64{}
	for _, x := range report.Records(r.Ledger) {
		if x.MissingFrom != "" {
			group := x.Category + " on " + x.MissingFrom + ": " + x.Partition
			offsets[group] = append(offsets[group], x.Offset)
		}
	}
	for group, list := range offsets {
		fates = append(fates, fmt.Sprint(group, " ", list))
	}
	slices.Sort(fates)
	return fates
}
