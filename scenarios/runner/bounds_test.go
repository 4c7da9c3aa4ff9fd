package runner_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mirrorsim/scenarios/diagnose/warnings"
)

// twoLost leaves 2 of the 4 records of t-0 behind at a failover.
const twoLost = twoTopics + "pause t in m\nuntil state B/t=PAUSED\nproduce p A/t-0 2\nstop t u in m\nuntil writable B/t\n"

func TestBoundOnLostRecords(t *testing.T) {
	met(t, twoLost+"expect lost A/t<=2\nexpect lost A/t-0<=3\nexpect lost A/u<=0\n")
	wantUnmet(t, twoLost+"expect lost A/t<=1\nwait 1s\n", "expect lost A/t-*<=1", "2 records of A/t-* as lost, above the bound of 1")
}

func TestBoundIsCheckedAgainAtTheEnd(t *testing.T) {
	early := func(line string) string { return strings.Replace(twoLost, "pause", line+"\npause", 1) }
	met(t, early("expect lost A/t=0"))
	wantUnmet(t, early("expect lost A/t<=1"), "expect lost", "above the bound of 1")
}

func TestBoundCountsOtherCategories(t *testing.T) {
	const straggler = twoLost + "produce p A/t-1 3\n"
	wantUnmet(t, straggler+"expect lost A/t<=4\n", "expect lost", "5 records are lost in all categories, above the bound of 4")
	wantUnmet(t, straggler+"expect lost B/t<=4\n", "expect lost", "3 records of A/t-1 (offsets 0-2) written to the old source")
	wantUnmet(t, straggler+"expect after A/t=3\nexpect lost A/t<=2\n", "expect lost", "above the bound of 2")
	met(t, straggler+"expect lost A/t<=5\n")
	met(t, straggler+"expect lost A/t-0<=2\nexpect duplicates B/t<=0\n")
	met(t, straggler+"expect lost A/t<=2\nexpect after A/t<=3\n")
	// The failback discards the records that the failover lost. They count once.
	met(t, twoLost+"start t in back\nuntil same-log A/t B/t\nexpect discarded A/t=2\nexpect lost A/t<=2\n")
}

func TestBoundOfZeroFailsEveryLoss(t *testing.T) {
	files, err := filepath.Glob("testdata/noloss/*.scn")
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	for _, file := range files {
		lossy, _, loss := twins(t, file)
		if loss == "" {
			continue
		}
		bound := "expect lost A/t<=0"
		if strings.Contains(loss, "skipped by group") {
			bound = "expect passed-over g B/t<=0"
		}
		t.Run(filepath.Base(file), func(t *testing.T) {
			wantUnmet(t, strings.Replace(lossy, "expect no-loss\n", bound+"\n", 1), "expect", "above the bound of 0")
		})
	}
}

func TestBoundOnRecordsReadAgain(t *testing.T) {
	const reread = twoTopics + "consume g A/t-0\nuntil read g=2\nstop t in m\nuntil writable B/t\n"
	const consume = "consume g B/t-0\nuntil read g=4\n"
	met(t, reread+"expect read-again g B/t<=2\n"+consume)
	wantUnmet(t, reread+"expect read-again g B/t<=1\n"+consume, "expect read-again", "2 records of B/t-* again, above the bound of 1")
}

func TestBoundsThatCannotFailWarn(t *testing.T) {
	const stopped = "stop t u in m\nuntil writable B/t\n"
	for steps, warns := range map[string]bool{
		"expect lost A/t<=1\n" + stopped:                   false,
		stopped + "expect lost A/t<=2\n":                   true,
		stopped + "expect lost A/t-1<=0\n":                 true,
		"expect duplicates B/t<=1\n" + stopped:             false,
		stopped + "expect duplicates A/t<=1\n":             true,
		"expect hanging A/t<=1\n":                          true,
		"expect read-again g A/t<=1\nconsume g A/t-0\n":    false,
		"consume g A/t-0\nexpect passed-over g B/t-0<=1\n": true,
	} {
		r := play(t, twoTopics+steps)
		if got := slices.ContainsFunc(r.Warnings, func(w warnings.Warning) bool {
			return w.Kind == warnings.CannotFail
		}); got != warns || r.Violated() {
			t.Errorf("%q: warnings %v, %s", steps, r.Warnings, r.Summary())
		}
	}
}
