package expect

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"mirrorsim/checkers/ledger"
	"mirrorsim/scenarios/format"
)

func TestLostRecordsAreGroupedByClusterAndCause(t *testing.T) {
	var got lostRecords
	got.add(ledger.LostRecord{Offset: 1}, "truncated")
	got.add(ledger.LostRecord{Offset: 2}, "deleted")
	got.add(ledger.LostRecord{Offset: 3}, "truncated")
	got.add(ledger.LostRecord{Offset: 3}, "truncated")
	got.add(ledger.LostRecord{Offset: 3, Value: 7}, "truncated")
	got.add(ledger.LostRecord{Cluster: 1, Offset: 3}, "truncated")
	want := lostRecords{{0, "truncated", []int64{1, 3, 3}, nil}, {0, "deleted", []int64{2}, nil}, {1, "truncated", []int64{3}, nil}}
	if diff := cmp.Diff(want, got, cmp.AllowUnexported(lostGroup{}), cmpopts.IgnoreFields(lostGroup{}, "records")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestOnlyABoundOnLostRecordsCountsOtherLosses(t *testing.T) {
	for _, c := range []struct {
		e              format.ReportIs
		bound, records bool
	}{
		{format.ReportIs{Heading: format.Lost, AtMost: true}, true, true},
		{format.ReportIs{Heading: format.Lost}, false, false},
		{format.ReportIs{Heading: format.Duplicates, AtMost: true}, true, false},
	} {
		if IsBound(c.e) != c.bound || BoundsRecords(c.e) != c.records {
			t.Errorf("%+v: IsBound is %t, BoundsRecords is %t", c.e, IsBound(c.e), BoundsRecords(c.e))
		}
	}
}
