package outside

import (
	"slices"
	"sort"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// read is a consumer's poll, or a whole log from the read-back. It covers the offsets from from up to to.
type read struct {
	place
	at               int
	broker           id.Node
	from, to         int64
	committed, whole bool
	resetAborts      bool // Setup.ResetAborts
	batches          []*record.Batch
	entries          []entry
	isolated         *read // of a whole read_uncommitted read: the read_committed one just before it
	preceding        *read // of a whole read_uncommitted read: the one that the previous leader served in the same round, if any
}

// entry is a record at an offset.
type entry struct {
	offset int64
	record record.Record
	batch  *record.Batch
}

// cleaning is a request to remove records. It may take effect up to position until.
type cleaning struct {
	place
	how           event.Cleaning
	before        int64
	called, until int
	request       *call // nil for retention and compaction
}

func (h *history) addCleaning(at int, c *call) {
	e, until := &h.events[at], at
	if c != nil {
		until = c.returned
	}
	if c == nil || !h.refused(c) {
		asked := typed.AsLogCleaned(e)
		h.cleanings = append(h.cleanings, cleaning{
			place:   h.placeOf(e),
			how:     asked.Cleaning,
			before:  asked.Before,
			called:  at,
			until:   h.after(until, h.transit),
			request: c,
		})
	}
}

func (h *history) indexReads(complete bool) {
	polled, previous := make([][]*record.Batch, len(h.Cluster)), map[id.Node]*read{}
	latest := map[place]*read{}
	for at := range h.events {
		e := &h.events[at]
		if !complete && at < h.lastRound {
			continue
		}
		if e.Kind == event.BatchPolled {
			polled[e.Node] = append(polled[e.Node], typed.AsBatchPolled(e).Batch)
		}
		if e.Kind != event.ConsumerRead && e.Kind != event.LogRead {
			continue
		}
		r := h.newRead(at, polled[e.Node])
		polled[e.Node] = nil
		if r.whole && at < h.lastRound {
			continue
		}
		r.unpack()
		h.reads = append(h.reads, r)
		if r.whole && !r.committed {
			r.isolated = previous[e.Node]
			r.preceding, latest[r.place] = latest[r.place], r
			if h.leaders[r.place] == nil {
				h.leaders[r.place] = r
			}
		}
		previous[e.Node] = r
	}
}

// newRead returns the read of the ConsumerRead or LogRead at position at.
func (h *history) newRead(at int, batches []*record.Batch) *read {
	e := &h.events[at]
	r := &read{place: h.placeOf(e), at: at, batches: batches, whole: e.Kind == event.LogRead, resetAborts: h.ResetAborts}
	if r.whole {
		log := typed.AsLogRead(e)
		r.broker = log.Broker
		r.from, r.to = log.Earliest, log.Latest
		r.committed = log.ReadCommitted
	} else {
		poll := typed.AsConsumerRead(e)
		r.broker = poll.Broker
		r.from, r.to = poll.From, poll.To
		r.committed = poll.ReadCommitted
	}
	return r
}

// unpack lists the records. The first batch may begin below the fetch offset.
func (r *read) unpack() {
	size := 0
	for _, b := range r.batches {
		size += len(b.Records)
	}
	r.entries = make([]entry, 0, size)
	for _, b := range r.batches {
		for i, x := range b.Records {
			if offset := b.OffsetOf(i); offset >= r.from {
				r.entries = append(r.entries, entry{offset, x, b})
			}
		}
	}
}

// between returns the entries at the offsets from from up to to.
func (r *read) between(from, to int64) []entry {
	rest := r.entries[sort.Search(len(r.entries), func(i int) bool { return r.entries[i].offset >= from }):]
	return rest[:sort.Search(len(rest), func(i int) bool { return rest[i].offset >= to })]
}

// batchesFrom returns the batches that end at or after offset.
func (r *read) batchesFrom(offset int64) []*record.Batch {
	return r.batches[sort.Search(len(r.batches), func(i int) bool { return r.batches[i].Last >= offset }):]
}

// asIsolatedSaw returns the part of a whole log that was certainly below the high watermark when its read_committed read began.
// A record or marker can arrive between the two reads, so that part ends where the preceding read did. The first read of a round needs no
// such limit, because the round is repeated until its two reads agree.
func (r *read) asIsolatedSaw() *read {
	if r.preceding == nil || r.preceding.to >= r.to {
		return r
	}
	part := *r
	part.to = r.preceding.to
	part.batches = r.batches[:len(r.batches)-len(r.batchesFrom(part.to))]
	part.entries = r.between(r.from, part.to)
	return &part
}

// batchAt returns the batch that spans offset, or nil.
func (r *read) batchAt(offset int64) *record.Batch {
	if rest := r.batchesFrom(offset); len(rest) > 0 && rest[0].Base <= offset {
		return rest[0]
	}
	return nil
}

// firstKnown returns the lowest last stable offset that the log itself can explain. A transaction whose records were all deleted
// holds the last stable offset at the log start, on those replicas that once had them. A consumer sees it at the first batch,
// which is later if the log starts with a compaction gap.
func (r *read) firstKnown() int64 {
	if r.from > 0 && len(r.batches) > 0 {
		return max(r.from, r.batches[0].Base) + 1
	}
	return r.from + min(r.from, 1)
}

// undecided is the outcome of a transaction that has no marker yet.
const undecided = record.Data

// outcome returns the marker that ends x's transaction in a read_uncommitted read. Other records count as committed.
// A reset marker ends every producer's session, so a marker after it belongs to another transaction. It may abort the open ones.
func (r *read) outcome(x entry) record.Control {
	if !x.batch.Transactional {
		return record.Commit
	}
	for _, b := range r.batchesFrom(x.offset) {
		if b.Control == record.MirrorPidReset {
			if r.resetAborts {
				return record.Abort
			}
			break
		}
		if b.ProducerID == x.batch.ProducerID && !b.IsData() {
			return b.Control
		}
	}
	return undecided
}

// cleaned reports whether a cleaning of p that satisfies f can have happened after position since.
func (h *history) cleaned(p place, since int, f func(cleaning) bool) bool {
	return slices.ContainsFunc(h.cleanings, func(c cleaning) bool {
		return c.partition == p.partition && (c.cluster == p.cluster || p.cluster == anyCluster) && c.until >= since && f(c)
	})
}

// trimmed reports whether retention or DeleteRecords can have removed an offset after position since.
func (h *history) trimmed(p place, offset int64, since int) bool {
	return h.cleaned(p, since, func(c cleaning) bool { return c.how == event.DeleteBefore && (c.before < 0 || offset < c.before) })
}

// compacted reports whether the cleaner can have removed x from r after position since. A strict check needs the whole log, which
// must show that x was aborted, or have a later committed record of its key.
func (h *history) compacted(p place, r *read, x entry, since int, strict bool) bool {
	return h.cleaned(p, since, func(c cleaning) bool {
		if c.how == event.DeleteBefore || c.called > r.at {
			return false
		}
		supersedes := func(y entry) bool { return y.record.Key == x.record.Key && r.outcome(y) == record.Commit }
		return !strict || c.how == event.CompactByOffset || r.outcome(x) == record.Abort ||
			slices.ContainsFunc(r.between(x.offset+1, r.to), supersedes)
	})
}
