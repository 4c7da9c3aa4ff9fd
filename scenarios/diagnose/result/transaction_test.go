package result_test

import (
	"fmt"
	"strings"
	"testing"

	"mirrorsim/cmd/dev/testenv"
	"mirrorsim/scenarios/diagnose/result"
)

func brokenTransactions(table *result.Table) string {
	var list []string
	for _, x := range table.Transactions {
		list = append(list, strings.TrimSpace(fmt.Sprintf("%v %v %s", x.Readable, x.Missing, x.RefusedOn)))
	}
	return strings.Join(list, "; ")
}

func TestATransactionThatIsReadableInPartIsNamed(t *testing.T) {
	r := passing(t, read(t, "applications/transaction-in-part.scn"))
	wantIn(t, r.Table(),
		"Readable in part on south: 1 transaction of task. A read_committed consumer gets 2 records of south/alerts-0 (offsets 2-3), "+
			"but not 3 records of north/totals-changelog-0 (offsets 5-7), missing from south.",
		`"readable":[{"cluster":"south","partition":"alerts-0","offsets":[2,3]}]`)
	if len(r.Warnings) > 0 {
		t.Errorf("warnings: %v", r.Warnings)
	}
}

func TestARefusedCommitIsNamedAndWithholdsTheAllClear(t *testing.T) {
	r := passing(t, read(t, "applications/commit-after-the-failover.scn")+"expect no-loss\n")
	wantIn(t, r.Table(),
		"Acknowledged, but their commit was refused on south: 9 records of north/rollups-0 (offsets 5-13)",
		`"refused_on":"south","error":"INVALID_PRODUCER_ID_MAPPING"`)
	if r.Table().Lossless() || len(r.Warnings) > 0 {
		t.Errorf("all-clear: %t, warnings: %v", r.Table().Lossless(), r.Warnings)
	}
}

func TestWhichTransactionsAFailoverBreaks(t *testing.T) {
	testenv.Long(t)
	const (
		inPart, refused = "transaction-in-part", "commit-after-the-failover"

		cut       = "fault cut north0>south\n"
		commit    = "commit task\nuntil leo south/alerts-0>=5\n"
		retry     = "commit aggregator on south\nexpect error last=INVALID_PRODUCER_ID_MAPPING\n"
		crash     = "fault crash north\n"
		stop      = "stop totals-changelog alerts in standby\n"
		half      = "[{south alerts-0 [2 3]}] [{south totals-changelog-0 [5 6 7]}]"
		nine      = "[] [{south rollups-0 [5 6 7 8 9 10 11 12 13]}] south"
		changelog = "produce task north/totals-changelog-0 3 key=11\n"
	)
	for _, c := range []struct {
		name, file string
		edits      []string
		want       string
		allClear   bool
	}{
		{"every marker is mirrored", inPart, []string{cut, "", crash, "wait 1s\n" + crash}, "", true},
		{"no marker is mirrored", inPart, []string{cut + commit, "wait 1s\nfault cut north>south\ncommit task\n",
			"expect no-loss north/alerts\n", ""}, "", false},
		{"it is aborted", inPart, []string{commit, "abort task\nwait 1s\n"}, "", true},
		{"one part is not mirrored at all", inPart, []string{"until same-log north/totals-changelog south/totals-changelog\n" + cut, "",
			changelog, cut + changelog}, half, false},
		{"the aborted part is compacted away", inPart, []string{"wait 10s",
			"produce task south/totals-changelog-0 1\ncommit task on south\nwait 2d"}, half, false},
		{"the readable part is deleted", inPart, []string{"wait 10s", "delete-records south/alerts-0 before=5"}, "", false},
		{"only one topic fails over", inPart, []string{crash, "", stop, "stop totals-changelog in standby\n",
			"until writable south/alerts\n", ""}, "[{north alerts-0 [2 3]}] [{south totals-changelog-0 [5 6 7]}]", false},
		{"the failover is a drill", inPart, []string{crash, "", "wait 10s",
			"fault heal north0>south\nstart totals-changelog alerts in standby\nwait 2m"}, "", true},
		{"the producer aborts on south", refused, []string{retry, "abort aggregator on south\n"}, "", true},
		{"the producer never returns", refused, []string{retry, ""}, "", true},
		{"the producer writes to south first", refused, []string{retry, "produce aggregator south/rollups-0 1\n" + retry}, nine, false},
		{"the records are not mirrored", refused, []string{
			"produce aggregator north/rollups-0 9\nuntil same-log north/rollups south/rollups\n",
			"wait 1s\nfault cut north>south\nproduce aggregator north/rollups-0 9\n"}, nine, false},
		{"retention has deleted them since", refused, []string{crash, "", "wait 10s", "wait 8d"}, nine, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := run(t, variant(t, c.file, c.edits...))
			if got := brokenTransactions(r.Table()); got != c.want || r.Table().Lossless() != c.allClear || len(r.Failures) > 0 {
				t.Errorf("got %q, want %q; all-clear: %t; failures: %v", got, c.want, r.Table().Lossless(), r.Failures)
			}
		})
	}
}
