package ledger

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mirrorsim/model/record"
)

func TestOnlyAResponseFromBeforeARefillHasItsGaps(t *testing.T) {
	kept, removed := &record.Batch{Base: 5, Last: 5, Records: make([]record.Record, 1)}, &record.Batch{Base: 6, Last: 8}
	s := &Shadow{former: formerLog{entries: []Entry{{Batch: kept, Now: kept}, {Batch: removed}}, until: 1, cuts: 3}}
	if diff := cmp.Diff([]int64{6, 7}, s.gapsRefilledSince(3, 5, 8)); diff != "" {
		t.Errorf("a response from before the refill:\n%s", diff)
	}
	if gaps := s.gapsRefilledSince(4, 5, 8); gaps != nil {
		t.Errorf("a response from after the refill may lack offsets %v", gaps)
	}
}
