package plog_test

import (
	"testing"

	"mirrorsim/model/event"
)

// refillsGaps is divergence=refill-first.
type refillsGaps struct{ scope }

func (refillsGaps) RefillsGaps() bool { return true }

// truncatedBelowItsCleaner returns a log that ends at offset 2, and whose gap at offset 0 relies on records below offset 4.
func truncatedBelowItsCleaner() *fixture {
	f := newFixture(refillsGaps{})
	f.lead(0, plain(1), plain(1), plain(1), plain(1))
	f.commit(4)
	f.Compact([]int64{1, 2, 3}, f.out)
	f.TruncateTo(2, 0, event.Diverged, f.out)
	return f
}

func TestAGapIsSuspectOnceItsCauseCannotCome(t *testing.T) {
	for name, c := range map[string]struct {
		act  func(f *fixture)
		want int64
	}{
		"the source shares the gap":         {func(f *fixture) { f.ShareGaps(0, 9, 0) }, 0},
		"the source has deleted the gap":    {func(f *fixture) { f.ShareGaps(1, 0, 0) }, 1},
		"the source's gaps are suspect":     {func(f *fixture) { f.ShareGaps(0, 0, 2) }, 2},
		"the log takes writes":              {func(f *fixture) { f.lead(1, plain(1), plain(1), plain(1)) }, 2},
		"it takes writes after a restart":   {func(f *fixture) { f.losePower(0, 0); f.lead(1, plain(1)) }, 2},
		"the log start has passed the gaps": {func(f *fixture) { f.lead(1, plain(1)); f.MoveStart(2, f.out) }, 0},
	} {
		f := truncatedBelowItsCleaner()
		if c.act(f); f.SuspectEnd() != c.want {
			t.Errorf("%s: gaps are suspect below %d, want %d", name, f.SuspectEnd(), c.want)
		}
	}
}
