package checkers

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// A description counts for the admin's cluster, whatever its desired state is.
func TestDescribed(t *testing.T) {
	b := &builder{}
	answer := typed.MirrorDescribed{
		Mirror:   mirrorM,
		Desired:  record.WantStopped,
		State:    record.Failed,
		Reason:   record.SourceDeleted,
		Attempts: -1,
		Lag:      -4,
		LagKnown: true,
		Epoch:    3,
		Offset:   record.NoPosition,
	}
	b.on(bAdmin, answer)
	before := fold(b)
	other := before.Clone()
	answer.Mirror, answer.LagKnown = 2, false
	b.on(bAdmin, answer)
	answer.Mirror, answer.Attempts = mirrorM, 7
	b.on(bAdmin, answer)
	for i := range b.events[1:] {
		before.Fold(&b.events[1+i])
	}
	first := Description{
		Mirror:   mirrorM,
		Desired:  record.WantStopped,
		State:    record.Failed,
		Reason:   record.SourceDeleted,
		Attempts: -1,
		Lag:      -4,
		LagKnown: true,
		Epoch:    3,
		Offset:   record.NoPosition,
	}
	if got, ok := other.Described(clusterB, 0, t0); !ok || got != first {
		t.Errorf("the clone says %+v, %v", got, ok)
	}
	second, last := first, first
	second.Mirror, second.LagKnown = 2, false
	last.LagKnown, last.Attempts = false, 7
	for m, want := range map[id.Mirror]Description{0: last, mirrorM: last, 2: second} {
		got, ok := before.Described(clusterB, m, t0)
		if d := cmp.Diff(want, got); d != "" || !ok {
			t.Errorf("mirror %d: %v (-want +got)\n%s", m, ok, d)
		}
	}
	if got, ok := before.Described(clusterA, 0, t0); ok {
		t.Errorf("A was not asked, but says %+v", got)
	}
	if got, ok := before.Described(clusterB, 3, t0); ok {
		t.Errorf("mirror 3 was not asked for, but is %+v", got)
	}
}

func TestFailureOfTheStateStoredLast(t *testing.T) {
	b := &builder{}
	stored := typed.StateStored{Writer: b0, Mirror: mirrorM, State: record.Failed, Reason: record.SourceUnreachable, Attempts: 2}
	var got []any
	take := func(x typed.StateStored) {
		b.on(b0, x)
		r, n := fold(b).Failure(clusterB, t0)
		got = append(got, r, n)
	}
	take(stored)
	stored.Reason, stored.Attempts = record.SourceDeleted, record.NotRetryable
	take(stored)
	take(typed.StateStored{Writer: b0, Mirror: mirrorM, Before: record.Failed, State: record.Preparing})
	want := []any{record.SourceUnreachable, 2, record.SourceDeleted, -1, record.NoReason, 0}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("(-want +got)\n%s", d)
	}
	if r, n := fold(b).Failure(clusterA, t0); r != record.NoReason || n != 0 {
		t.Errorf("A says %v, %d", r, n)
	}
}
