package ledger

import (
	"testing"

	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

// openTransaction returns a committed log of four batches. Those at offsets 0 and 2 belong to a transaction of producer 7.
func openTransaction() *Shadow {
	s := NewShadow()
	for i, producer := range []int64{7, 8, 7, 8} {
		b := record.NewData(producer, 0, int32(i/2), make([]record.Record, 1))
		b.Transactional = producer == 7
		s.Append(b.Sealed().At(int64(i), 0), 0, 0, &Topology{})
	}
	s.show(4)
	return s
}

func TestReloadTrustsTheReportOnlyBelowTheLogStart(t *testing.T) {
	for _, c := range []struct {
		name          string
		reported      []ProducerEntry
		start, stable int64
	}{
		{"nothing deleted", nil, 0, 0},
		{"one batch left", nil, 1, 2},
		{"forgotten", nil, 3, 4},
		{"remembered", []ProducerEntry{{Producer: 7}}, 3, 3},
		{"found in the first segment", []ProducerEntry{{Producer: 9}}, 3, 3},
	} {
		s := openTransaction()
		s.moveStart(c.start)
		s.reloadTransactions(c.reported, &event.Event{})
		if got := s.LastStable(); got != c.stable {
			t.Errorf("%s: last stable offset %d, want %d", c.name, got, c.stable)
		}
	}
}

func TestReloadedOrphanHoldsTheLastStableOffsetUntilItsMarker(t *testing.T) {
	s := openTransaction()
	s.moveStart(3)
	for range 2 { // a second reload finds the same transaction
		s.reloadOrphans([]ProducerEntry{{Producer: 9, Transaction: 1}}, &event.Event{})
		s.reloadTransactions(nil, &event.Event{})
	}
	before := s.LastStable()
	s.Append(record.NewMarker(record.Abort, 9, 0, 0).At(4, 0), 0, 0, &Topology{})
	s.show(5)
	if after := s.LastStable(); before != 3 || after != 5 {
		t.Errorf("last stable offset %d, and %d after the marker; want 3 and 5", before, after)
	}
}

func TestUnreplicatedMarkerHoldsTheLastStableOffsetUntilARestart(t *testing.T) {
	s := openTransaction()
	s.Append(record.NewMarker(record.Commit, 7, 1, 0).At(4, 0), 0, 0, &Topology{})
	before := s.LastStable()
	s.recover(0, 5)
	s.show(4)
	if after := s.LastStable(); before != 0 || after != 4 {
		t.Errorf("last stable offset %d, and %d after the restart; want 0 and 4", before, after)
	}
}
