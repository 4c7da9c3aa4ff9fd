package clock

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// policy is how the cleaner treats one log.
type policy struct {
	Lag                 id.Duration // min.compaction.lag.ms
	KeepsFailoverValues bool        // a record that is superseded from beyond a reset marker stays as long as a tombstone does
	// Limit returns the delete.retention.ms that applies to a batch which became cleanable at since.
	Limit func(b *record.Batch, since id.Duration) id.Duration
}

// Cleaning is what the cleaner removes from a compacted log.
type Cleaning struct {
	// Removed has the offsets that only the clock can choose: those of expired tombstones and markers and of the records that must go with
	// them, and those of superseded records while the lag holds back others.
	Removed map[int64]bool
	// Superseded counts the records that a cleaning by key removes. It is 0 while the lag holds back a batch, which that cleaning ignores.
	Superseded int
	// Next is when more can be removed.
	Next id.Duration
}

// transaction is the batches of one transaction, and the marker that has ended it.
type transaction struct {
	batches []*record.Batch
	marker  int // an index into the log
}

// cleaner knows when each part of a log becomes removable.
type cleaner struct {
	policy
	batches   []*record.Batch
	reached   []id.Duration          // of each batch below the last stable offset but the newest: when it becomes cleanable
	ended     []transaction          // whose marker is among those batches
	aborted   map[*record.Batch]bool // of those transactions
	removable map[int64]id.Duration  // by offset: when a committed record can go
}

// clean returns what a cleaning at the time now removes:
//
//   - A record goes once the cleaner has reached a newer one of its key.
//   - A tombstone expires a limit after the cleaner has first reached it, and takes the older records of its key with it.
//   - A marker expires a limit after the last record of its transaction has become removable.
func clean(batches []*record.Batch, lastStable int64, policy policy, now id.Duration) Cleaning {
	c := newCleaner(batches, lastStable, policy)
	result := Cleaning{Removed: map[int64]bool{}, Next: Never}
	isDue := func(at id.Duration) bool {
		if at > now {
			result.Next = min(result.Next, at)
		}
		return at <= now
	}
	heldBack := len(c.reached) > 0 && !isDue(c.reached[len(c.reached)-1])
	c.eachSuperseded(func(offset int64, at id.Duration, byKey bool) {
		c.removable[offset] = at
		switch {
		case !isDue(at):
		case byKey && !heldBack:
			result.Superseded++
		default:
			result.Removed[offset] = true
		}
	})
	deletedUpTo := map[uint64]int64{}
	c.eachCommitted(func(i int, offset int64, r record.Record) {
		if !r.Tombstone() {
			return
		}
		horizon := c.horizon(i, c.reached[i])
		c.removable[offset] = min(c.removableAt(offset), horizon)
		if isDue(horizon) {
			deletedUpTo[r.Key] = offset
		}
	})
	c.eachCommitted(func(_ int, offset int64, r record.Record) {
		if last, deleted := deletedUpTo[r.Key]; deleted && offset <= last {
			result.Removed[offset] = true
		}
	})
	for _, x := range c.ended {
		if !isDue(c.horizon(x.marker, c.emptied(x))) {
			continue
		}
		result.Removed[batches[x.marker].Base] = true
		for _, b := range x.batches {
			for k := range b.Records {
				result.Removed[b.OffsetOf(k)] = true
			}
		}
	}
	return result
}

func newCleaner(batches []*record.Batch, lastStable int64, policy policy) *cleaner {
	c := &cleaner{policy: policy, batches: batches, aborted: map[*record.Batch]bool{}, removable: map[int64]id.Duration{}}
	var oldEnough id.Duration // the cleaner stops at the first batch that is younger than the lag
	for i := 0; i < len(batches)-1 && batches[i].Last < lastStable; i++ {
		oldEnough = max(oldEnough, min(batches[i].Origin.At+policy.Lag, Never))
		c.reached = append(c.reached, max(oldEnough, batches[i+1].Origin.At)) // the next batch takes it out of the active segment
	}
	open := map[int64][]*record.Batch{}
	for i, b := range batches {
		switch {
		case b.IsData() && b.Transactional:
			open[b.ProducerID] = append(open[b.ProducerID], b)
		case b.Control == record.Commit, b.Control == record.Abort:
			c.end(transaction{open[b.ProducerID], i})
			delete(open, b.ProducerID)
		}
	}
	return c
}

func (c *cleaner) end(x transaction) {
	if x.marker < len(c.reached) {
		c.ended = append(c.ended, x)
	}
	for _, b := range x.batches {
		c.aborted[b] = c.batches[x.marker].Control == record.Abort
	}
}

// eachCommitted visits the records that the cleaner reaches and that are not aborted, with the index of their batch.
func (c *cleaner) eachCommitted(visit func(i int, offset int64, r record.Record)) {
	for i, b := range c.batches[:len(c.reached)] {
		if c.aborted[b] {
			continue
		}
		for k, r := range b.Records {
			visit(i, b.OffsetOf(k), r)
		}
	}
}

// eachSuperseded visits the records that have a newer one of their key, with the time at which they can go. byKey is false for the value
// that a key had at a failover, if the policy keeps that.
func (c *cleaner) eachSuperseded(visit func(offset int64, at id.Duration, byKey bool)) {
	var resets []int64
	for _, b := range c.batches {
		if c.KeepsFailoverValues && b.Control == record.MirrorPidReset {
			resets = append(resets, b.Base)
		}
	}
	newest := map[uint64]int64{}
	c.eachCommitted(func(i int, offset int64, r record.Record) {
		older, found := newest[r.Key]
		newest[r.Key] = offset
		switch {
		case !found:
		case slices.ContainsFunc(resets, func(reset int64) bool { return older < reset && reset < offset }):
			visit(older, c.horizon(i, c.reached[i]), false)
		default:
			visit(older, c.reached[i], true)
		}
	})
}

// removesByKey reports whether a cleaning by key can remove any of the offsets, because its record is superseded or aborted.
func (c *cleaner) removesByKey(offsets []int64) bool {
	removed := map[int64]bool{}
	c.eachSuperseded(func(offset int64, _ id.Duration, byKey bool) { removed[offset] = byKey })
	for _, b := range c.batches[:len(c.reached)] {
		if c.aborted[b] {
			for _, offset := range offsetsOf(b) {
				removed[offset] = true
			}
		}
	}
	return slices.ContainsFunc(offsets, func(offset int64) bool { return removed[offset] })
}

// horizon returns the delete horizon that the batch with index i gets from a cleaning at since.
func (c *cleaner) horizon(i int, since id.Duration) id.Duration {
	return min(since+c.Limit(c.batches[i], since), Never)
}

// removableAt returns when the committed record at an offset can go, or Never.
func (c *cleaner) removableAt(offset int64) id.Duration {
	if at, found := c.removable[offset]; found {
		return at
	}
	return Never
}

// emptied returns when the cleaner can first find the marker of x without any record of its transaction.
func (c *cleaner) emptied(x transaction) id.Duration {
	since := c.reached[x.marker]
	for _, b := range x.batches {
		if c.aborted[b] {
			continue
		}
		for k := range b.Records {
			since = max(since, c.removableAt(b.OffsetOf(k)))
		}
	}
	return since
}
