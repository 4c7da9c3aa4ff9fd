package kip1279

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

func TestEndOffsetForSeparatesTheEpochFromLaterOnes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := append(drawRecords(t, "records", 0, 1, 3, 4), 6)
		epoch := rapid.Int32Range(0, 6).Draw(t, "epoch")
		found, ok := r.log().EndOffsetFor(epoch)
		if !ok {
			t.Fatalf("no result for epoch %d, which is not above the log's", epoch)
		}
		for offset, e := range r {
			if (int64(offset) < found.End) != (e <= epoch) {
				t.Fatalf("epoch %d ends at %d, but offset %d is in epoch %d", epoch, found.End, offset, e)
			}
		}
		if below := r[:found.End]; len(below) > 0 && found.Epoch != slices.Max(below) {
			t.Fatalf("found epoch %d, want the largest of %v", found.Epoch, below)
		}
	})
}

func TestEndOffsetForAtTheEdgesOfTheCache(t *testing.T) {
	log := records{0, 0, 2, 2, 4}.logFrom(3)
	undefined := EpochEnd{None, None}
	for _, c := range []struct {
		name  string
		log   Log
		epoch int32
		want  EpochEnd
	}{
		{"the latest epoch ends at the log end", log, 4, EpochEnd{4, 5}},
		{"a deleted epoch ends at the log start", log, 1, EpochEnd{1, 3}},
		{"a new leader's epoch is known before it has records", elected(log, 7), 7, EpochEnd{7, 5}},
		{"an epoch above every entry is undefined", log, 5, undefined},
		{"a missing epoch is undefined", log, None, undefined},
		{"every epoch is undefined in an empty cache", emptyLogAt(3), 0, undefined},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got, ok := c.log.EndOffsetFor(c.epoch); got != c.want || ok != (c.want != undefined) {
				t.Errorf("EndOffsetFor(%d) = %v, %t, want %v", c.epoch, got, ok, c.want)
			}
		})
	}
}
