package replication_test

import (
	"testing"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// committedByDeposedLeader elects b1 in place of b0, which does not hear of it. Both mirror offset 1, and b0 commits it. b0 then becomes a
// follower, and truncates its log to the given offset.
func committedByDeposedLeader(election event.ChangeCause, keep int64) *Builder {
	b := Booted()
	b.Plain(P1)
	b.Start(ClusterB, false, 0, event.AlignedToLME)
	b.CatchUp(ClusterB)
	deposedEpoch := b.Epoch[ClusterB]
	b.Leader[ClusterB], b.Epoch[ClusterB] = B1, deposedEpoch+1
	b.Register(ClusterB, election, id.SetOf(B1))
	b.On(B1, typed.BecameLeader{LeaderEpoch: b.Epoch[ClusterB], LogEnd: 1, HighWatermark: 1})
	b.MirrorOne()
	b.Append(B0, b.Logs[B1][1], event.FromMirror)
	b.On(B0, typed.HighWatermark{LeaderEpoch: deposedEpoch, HighWatermark: 2, LogEnd: 2})
	b.On(B0, typed.BecameFollower{LeaderEpoch: b.Epoch[ClusterB], Leader: B1})
	b.Truncate(B0, keep, event.Diverged)
	return b
}

func TestISRNeedsWhatItsOwnLeaderHasCommitted(t *testing.T) {
	for _, c := range []struct {
		name          string
		election      event.ChangeCause
		keep          int64 // the log end offset of b0 when it joins the ISR
		highWatermark int64 // of b1, after that
		want          property.Status
	}{
		{"only the deposed leader has committed the batch", event.UncleanElection, 1, 1, property.Holds},
		{"the new leader commits it too", event.UncleanElection, 1, 2, property.Violated},
		{"the follower also lacks an older batch", event.UncleanElection, 0, 1, property.Violated},
		{"the election was clean", event.CleanElection, 1, 1, property.Violated},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := committedByDeposedLeader(c.election, c.keep)
			b.Register(ClusterB, event.IsrChange, id.SetOf(B0, B1))
			b.HighWatermark(B1, c.highWatermark)
			if v := b.Verdict(t, TwoClusters, property.ElectableComplete); v.Status != c.want {
				t.Errorf("%v, want %v: %v", v.Status, c.want, v.Violations)
			}
		})
	}
}

// A clean election may lose the batch only until the cluster's own leader has committed it.
func TestLossOfWhatADeposedLeaderHasCommitted(t *testing.T) {
	for _, highWatermark := range []int64{1, 2} {
		b := committedByDeposedLeader(event.UncleanElection, 1)
		b.Register(ClusterB, event.IsrChange, id.SetOf(B0, B1))
		b.HighWatermark(B1, highWatermark)
		b.Elect(ClusterB, B0, event.CleanElection)
		want := highWatermark == 2
		if v := b.Verdict(t, TwoClusters, property.Durability); (v.Status == property.Violated) != want {
			t.Errorf("high watermark %d: durability is %v, want violated = %t: %v", highWatermark, v.Status, want, v.Violations)
		}
		history := &Fold(b).Seek(b.Events[len(b.Events)-1].Partition).In[ClusterB].History
		if damaged := history.Fault(0, committed.Any) != ""; damaged == want {
			t.Errorf("high watermark %d: damaged = %t", highWatermark, damaged)
		}
	}
}
