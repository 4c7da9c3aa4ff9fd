package kip1279

import (
	"cmp"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// A transaction lasts from its producer's first batch to that producer's next marker. The oldest open one holds back the last
// stable offset.
func TestTransactionsOfInterleavedProducers(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		l, starts := logOf(ExpireProducers), map[int64]int64{}
		for range rapid.IntRange(1, 20).Draw(t, "batches") {
			id := rapid.Int64Range(0, 3).Draw(t, "producer id")
			kind := rapid.SampledFrom([]BatchType{Data, Data, Commit, Abort}).Draw(t, "type")
			start, open := starts[id]
			b := txnMarker(kind, id, 0, 0)
			var want []EndedTransaction
			switch {
			case kind == Data:
				if b = transactional(id, 0, int32(l.next)); !open {
					starts[id] = l.next
				}
			case open:
				want = []EndedTransaction{{id, start, l.next, kind == Abort}}
				delete(starts, id)
			}
			if _, ended := l.append(b); !slices.Equal(ended, want) {
				t.Fatalf("%+v ends %v, want %v", b, ended, want)
			}
			stable := l.next
			for id, start := range starts {
				if current := l.Current(id); current == nil || current.Start != start {
					t.Fatalf("producer %d has transaction %v, want one from offset %d", id, current, start)
				}
				stable = min(stable, start)
			}
			if got := l.LastStable(l.next); got != stable || len(l.Open) != len(starts) {
				t.Fatalf("last stable offset %d with %v open, want %d with %v", got, l.Open, stable, starts)
			}
		}
	})
}

// The order of Open is that of a stop's ABORT markers, so every replica must agree on it.
func TestOpenTransactionsAscendByProducerAndStart(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		l := drawTransactions(t, ExpireProducers)
		l.append(resetMarker)
		for _, id := range rapid.Permutation([]int64{0, 1, 2, 3}).Draw(t, "local producers") {
			l.append(transactional(id, 0, 0))
		}
		if !slices.IsSortedFunc(l.Open, func(a, b OpenTransaction) int {
			return cmp.Or(cmp.Compare(a.ProducerID, b.ProducerID), cmp.Compare(a.Start, b.Start))
		}) {
			t.Fatalf("open: %v", l.Open)
		}
	})
}

func TestOpenTransactionHasTheEpochsThatItsMarkerNeeds(t *testing.T) {
	l := logOf(ExpireProducers, txnMarker(Commit, 7, 3, 9), transactional(7, 3, 0), transactional(7, 4, 0))
	if want := []OpenTransaction{{ProducerID: 7, ProducerEpoch: 4, CoordinatorEpoch: 9, Start: 1}}; !slices.Equal(l.Open, want) {
		t.Errorf("got %+v, want %+v", l.Open, want)
	}
}

func TestTransactionFromBeforeAResetIsAnotherProducers(t *testing.T) {
	l := logOf(ExpireProducers, transactional(7, 3, 0), resetMarker)
	if current, stable := l.Current(7), l.LastStable(l.next); current != nil || stable != 0 {
		t.Errorf("current transaction %v and last stable offset %d, want none and 0", current, stable)
	}
	l.append(transactional(7, 3, 0))
	if current := l.Current(7); current == nil || current.Start != 2 || len(l.Open) != 2 {
		t.Errorf("current transaction %v of %v, want a second one from offset 2", current, l.Open)
	}
}

func TestMarkerChoosesAmongTransactionsOfOneProducerID(t *testing.T) {
	for _, c := range []struct {
		name   string
		epochs []int16 // of the transactions, oldest first, with a reset marker between each two
		reset  bool    // a reset marker follows the last one too
		marker int16
		ends   int // the index of the transaction, or None
	}{
		{"its own epoch before a lower one", []int16{5, 3}, false, 5, 0},
		{"the newest in its own epoch", []int16{5, 5, 8}, false, 5, 1},
		{"a lower epoch before a higher one", []int16{3, 8}, false, 5, 0},
		{"the newest in a lower epoch", []int16{4, 3, 8}, false, 5, 1},
		{"otherwise the current transaction", []int16{8, 9}, false, 5, 1},
		{"never a higher epoch from before a reset", []int16{8}, true, 5, None},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := logOf(ExpireProducers)
			var want []EndedTransaction
			for i, epoch := range c.epochs {
				if start, _ := l.append(transactional(7, epoch, 0)); i == c.ends {
					want = []EndedTransaction{{ProducerID: 7, Start: start, Marker: int64(2*len(c.epochs) - 1)}}
				}
				if i < len(c.epochs)-1 || c.reset {
					l.append(resetMarker)
				}
			}
			if _, ended := l.append(txnMarker(Commit, 7, c.marker, 0)); !slices.Equal(ended, want) {
				t.Errorf("got %v, want %v", ended, want)
			}
		})
	}
}
