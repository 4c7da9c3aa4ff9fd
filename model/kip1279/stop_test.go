package kip1279

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// The source's markers never arrive after a stop, so the stop's own must release the last stable offset.
func TestAbortMarkersEndEveryOpenTransaction(t *testing.T) {
	const leaderEpoch = 6
	rapid.Check(t, func(t *rapid.T) {
		l := drawTransactions(t, ExpireProducers)
		open := slices.Clone(l.Open)
		markers := Markers(AbortTransactions, l.next, leaderEpoch, open)
		if len(markers) != len(open) {
			t.Fatalf("%d markers for %d open transactions", len(markers), len(open))
		}
		for i, txn := range open {
			want := l.atEnd(txnMarker(Abort, txn.ProducerID, txn.ProducerEpoch, txn.CoordinatorEpoch)) // neither epoch is raised
			if want.LeaderEpoch = leaderEpoch; markers[i] != want {
				t.Fatalf("marker %d is %+v, want %+v", i, markers[i], want)
			}
			if _, ended := l.append(markers[i]); len(ended) != 1 || ended[0].Start != txn.Start || !ended[0].Aborted {
				t.Fatalf("the marker for %v ends %v", txn, ended)
			}
		}
		if stable := l.LastStable(l.next); stable != l.next {
			t.Fatalf("the last stable offset is %d in a log that ends at %d", stable, l.next)
		}
	})
}

func TestMarkersOfTheOtherSteps(t *testing.T) {
	reset := Batch{Type: PIDReset, Base: 10, Last: 10, LeaderEpoch: 6, ProducerID: None, ProducerEpoch: None, BaseSequence: None}
	for step, want := range map[Step][]Batch{
		ResetProducers: {reset}, RemoveFetchers: nil, RecordLME: nil, BumpEpoch: nil, TruncateToLSO: nil,
	} {
		if got := Markers(step, 10, 6, []OpenTransaction{{ProducerID: 7}}); !slices.Equal(got, want) {
			t.Errorf("%s: got %+v, want %+v", step, got, want)
		}
	}
}
