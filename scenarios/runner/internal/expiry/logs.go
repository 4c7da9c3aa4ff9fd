package expiry

import (
	"math"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Day is 24 hours.
const Day = 24 * 60 * id.Minute

// Never is later than any time of a run, and adding such a time to it does not overflow.
const Never id.Duration = math.MaxInt64 / 2

// Kafka's defaults of the topic configs.
const (
	DefaultRetention       = 7 * Day
	DefaultDeleteRetention = Day
)

// Limit converts a topic config in milliseconds. A negative one means no limit.
func Limit(milliseconds int64) id.Duration {
	if milliseconds < 0 || milliseconds >= int64(Never/id.Millisecond) {
		return Never
	}
	return id.Duration(milliseconds) * id.Millisecond
}

// Retention returns the offset below which the committed batches of a log are older than limit, or 0. It also returns when the next
// batch will be.
func Retention(batches []*record.Batch, highWatermark int64, limit, now id.Duration) (before int64, next id.Duration) {
	for _, b := range batches {
		if b.Last >= highWatermark {
			break
		}
		if expires := b.Origin.At + limit; expires >= now {
			return before, min(expires+1, Never)
		}
		before = b.Last + 1
	}
	return before, Never
}

// Cleaning is what the cleaner removes from a compacted log because of delete.retention.ms.
type Cleaning struct {
	Removed map[int64]bool // the offsets of expired tombstones and markers, and of the records that must go with them
	Next    id.Duration    // when the next tombstone or marker expires
}

// transaction is the batches of one transaction, and the marker that has ended it.
type transaction struct {
	batches []*record.Batch
	marker  int // an index into the log
}

// cleaner knows when each part of a log became removable.
type cleaner struct {
	batches    []*record.Batch
	cleanable  int                   // how many batches are below the last stable offset, and not the newest
	ended      []transaction         // whose marker is cleanable
	aborted    map[*record.Batch]int // the index of the ABORT marker
	superseded map[int64]id.Duration // by offset: when the cleaner first reached a newer record of the key
}

// Clean returns what has expired in a compacted log. A tombstone expires limit after the cleaner has first reached it, and takes the
// older records of its key with it. A marker expires limit after the last record of its transaction has become removable.
func Clean(batches []*record.Batch, lastStable int64, limit, now id.Duration) Cleaning {
	c := newCleaner(batches, lastStable)
	result := Cleaning{Removed: map[int64]bool{}, Next: Never}
	expired := func(since id.Duration) bool {
		if since+limit > now {
			result.Next = min(result.Next, since+limit)
		}
		return since+limit <= now
	}
	deletedUpTo := map[uint64]int64{}
	c.eachCommitted(func(i int, offset int64, r record.Record) {
		if !r.Tombstone() {
			return
		}
		c.superseded[offset] = min(c.removable(offset), c.reached(i)+limit)
		if expired(c.reached(i)) {
			deletedUpTo[r.Key] = offset
		}
	})
	c.eachCommitted(func(_ int, offset int64, r record.Record) {
		if last, deleted := deletedUpTo[r.Key]; deleted && offset <= last {
			result.Removed[offset] = true
		}
	})
	for _, x := range c.ended {
		if !expired(c.emptied(x)) {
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

func newCleaner(batches []*record.Batch, lastStable int64) *cleaner {
	c := &cleaner{batches: batches, aborted: map[*record.Batch]int{}, superseded: map[int64]id.Duration{}}
	for c.cleanable < len(batches)-1 && batches[c.cleanable].Last < lastStable {
		c.cleanable++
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
	newest := map[uint64]int64{}
	c.eachCommitted(func(i int, offset int64, r record.Record) {
		if older, found := newest[r.Key]; found {
			c.superseded[older] = c.reached(i)
		}
		newest[r.Key] = offset
	})
	return c
}

func (c *cleaner) end(x transaction) {
	if x.marker < c.cleanable {
		c.ended = append(c.ended, x)
	}
	for _, b := range x.batches {
		if c.batches[x.marker].Control == record.Abort {
			c.aborted[b] = x.marker
		}
	}
}

// eachCommitted visits the cleanable records that are not aborted, with the index of their batch.
func (c *cleaner) eachCommitted(visit func(i int, offset int64, r record.Record)) {
	for i, b := range c.batches[:c.cleanable] {
		if _, aborted := c.aborted[b]; aborted {
			continue
		}
		for k, r := range b.Records {
			visit(i, b.OffsetOf(k), r)
		}
	}
}

// reached returns when the cleanable batch with index i left the active segment.
func (c *cleaner) reached(i int) id.Duration {
	return max(c.batches[i].Origin.At, c.batches[i+1].Origin.At)
}

// removable returns when the committed record at an offset became removable, or Never.
func (c *cleaner) removable(offset int64) id.Duration {
	if since, found := c.superseded[offset]; found {
		return since
	}
	return Never
}

// emptied returns when the cleaner could first find the marker of x without any record of its transaction.
func (c *cleaner) emptied(x transaction) id.Duration {
	since := c.reached(x.marker)
	for _, b := range x.batches {
		if _, aborted := c.aborted[b]; aborted {
			continue
		}
		for k := range b.Records {
			since = max(since, c.removable(b.OffsetOf(k)))
		}
	}
	return min(since, Never)
}
