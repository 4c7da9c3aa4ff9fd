package kip1279

import (
	"testing"

	"pgregory.net/rapid"
)

func TestTruncationKeepsExactlyTheRecordsThatTheLMECovers(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := drawRecords(t, "records", 0, 1, 3, 4)
		lme := LME{rapid.Int32Range(0, 5).Draw(t, "epoch"), rapid.Int64Range(0, 10).Draw(t, "offset")}
		byEpoch, byBoth := TruncateAfterEpoch(r.log(), lme), TruncateToEpochAndOffset(r.log(), lme)
		if min(byEpoch, byBoth) < 0 || max(byEpoch, byBoth) > int64(len(r)) {
			t.Fatalf("offsets %d and %d are not both within the log", byEpoch, byBoth)
		}
		for i, epoch := range r {
			offset := int64(i)
			if kept := offset < byEpoch; kept != (epoch <= lme.Epoch) {
				t.Fatalf("TruncateAfterEpoch(%v): %d@%d kept = %t", lme, offset, epoch, kept)
			}
			if kept := offset < byBoth; kept != (epoch <= lme.Epoch && offset < lme.Offset) {
				t.Fatalf("TruncateToEpochAndOffset(%v): %d@%d kept = %t", lme, offset, epoch, kept)
			}
		}
	})
}

// The three rules differ where the LME is incomplete, or the epoch cache cannot place it.
func TestTruncationRulesCompared(t *testing.T) {
	log := records{0, 0, 2, 2, 4, 4}.logFrom(1)
	for _, c := range []struct {
		name                                     string
		log                                      Log
		lme                                      LME
		afterEpoch, epochAndOffset, offsetOrWipe int64
	}{
		{"an offset inside the LME's epoch", log, LME{2, 3}, 4, 3, 3},
		{"no LME wipes the log, wherever it starts", log, NoLME(), 0, 0, 0},
		{"no offset", log, LME{2, None}, 4, 0, 0},
		{"no epoch", log, LME{None, 3}, 0, 3, 0},
		{"an LME above every local epoch", log, LME{5, 5}, 6, 5, 0},
		{"an empty cache", emptyLogAt(6), LME{5, 5}, 6, 5, 5},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := [...]int64{TruncateAfterEpoch(c.log, c.lme), TruncateToEpochAndOffset(c.log, c.lme), TruncateToOffsetOrWipe(c.log, c.lme)}
			if want := [...]int64{c.afterEpoch, c.epochAndOffset, c.offsetOrWipe}; got != want {
				t.Errorf("got %v, want %v", got, want)
			}
		})
	}
}
