package suitetest_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	. "mirrorsim/checkers/internal/checks/checktest"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// A description counts for the admin's cluster, whatever its desired state is.
func TestDescribed(t *testing.T) {
	b := &Builder{}
	answer := typed.MirrorDescribed{
		Mirror:   MirrorM,
		Desired:  record.WantStopped,
		State:    record.Failed,
		Reason:   record.SourceDeleted,
		Attempts: -1,
		Lag:      -4,
		LagKnown: true,
		Epoch:    3,
		Offset:   record.NoPosition,
	}
	b.On(BAdmin, answer)
	before := Fold(b)
	other := before.Clone()
	answer.Mirror, answer.LagKnown = 2, false
	b.On(BAdmin, answer)
	answer.Mirror, answer.Attempts = MirrorM, 7
	b.On(BAdmin, answer)
	for i := range b.Events[1:] {
		before.Fold(&b.Events[1+i])
	}
	first := ledger.Description{
		Mirror:   MirrorM,
		Desired:  record.WantStopped,
		State:    record.Failed,
		Reason:   record.SourceDeleted,
		Attempts: -1,
		Lag:      -4,
		LagKnown: true,
		Epoch:    3,
		Offset:   record.NoPosition,
	}
	if got, ok := other.Mirrors.Described(ClusterB, 0, T0); !ok || got != first {
		t.Errorf("the clone says %+v, %v", got, ok)
	}
	second, last := first, first
	second.Mirror, second.LagKnown = 2, false
	last.LagKnown, last.Attempts = false, 7
	for m, want := range map[id.Mirror]ledger.Description{0: last, MirrorM: last, 2: second} {
		got, ok := before.Mirrors.Described(ClusterB, m, T0)
		if d := cmp.Diff(want, got); d != "" || !ok {
			t.Errorf("mirror %d: %v (-want +got)\n%s", m, ok, d)
		}
	}
	if got, ok := before.Mirrors.Described(ClusterA, 0, T0); ok {
		t.Errorf("A was not asked, but says %+v", got)
	}
	if got, ok := before.Mirrors.Described(ClusterB, 3, T0); ok {
		t.Errorf("mirror 3 was not asked for, but is %+v", got)
	}
}

func TestFailureOfTheStateStoredLast(t *testing.T) {
	b := &Builder{}
	stored := typed.StateStored{Writer: B0, Mirror: MirrorM, State: record.Failed, Reason: record.SourceUnreachable, Attempts: 2}
	var got []any
	take := func(x typed.StateStored) {
		b.On(B0, x)
		r, n := Fold(b).Mirrors.Failure(ClusterB, T0)
		got = append(got, r, n)
	}
	take(stored)
	stored.Reason, stored.Attempts = record.SourceDeleted, record.NotRetryable
	take(stored)
	take(typed.StateStored{Writer: B0, Mirror: MirrorM, Before: record.Failed, State: record.Preparing})
	want := []any{record.SourceUnreachable, 2, record.SourceDeleted, -1, record.NoReason, 0}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("(-want +got)\n%s", d)
	}
	if r, n := Fold(b).Mirrors.Failure(ClusterA, T0); r != record.NoReason || n != 0 {
		t.Errorf("A says %v, %d", r, n)
	}
}
