package checkers

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// tried is B mirroring from A, and A started the other way and refused so often, with a last retry under way.
func tried(times int, why record.Reason) *builder {
	b := mirrored()
	b.intent(clusterA, record.WantMirroring)
	b.store(clusterA, record.Preparing)
	for range times {
		b.fail(clusterA, why)
		b.store(clusterA, record.Preparing)
		b.run[clusterA]-- // it is the same run
	}
	return b
}

// waiting is what is pending of A/t-0 in a PREPARING that is to go on.
var waiting = []string{"reaches-desired: A/t-0 is PREPARING instead of MIRRORING",
	"lag-drains: A/t-0 has had no fetch response from its source in leader epoch 0"}

// retries are histories with a retry of A/t-0, and what is pending of it.
var retries = []struct {
	name string
	make func() *builder
	want []string
}{
	{"again and again, and the reverse mirror is active", func() *builder { return tried(2, record.ReverseActive) }, nil},
	{"FAILED is stored and not committed", func() *builder {
		b := tried(2, record.ReverseActive)
		b.on(a1, typed.StateStored{
			Mirror:     mirrorM,
			Writer:     a0,
			Before:     record.Preparing,
			State:      record.Failed,
			Run:        1,
			Reason:     record.ReverseActive,
			StateEpoch: 9,
		})
		return b
	}, nil},
	{"the retry is stored and not committed", func() *builder {
		b := tried(2, record.ReverseActive)
		b.fail(clusterA, record.ReverseActive)
		b.on(a1, typed.StateStored{
			Mirror:     mirrorM,
			Writer:     a0,
			Before:     record.Failed,
			State:      record.Preparing,
			Run:        1,
			StateEpoch: 9,
		})
		return b
	}, nil},
	{"a new leader goes on with the retry", func() *builder {
		b := tried(2, record.ReverseActive)
		b.store(clusterA, record.Preparing)
		return b
	}, nil},
	{"the first retry", func() *builder { return tried(1, record.ReverseActive) }, waiting},
	{"a retry that hangs", func() *builder {
		b := tried(2, record.ReverseActive)
		b.emit(a0, typed.PointReached{}).At += id.Second
		return b
	}, waiting},
	{"the reverse mirror is stopped", func() *builder {
		b := tried(2, record.ReverseActive)
		n := len(b.events)
		b.stopMirror(clusterB)
		for i := n; i < len(b.events); i++ {
			b.events[i].At = b.events[n].At // in no time
		}
		return b
	}, waiting},
	{"it is to be stopped", func() *builder {
		b := tried(2, record.ReverseActive)
		b.want(clusterA, record.WantStopped)
		return b
	}, []string{"reaches-desired: A/t-0 is PREPARING instead of STOPPED",
		"becomes-writable: A/t-0 should be stopped but is not writable: a0 is the leader in epoch 0 and rejects writes"}},
	{"another reason in between", func() *builder {
		b := tried(1, record.SourceUnreachable)
		b.fail(clusterA, record.ReverseActive)
		b.store(clusterA, record.Preparing)
		return b
	}, waiting},
	{"a source that can be reached", func() *builder { return tried(2, record.SourceUnreachable) }, waiting},
	{"a partition that the source has", func() *builder { return tried(2, record.PartitionMissing) }, waiting},
	{"a partition that the source lacks", func() *builder {
		b := tried(2, record.PartitionMissing)
		b.on(bLog, typed.TopicRemoved{Topic: topicT})
		return b
	}, nil},
	{"a batch that is corrupt", func() *builder {
		b := tried(2, record.CorruptBatch)
		b.emit(b0, typed.Corrupted{Partition: t0, Corrupt: true})
		return b
	}, nil},
	{"a batch that is whole again", func() *builder { return tried(2, record.CorruptBatch) }, waiting},
}

// Where a FAILED partition is tried again and again the run may end in a retry. That is an end as FAILED is, where the history shows
// that the retry cannot succeed, and none where it can, or hangs.
func TestRetryOfWhatIsRefused(t *testing.T) {
	for _, c := range retries {
		t.Run(c.name, func(t *testing.T) {
			l := judge(t, c.make().events).Ledger()
			var got []string
			for _, p := range l.Pending(wholeCore) {
				if p.Cluster == clusterA {
					got = append(got, fmt.Sprintf("%v: A/t-0 %s", p.Property, p.Why))
				}
			}
			if d := cmp.Diff(c.want, got); d != "" {
				t.Errorf("(-want +got)\n%s", d)
			}
		})
	}
}

// What is refused in a retry cannot go on beside others either, and a transaction that is open there is ended by a stop only.
func TestRefusedInARetryIsAsFailed(t *testing.T) {
	l := judge(t, tried(2, record.ReverseActive).events).Ledger()
	pt := l.Seek(t0)
	if got := l.Afflicted(pt, clusterA, wholeCore); got != "is FAILED: the reverse mirror is active" {
		t.Errorf("afflicted: %q", got)
	}
	if !l.Endless(ledger.Task{Pt: pt, Cp: pt.In[clusterA], Cluster: clusterA}, wholeCore) {
		t.Error("an open transaction there is said to end")
	}
	l = judge(t, tried(1, record.ReverseActive).events).Ledger()
	if got := l.Afflicted(l.Seek(t0), clusterA, wholeCore); got != "" {
		t.Errorf("the first retry is afflicted: %q", got)
	}
}
