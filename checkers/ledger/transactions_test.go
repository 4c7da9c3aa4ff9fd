package ledger

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"

	"mirrorsim/model/record"
)

// Whatever is appended and cut, the transactions of a log are those of the batches that it holds.
func TestTransactionsAreThoseOfTheLog(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		rules := Topology{ResetClosesTransactions: rapid.Bool().Draw(t, "closes")}
		s := NewShadow()
		for range rapid.IntRange(1, 40).Draw(t, "steps") {
			producer := rapid.Int64Range(5, 7).Draw(t, "producer")
			switch rapid.IntRange(0, 9).Draw(t, "what") {
			case 0, 1, 2, 3:
				s.Append(record.NewData(producer, 0, 0, make([]record.Record, 1)).InTransaction().At(s.End, 0), 0, 0, &rules)
			case 4, 5:
				s.Append(record.NewMarker(record.Commit, producer, 0, 0).At(s.End, 0), 0, 0, &rules)
			case 6:
				s.Append(record.NewMarker(record.Abort, producer, 0, 0).At(s.End, 0), 0, 0, &rules)
			case 7:
				s.Append(record.NewReset().At(s.End, 0), 0, 0, &rules)
			case 8:
				s.truncate(rapid.Int64Range(0, s.End).Draw(t, "to"))
			case 9:
				s.HighWatermark = rapid.Int64Range(s.HighWatermark, s.End).Draw(t, "high watermark")
			}
		}
		again := NewShadow()
		for _, b := range s.Batches() {
			again.Append(b, 0, 0, &rules)
		}
		again.HighWatermark = s.HighWatermark
		if d := cmp.Diff(again.Open, s.Open, cmp.AllowUnexported(Transaction{}), cmpopts.EquateEmpty()) +
			cmp.Diff(again.Ended, s.Ended, cmp.AllowUnexported(Transaction{}), cmpopts.EquateEmpty()); d != "" {
			t.Fatalf("-of the batches +followed\n%s", d)
		}
		for _, b := range s.Batches() {
			if !b.IsData() {
				continue
			}
			if x := s.TransactionOf(b); x == nil || x.producer != b.ProducerID || x.First > b.Base ||
				x.marker >= 0 && x.marker < b.Base {
				t.Fatalf("the transaction of the batch at %d is %+v", b.Base, x)
			}
		}
	})
}

func TestTransactionsBelowTheLogStart(t *testing.T) {
	s := NewShadow()
	for i, x := range []*record.Batch{
		record.NewData(5, 0, 0, make([]record.Record, 1)).InTransaction(),
		record.NewData(6, 0, 0, make([]record.Record, 1)).InTransaction(),
		record.NewMarker(record.Abort, 6, 0, 0), record.NewData(7, 0, 0, make([]record.Record, 1))} {
		s.Append(x.At(int64(i), 0), 0, 0, &Topology{})
	}
	s.HighWatermark = 4
	s.moveStart(3)
	if len(s.Ended) != 0 || len(s.Open) != 1 || s.LastStable() != 3 {
		t.Errorf("ended %v, open %v, last stable offset %d; want the one of producer 5, and the log start", s.Ended, s.Open,
			s.LastStable())
	}
}

// A reset has left a transaction open below it, and its producer id has begun another one: both are ended one after the other, and
// a batch is of the one that began last before it.
func TestTwoTransactionsOfOneProducer(t *testing.T) {
	s := NewShadow()
	data := func() *record.Batch { return record.NewData(5, 0, 0, make([]record.Record, 1)).InTransaction() }
	for i, x := range []*record.Batch{data(), record.NewReset(), data(), data(), record.NewMarker(record.Abort, 5, 0, 0),
		record.NewMarker(record.Commit, 5, 0, 0)} {
		s.Append(x.At(int64(i), 0), 0, 0, &Topology{})
	}
	for base, first := range map[int64]int64{0: 0, 2: 2, 3: 2} {
		if x := s.TransactionOf(s.At(base).Batch); x == nil || x.First != first {
			t.Errorf("the transaction of the batch at %d is %+v", base, x)
		}
	}
}
