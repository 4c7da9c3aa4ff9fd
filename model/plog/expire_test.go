package plog_test

import (
	"testing"

	"mirrorsim/model/record"
)

// twoTransactions has an aborted and a committed transaction of one producer, with a segment boundary inside the first.
func twoTransactions() *fixture {
	f := newFixture(scope(false))
	f.lead(0, transactional(5, 0, 0, 1))
	f.Roll()
	f.lead(0, ender(record.Abort, 5), transactional(5, 0, 1, 1), ender(record.Commit, 5), plain(1))
	f.commit(5)
	return f
}

func TestExpireMarkers(t *testing.T) {
	for _, c := range []struct {
		name    string
		keep    []int64
		want    string
		aborted int
	}{
		{"records are left", []int64{0, 2}, "0@0 1@0:abort 2@0 3@0:commit 4@0", 1},
		{"the marker is kept", []int64{1, 2}, "1@0:abort 2@0 3@0:commit 4@0", 1},
		{"no record is left", []int64{2}, "2@0 3@0:commit 4@0", 0},
		{"an emptied batch is left", []int64{4}, "2@0[] 3@0:commit 4@0", 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := twoTransactions()
			f.Compact(c.keep, f.out)
			f.ExpireMarkers(c.keep, f.out)
			for _, when := range []string{"after the pass", "after a restart"} {
				if got, aborted := f.left(), f.Aborted(0, 5); got != c.want || len(aborted) != c.aborted || f.OpenTransactions() != nil {
					t.Errorf("%s: log %s, want %s; aborted %v, open %v", when, got, c.want, aborted, f.OpenTransactions())
				}
				f.reopen()
			}
		})
	}
}

// A truncation loads the snapshot from inside the transaction, and no longer finds its marker.
func TestExpiredTransactionStaysClosed(t *testing.T) {
	f := twoTransactions()
	f.Compact([]int64{2}, f.out)
	f.ExpireMarkers([]int64{2}, f.out)
	if f.truncate(2); f.OpenTransactions() != nil {
		t.Errorf("open transactions: %v", f.OpenTransactions())
	}
}
