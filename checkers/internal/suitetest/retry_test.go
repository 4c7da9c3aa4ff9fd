package suitetest_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/liveness"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// tried is B mirroring from A, and A started the other way and refused so often, with a last retry under way.
func tried(times int, why record.Reason) *Builder {
	b := Mirrored()
	b.Intent(ClusterA, record.WantMirroring)
	b.Store(ClusterA, record.Preparing)
	for range times {
		b.Fail(ClusterA, why)
		b.Store(ClusterA, record.Preparing)
		b.Run[ClusterA]-- // it is the same run
	}
	return b
}

// waiting is what is pending of A/t-0 in a PREPARING that is to go on.
var waiting = []string{"reaches-desired: A/t-0 is PREPARING instead of MIRRORING",
	"lag-drains: A/t-0 has had no fetch response from its source in leader epoch 0"}

// retries are histories with a retry of A/t-0, and what is pending of it.
var retries = []struct {
	name string
	make func() *Builder
	want []string
}{
	{"again and again, and the reverse mirror is active", func() *Builder { return tried(2, record.ReverseActive) }, nil},
	{"FAILED is stored and not committed", func() *Builder {
		b := tried(2, record.ReverseActive)
		b.On(A1, typed.StateStored{
			Mirror:     MirrorM,
			Writer:     A0,
			Before:     record.Preparing,
			State:      record.Failed,
			Run:        1,
			Reason:     record.ReverseActive,
			StateEpoch: 9,
		})
		return b
	}, nil},
	{"the retry is stored and not committed", func() *Builder {
		b := tried(2, record.ReverseActive)
		b.Fail(ClusterA, record.ReverseActive)
		b.On(A1, typed.StateStored{
			Mirror:     MirrorM,
			Writer:     A0,
			Before:     record.Failed,
			State:      record.Preparing,
			Run:        1,
			StateEpoch: 9,
		})
		return b
	}, nil},
	{"a new leader goes on with the retry", func() *Builder {
		b := tried(2, record.ReverseActive)
		b.Store(ClusterA, record.Preparing)
		return b
	}, nil},
	{"the first retry", func() *Builder { return tried(1, record.ReverseActive) }, waiting},
	{"a retry that hangs", func() *Builder {
		b := tried(2, record.ReverseActive)
		b.Emit(A0, typed.PointReached{}).At += id.Second
		return b
	}, waiting},
	{"the reverse mirror is stopped", func() *Builder {
		b := tried(2, record.ReverseActive)
		n := len(b.Events)
		b.StopMirror(ClusterB)
		for i := n; i < len(b.Events); i++ {
			b.Events[i].At = b.Events[n].At // in no time
		}
		return b
	}, waiting},
	{"it is to be stopped", func() *Builder {
		b := tried(2, record.ReverseActive)
		b.Want(ClusterA, record.WantStopped)
		return b
	}, []string{"reaches-desired: A/t-0 is PREPARING instead of STOPPED",
		"becomes-writable: A/t-0 should be stopped but is not writable: a0 is the leader in epoch 0 and rejects writes"}},
	{"another reason in between", func() *Builder {
		b := tried(1, record.SourceUnreachable)
		b.Fail(ClusterA, record.ReverseActive)
		b.Store(ClusterA, record.Preparing)
		return b
	}, waiting},
	{"a source that can be reached", func() *Builder { return tried(2, record.SourceUnreachable) }, waiting},
	{"a partition that the source has", func() *Builder { return tried(2, record.PartitionMissing) }, waiting},
	{"a partition that the source lacks", func() *Builder {
		b := tried(2, record.PartitionMissing)
		b.On(BLog, typed.TopicRemoved{Topic: TopicT})
		return b
	}, nil},
	{"a batch that is corrupt", func() *Builder {
		b := tried(2, record.CorruptBatch)
		b.Emit(B0, typed.Corrupted{Partition: T0, Corrupt: true})
		return b
	}, nil},
	{"a batch that is whole again", func() *Builder { return tried(2, record.CorruptBatch) }, waiting},
}

// Where a FAILED partition is tried again and again the run may end in a retry. That is an end as FAILED is, where the history shows
// that the retry cannot succeed, and none where it can, or hangs.
func TestRetryOfWhatIsRefused(t *testing.T) {
	for _, c := range retries {
		t.Run(c.name, func(t *testing.T) {
			l := Judge(t, c.make().Events).Ledger()
			var got []string
			for _, p := range liveness.NewJudge(l, wholeCore).Pending() {
				if p.Cluster == ClusterA {
					got = append(got, fmt.Sprintf("%v: A/t-0 %s", p.Property, p.Why))
				}
			}
			if d := cmp.Diff(c.want, got); d != "" {
				t.Errorf("(-want +got)\n%s", d)
			}
		})
	}
}
