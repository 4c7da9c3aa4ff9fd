package plog_test

import (
	"math"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

func (f *fixture) all() []*record.Batch { return f.Read(f.Start(), f.End(), math.MaxInt32) }

// copyOf returns a log that has fetched f, with its gaps.
func copyOf(f *fixture) *fixture {
	c := newFixture(f.rules)
	epochs := f.GapEpochs(0, f.all())
	for _, b := range f.all() {
		c.NoteCopiedGap(b, f.CleanedEnd())
		c.CopyGapEpochs(b, epochs, c.out)
		c.AppendAsIs(b, 9, event.FromLeader, c.out)
	}
	c.commit(f.HighWatermark())
	return c
}

// A log that is refilled from an uncompacted one answers consumers as that one does, whether it made its gaps or copied them, and also
// after a power loss.
func TestRefillUndoesCompaction(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		whole := toCompact()
		compacted := whole.clone()
		compacted.Compact(rapid.SliceOfN(rapid.Int64Range(0, 10), 1, 5).Draw(t, "keep"), compacted.out)
		if rapid.Bool().Draw(t, "copied") {
			compacted = copyOf(compacted)
		}
		compacted.Refill(whole.all(), compacted.out)
		if rapid.Bool().Draw(t, "power loss") {
			compacted.losePower(0, 0)
			compacted.commit(whole.HighWatermark())
		}
		view := func(f *fixture) []any {
			return []any{f.left(), f.offsets(), f.Aborted(0, f.End()), f.OpenTransactions()}
		}
		if d := cmp.Diff(view(whole), view(compacted)); d != "" {
			t.Fatalf("(-uncompacted +refilled):\n%s", d)
		}
	})
}

func TestRefillMergesWhatTwoCleanersLeft(t *testing.T) {
	whole := newFixture(scope(false))
	whole.lead(0, plain(4), plain(1))
	whole.commit(5)
	own, source := whole.clone(), whole.clone()
	own.Compact([]int64{0, 3}, own.out)
	source.Compact([]int64{1, 3}, source.out)
	if !own.Refill(source.all(), own.out) || own.left() != "0-3@0[0 1 3] 4@0" || !own.all()[0].Intact() {
		t.Errorf("got %s", own.left())
	}
	if own.Refill(source.all(), own.out) {
		t.Error("a second refill from the same log reports a change")
	}
}

func TestRefillSkipsAnotherHistory(t *testing.T) {
	own := newFixture(scope(false))
	own.lead(0, plain(1))
	source := own.clone()
	own.lead(1, plain(1), plain(1))
	source.lead(2, plain(1), plain(1), plain(1))
	own.commit(3)
	own.Compact([]int64{2}, own.out)
	if own.Refill(source.all(), own.out); own.left() != "0@0 2@1" {
		t.Errorf("got %s, want offset 1 to stay a gap", own.left())
	}
}

// keepsFailoverValues is failover-compaction=between.
type keepsFailoverValues struct{ scope }

func (keepsFailoverValues) KeepsFailoverValues() bool { return true }

func TestCompactionBetweenResets(t *testing.T) {
	f := newFixture(keepsFailoverValues{})
	write := func() *record.Batch {
		b := *plain(1)
		b.Records = []record.Record{{Key: 1, Value: b.Records[0].Value}}
		return b.Sealed()
	}
	f.lead(0, write(), write())
	f.lead(1, record.NewReset(), write(), write(), write())
	f.commit(6)
	f.Compact(nil, f.out)
	if got, want := f.left(), "1@0 2@1:"+record.MirrorPidReset.String()+" 4@1 5@1"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
