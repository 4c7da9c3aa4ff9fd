package suitetest_test

import (
	"slices"
	"strings"
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

// passedBy is a failback to A, whose log holds nothing below the log start and begins there: A had 0-2 in common with B, whose
// reset is at 3, and B has taken 4-6. A has taken 3-5 meanwhile, and deletes what is below start.
func passedBy(start int64) *Builder {
	b := Stopped()
	for i := range 3 {
		b.Produce(P2, ClusterB, b.Data(P2, 1, 8, int32(i)))
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, int32(3+i)))
	}
	b.Trim(ClusterA, start)
	b.Start(ClusterA, true, max(start, 3), event.AlignedToLME)
	b.CatchUp(ClusterA)
	return b
}

// A log that begins above what its source has is told by what never stood there; what its own retention took is lost, and explained.
func TestLogStartAboveTheCommonPrefix(t *testing.T) {
	for _, start := range []int64{1, 3, 4} { // the reset is at 3
		b := passedBy(start)
		b.StopMirror(ClusterA)
		s := Judge(t, b.Events)
		WantClean(t, s)
		if r := s.Ledger().LossReport(T0); len(r.Unexplained) != 0 {
			t.Errorf("log start %d: unexplained are %v", start, r.Unexplained)
		}
	}
	b := passedBy(5)
	s := Judge(t, b.Events)
	WantViolated(t, s, property.ExactCut.String(),
		"the log start offset is too high after alignment: A/t-0 on a0 starts at offset 5 and never copied offset 4 (leader "+
			"epoch 1, key=8 value=4)",
		"B/t-0 on b0 has that batch")
	if v := VerdictOf(t, s, property.LossAccounted.String()); v.Status == property.Violated {
		t.Errorf("B is in charge and has all, but %v", v.Violations)
	}
	b.StopMirror(ClusterA)
	s = Judge(t, b.Events)
	WantViolated(t, s, property.CleanSwitch.String(), "the failover to A/t-0 began with no lag at offset 7 and B/t-0 on b0 has offset 4",
		"A/t-0 on a0 starts at offset 5 and never copied that batch")
	WantViolated(t, s, property.LossAccounted.String(), "B/t-0 acknowledged offset 4 (leader epoch 1,",
		"is missing from the final log of A/t-0 on a0: no failover or retention explains",
		"that log starts at offset 5")
	r := s.Ledger().LossReport(T0)
	if len(r.Unexplained) != 1 || r.Unexplained[0].Offset != 4 || r.Unexplained[0].Cluster != ClusterB || len(r.Lost) != 3 {
		t.Errorf("unexplained are %v and lost %v, want B's record at 4 and the three that the old source deleted", r.Unexplained, r.Lost)
	}
	if v := VerdictOf(t, s, property.LossAccounted.String()); v.Count != 1 {
		t.Errorf("%d violations, want one: %v", v.Count, v.Violations)
	}
}

// Before the logs are aligned nothing is in common from there on, and what was not mirrored at the failover is lost.
func TestStoppedUnalignedAboveWhatTheSourceHas(t *testing.T) {
	b := Stopped()
	b.Produce(P2, ClusterB, b.Data(P2, 1, 8, 0))
	for i := range 3 {
		b.Produce(P1, ClusterA, b.Data(P1, 1, 7, int32(3+i)))
	}
	b.Trim(ClusterA, 6)
	b.Prepare(ClusterA)
	b.StopMirror(ClusterA)
	s := Judge(t, b.Events)
	WantClean(t, s)
	r := s.Ledger().LossReport(T0)
	if len(r.Lost) != 4 || r.Lost[3].Offset != 4 || r.Lost[3].Cluster != ClusterB || len(r.Unexplained) != 0 {
		t.Errorf("lost are %v and unexplained %v, want all four records of B lost", r.Lost, r.Unexplained)
	}
	if f := r.Failovers[1]; f.Common != 3 || f.Boundary != 6 {
		t.Errorf("in common up to %d, destination log end %d, want 3 and 6", f.Common, f.Boundary)
	}
}

// What an old source took after its failover is told also where the log in charge begins above it.
func TestAfterBelowTheLogStart(t *testing.T) {
	b := Stopped()
	for i := range 2 {
		b.Produce(P2, ClusterB, b.Data(P2, 1, 8, int32(i)))
	}
	b.Produce(P1, ClusterA, b.Data(P1, 1, 7, 3))
	b.Trim(ClusterB, 5)
	s := Judge(t, b.Events)
	WantClean(t, s)
	if r := s.Ledger().LossReport(T0); len(r.After) != 1 || r.After[0].Offset != 3 || r.After[0].Cluster != ClusterA {
		t.Errorf("after are %v, want A's record at 3", r.After)
	}
}

// What the cluster in charge deletes is deleted for good, by whomever it was acknowledged; what a mirror alone has lost to its log start
// is not (the case deleted-in-the-middle-of-a-chain tells what becomes of it).
func TestDeletedByTheClusterInCharge(t *testing.T) {
	for _, c := range []struct {
		name    string
		history func() *Builder
		want    bool
	}{
		{"by the one in charge", Stopped, true},
		{"by a mirror", Mirrored, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := c.history()
			b.Trim(ClusterB, 2)
			for i, a := range Fold(b).Seek(T0).In[ClusterA].Acked {
				if want := i < 2; a.Trimmed != want || a.Deleted != (want && c.want) {
					t.Errorf("record %d: trimmed %v, deleted %v", i, a.Trimmed, a.Deleted)
				}
			}
		})
	}
}

// What a cluster has lost beyond the budget, and hides by its log start, the next clean switch has not lost. That damage does not
// excuse the loss of another record, which the cluster never had.
func TestCleanSwitchOverAHiddenLoss(t *testing.T) {
	v := VerdictOf(t, Judge(t, UncleanlyLost(func(*Builder) {}).Events), property.CleanSwitch.String())
	if v.Status != property.NotPromised || !strings.Contains(v.Why, "unclean election of a1 removed offset 3") {
		t.Errorf("%v because %q: %v", v.Status, v.Why, v.Violations)
	}
	own := UncleanlyLost(func(b *Builder) {
		b.Produce(P2, ClusterB, b.Data(P2, 1, 8, 0))
		b.Produce(P1, ClusterA, b.Data(P1, 1, 9, 2))
	})
	if v := VerdictOf(t, Judge(t, own.Events), property.CleanSwitch.String()); v.Status != property.Violated ||
		!slices.ContainsFunc(v.Violations, func(x property.Violation) bool { return strings.Contains(x.Sentence, "B/t-0 on b0 has offset 5") }) {
		t.Errorf("%v: %v", v.Status, v.Violations)
	}
}

// What a log start has passed is deleted, be it that it comes back in another leader epoch, with the same records at the same
// offsets.
func TestWasTrimmedInAnotherEpoch(t *testing.T) {
	b := Mirrored()
	first := b.Logs[A0][0]
	b.Trim(ClusterA, 2)
	l := Fold(b)
	for _, c := range []struct {
		name string
		b    *record.Batch
		want bool
	}{
		{"as it was", first, true},
		{"in another epoch", first.At(0, 5), true},
		{"elsewhere", first.At(1, 5), false},
		{"another record", b.Data(P1, 1, 7, 0).At(0, 5), false},
		{"a control batch in another epoch", record.NewReset().At(0, 5), false},
	} {
		if got := l.Histories.WasBelowLogStart(l.Seek(T0), c.b); got != c.want {
			t.Errorf("%s: %v", c.name, got)
		}
	}
}
