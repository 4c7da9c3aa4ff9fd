package suitetest_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// A deposed leader of the mirror has cut its log and asks again, without divergence; the leader has not asked yet. What
// the leader cuts then is discarded, and not taken for a copy that followed.
func TestDeposedMirrorProvesNothing(t *testing.T) {
	b := Mirrored()
	b.Elect(ClusterA, A0, event.CleanElection)
	newer(b)
	b.Prepare(ClusterA)
	b.Epoch[ClusterA]--
	b.Fetch(ClusterA, false)
	b.Epoch[ClusterA]++
	b.Fetch(ClusterA, true)
	b.Cut(ClusterA, 3, event.Diverged)
	b.Store(ClusterA, record.Mirroring)
	b.CatchUp(ClusterA)
	if r := Fold(b).LossReport(T0); len(r.Discarded) != 1 || len(r.Followed) > 0 {
		t.Errorf("%d discarded, %d followed, want 1 and 0", len(r.Discarded), len(r.Followed))
	}
}

// The old source has no leader: its last in-sync replica is fenced, does not know it, and aligns its log. It leads again
// later, and what it cut is in the report.
func TestFencedLeaderCuts(t *testing.T) {
	b := Mirrored()
	newer(b)
	b.Prepare(ClusterA)
	b.Leader[ClusterA] = id.None
	b.Epoch[ClusterA]++
	b.Register(ClusterA, event.NoLeader, id.SetOf(A0))
	b.Truncate(A0, 3, event.AlignedToLME)
	b.Elect(ClusterA, A0, event.CleanElection)
	if r := Fold(b).LossReport(T0); len(r.Discarded) != 1 {
		t.Errorf("%d discarded, want 1", len(r.Discarded))
	}
}
