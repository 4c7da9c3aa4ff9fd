package failover

import (
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/record"
)

// orphan is a record that a cleaner had removed on account of what an alignment has cut, from this log or from the one that it
// was copied from: of its key nothing newer stands there any more, or the marker that aborted it does not.
type orphan struct {
	batch  *record.Batch
	offset int64
}

// orphans are those that a cut, l.cut, has left in s.
func orphans(l *ledger.Ledger, s *ledger.Shadow) (list []orphan) {
	if !s.Compacted {
		return nil
	}
	unfounded(s, func(x *ledger.Entry, at int64, key uint64) {
		if x.OutdatedBy(l.Cut, key) {
			list = append(list, orphan{x.Batch, at})
		}
	})
	return list
}

// unfounded visits the records that a cleaner has removed from s, although nothing stands there that outdates or aborts them.
func unfounded(s *ledger.Shadow, visit func(x *ledger.Entry, at int64, key uint64)) {
	newest := map[uint64]int64{} // by key, of what stands
	for i := range s.Log {
		if b := s.Log[i].Now; b != nil && b.IsData() && !ledger.AbortedIn(s.Log, b) {
			for k := range b.Records {
				newest[b.Records[k].Key] = b.OffsetOf(k)
			}
		}
	}
	for i := range s.Log {
		x := &s.Log[i]
		if x.Now == x.Batch || !x.Batch.IsData() || ledger.AbortedIn(s.Log, x.Batch) {
			continue
		}
		for k, r := range x.Batch.Records {
			at := x.Batch.OffsetOf(k)
			if last, stands := newest[r.Key]; !x.HoldsAt(at) && (!stands || last < at) {
				visit(x, at, r.Key)
			}
		}
	}
}

// leftOut is the first record below end that s lacks, a mirror's log, and its source's log o has: a cleaner had removed it in the
// log that s was copied from, on account of what stood there and s has never had.
func leftOut(l *ledger.Ledger, s, o *ledger.Shadow, end int64) (b *record.Batch, offset int64, itsKey uint64, found bool) {
	if !s.Compacted {
		return nil, 0, 0, false
	}
	unfounded(s, func(x *ledger.Entry, at int64, key uint64) {
		y := o.At(x.Batch.Base)
		if found || !x.Copied || at >= end || y == nil || !y.HoldsAt(at) || !l.Topology.Mirrors(x.Batch, y.Batch) {
			return
		}
		if !x.OutdatedBy(s.Log[s.Position(x.Batch.Last+1):], key) { // its own cleaner may have removed that since
			b, offset, itsKey, found = x.Batch, at, key, true
		}
	})
	return b, offset, itsKey, found
}
