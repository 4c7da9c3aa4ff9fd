package kip1279

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func TestOrderOfTheStopSteps(t *testing.T) {
	constraints := []struct {
		first, then Step
		why         string
	}{
		{RemoveFetchers, RecordLME, "the LME would miss later batches"},
		{RemoveFetchers, BumpEpoch, "a later batch could have a higher epoch"},
		{TruncateToLSO, RecordLME, "the LME would cover truncated batches"},
		{RecordLME, AbortTransactions, "the LME would cover a marker"},
		{RecordLME, ResetProducers, "the LME would cover a marker"},
		{BumpEpoch, AbortTransactions, "a marker would be in a mirrored epoch"},
		{BumpEpoch, ResetProducers, "a marker would be in a mirrored epoch"},
		{AbortTransactions, ResetProducers, "an ABORT marker would recreate a producer entry"},
		{TruncateToLSO, ResetProducers, "the reset marker would be truncated"},
	}
	for name, revision := range revisions {
		steps := revision.Stop.Steps[:]
		for _, step := range []Step{RemoveFetchers, RecordLME, BumpEpoch, ResetProducers} {
			if !slices.Contains(steps, step) {
				t.Errorf("%s has no step %s", name, step)
			}
		}
		if slices.Contains(steps, TruncateToLSO) == slices.Contains(steps, AbortTransactions) {
			t.Errorf("%s must end open transactions in exactly one way: %v", name, steps)
		}
		for _, c := range constraints {
			if then := slices.Index(steps, c.then); then >= 0 && slices.Index(steps, c.first) > then {
				t.Errorf("%s runs %s before %s, so %s", name, c.then, c.first, c.why)
			}
		}
	}
}

// After a failover both clusters may write, and in the same epoch. The LME and the first fetch together must still leave the old
// source with exactly the records that were mirrored.
func TestFailbackKeepsExactlyTheMirroredRecords(t *testing.T) {
	for name, revision := range revisions {
		t.Run(name, func(t *testing.T) {
			rapid.Check(t, func(t *rapid.T) {
				old := slices.Concat(records{0}, drawRecords(t, "old source", 0, 1, 2, 3))
				mirrored := rapid.IntRange(1, len(old)).Draw(t, "mirrored")
				stop := old[:mirrored].stop(rapid.Int32Range(0, 3).Draw(t, "leader epoch of the destination"))
				lme, _ := revision.Stop.LME(stop)
				epoch, _ := revision.Stop.Bump(stop)
				promoted := slices.Concat(old[:mirrored], records{epoch}, drawRecords(t, "local records", epoch, epoch+1))

				if !revision.OnlyAtDivergence {
					old = old[:revision.Truncate(old.log(), lme)]
				}
				if got := fetchUntilAppend(t, revision.Fetch, promoted.log(), old); len(got) != mirrored {
					t.Fatalf("the old source keeps %v, of which %d were mirrored; the promoted log is %v", got, mirrored, promoted)
				}
			})
		})
	}
}
