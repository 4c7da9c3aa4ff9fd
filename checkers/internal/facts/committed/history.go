package committed

import (
	"slices"
	"sort"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Fate says why a cluster no longer has a batch.
type Fate uint8

// The fates. Only Unexplained is a violation.
const (
	None        Fate = iota
	Deleted          // by retention or DeleteRecords, or with its topic
	Compacted        // a cleaner removed all its records
	CutByStop        // a failover truncated to the last stable offset
	Recopied         // a mirror truncated it, and the source or the active cluster has it
	Trimmed          // a mirror truncated it, and it is below the source's log start offset
	Discarded        // a failback truncated it, and the new source does not have it
	Followed         // a mirror truncated its copy because the source had lost it
	Faulted          // by an unclean election or a power loss on the whole ISR
	Unexplained      // none of the above
)

// Batch is a batch that some replica of the cluster has appended.
type Batch struct {
	*record.Batch
	PrevEnd   int64  // where the preceding batch in that log ended, or -1
	Committed uint64 // the event that first showed it to be committed, or 0
	Acked     uint64 // the event that acknowledged it with acks=all, or 0
	Mirrored  uint64 // the latest event that appended it from a source, or 0
	Replicas  id.Set // those that have ever appended it
	Produced  bool   // a client wrote it to this cluster
	Held      bool   // the newest leader has it
	Withdrawn bool   // the newest leader truncated it before it was committed, and no fault had deposed its writer
	Expired   bool   // the log start offset of some replica has passed it
	Emptied   bool   // the cleaner of some replica has removed all its records

	DeletedBelow int64 // a successful DeleteRecords has deleted its records below this offset

	// Fate is decided when any leader removes the batch. A truncation reaches the ISR gradually, so the next leader may hold the
	// batch again. The fate is cleared only when a high watermark rises above the batch. Until then, a mirrored batch is also
	// Faulted if only a leader that a fault has deposed has committed it.
	Fate Fate
}

// History lists batches by base offset. Batches from diverged logs can share an offset.
type History struct {
	Batches []Batch
	damage  []damage
	// overhang is the end of a forgotten batch that reaches above the base of the first one, which is from a diverged log. It is 0 if
	// there is none.
	overhang int64
}

// SameRecords reports whether two batches hold the same records at the same offsets, ignoring compaction and the fields that a
// mirror may rewrite. Records are unique within a run, so the first one identifies a batch.
func SameRecords(a, b *record.Batch) bool {
	switch {
	case a == b:
		return true
	case a.Compacted() || b.Compacted(): // an empty batch looks like what is left of any other
		return (a.Covers(b) || b.Covers(a)) && (a.Origin == b.Origin || a.Origin.Event == 0 || b.Origin.Event == 0)
	case a.Base != b.Base || a.Last != b.Last || a.Control != b.Control || len(a.Records) != len(b.Records):
		return false
	case len(a.Records) == 0:
		return len(a.States)+len(a.Groups)+len(a.Transactions) == 0 || a.CRC == b.CRC
	}
	return a.Records[0] == b.Records[0]
}

// Same reports whether a and b are one batch, ignoring compaction.
func Same(a, b *record.Batch) bool {
	return a.LeaderEpoch == b.LeaderEpoch && a.ProducerID == b.ProducerID && a.ProducerEpoch == b.ProducerEpoch && SameRecords(a, b)
}

// Below returns the batches that start below offset.
func (h *History) Below(offset int64) []Batch {
	n := len(h.Batches)
	for stop := max(n-3, 0); n > stop; n-- { // most offsets are near the end
		if h.Batches[n-1].Base < offset {
			return h.Batches[:n]
		}
	}
	return h.Batches[:sort.Search(n, func(i int) bool { return h.Batches[i].Base >= offset })]
}

// At returns the batches that start at base.
func (h *History) At(base int64) []Batch {
	from := len(h.Below(base))
	to := from
	for to < len(h.Batches) && h.Batches[to].Base == base {
		to++
	}
	return h.Batches[from:to]
}

// Aborted reports whether b belongs to a transaction that a marker in the newest leader's log aborts.
func (h *History) Aborted(b *record.Batch) bool {
	if !b.Transactional {
		return false
	}
	for _, x := range h.Batches[len(h.Below(b.Last+1)):] {
		if x.Held && x.ProducerID == b.ProducerID && (x.Control == record.Abort || x.Control == record.Commit) {
			return x.Control == record.Abort
		}
	}
	return false
}

// Find returns the entry of b, or nil. It is valid until the next call of Add.
func (h *History) Find(b *record.Batch) *Batch {
	at := h.At(b.Base)
	for i := range at {
		if Same(at[i].Batch, b) {
			return &at[i]
		}
	}
	return nil
}

// Has reports whether some entry has the records of b and satisfies ok.
func (h *History) Has(b *record.Batch, ok func(Batch) bool) bool {
	return slices.ContainsFunc(h.At(b.Base), func(x Batch) bool { return ok(x) && SameRecords(x.Batch, b) })
}

// Holds reports whether the cluster has the records of b.
func (h *History) Holds(b *record.Batch) bool { return h.Has(b, func(x Batch) bool { return x.Held }) }

// Add returns the entry of b, which it creates if necessary.
func (h *History) Add(b *record.Batch, prevEnd int64) *Batch {
	if x := h.Find(b); x != nil {
		x.PrevEnd = min(x.PrevEnd, prevEnd)
		return x
	}
	i := len(h.Below(b.Base + 1))
	h.Batches = slices.Insert(h.Batches, i, Batch{Batch: b, PrevEnd: prevEnd})
	return &h.Batches[i]
}

// Follows reports whether a fetch at offset could have returned x first, because everything in between was deleted or compacted.
func (h *History) Follows(x Batch, offset int64) bool {
	end := x.PrevEnd
	for _, prev := range slices.Backward(h.Below(end)) {
		switch {
		case end <= offset, prev.Last+1 == end && prev.Expired:
			return true
		case prev.Last+1 == end && prev.Emptied:
			end = prev.PrevEnd
		}
	}
	return end <= offset || len(h.Below(end)) == 0
}

// DeleteAll ends an incarnation of the topic. Its batches stay listed, because a mirror may have copies.
func (h *History) DeleteAll() {
	for i := range h.Batches {
		x := &h.Batches[i]
		if x.Held {
			x.Fate = Deleted
		}
		x.Held, x.Acked, x.Produced = false, 0, false
	}
}

// Forget drops the batches that are gone and end below offset.
func (h *History) Forget(offset int64) {
	for len(h.Batches) > 0 && h.Batches[0].Last < offset && !h.Batches[0].Held {
		h.overhang = max(h.overhang, h.Batches[0].Last+1)
		h.Batches = h.Batches[1:]
	}
	if len(h.Batches) == 0 || h.overhang <= h.Batches[0].Base {
		h.overhang = 0
	}
}

// ForgottenBelow returns the offset up to which h may have forgotten batches, or limit if that is lower.
func ForgottenBelow(h *History, limit int64) int64 {
	if len(h.Batches) == 0 {
		return limit
	}
	return min(limit, max(h.Batches[0].Base, h.overhang))
}

// Clone returns an independent copy.
func (h *History) Clone() History {
	return History{slices.Clone(h.Batches), slices.Clip(h.damage), h.overhang}
}

// Digest hashes what later verdicts depend on, without event indexes.
func (h *History) Digest() (sum uint64) {
	for i := range h.Batches {
		if x := &h.Batches[i]; x.Held || x.Withdrawn || x.Committed > 0 || x.Fate != None {
			place := event.Mix(event.Mix(0, uint64(x.PrevEnd)), uint64(x.Origin.Node))
			sum += event.MixBatch(event.Mix(place, uint64(x.Replicas.Len())<<12|uint64(x.Fate)<<7|id.Bit64(x.Mirrored > 0)<<6|
				uint64(x.DeletedBelow)<<21|id.Bit64(x.Withdrawn)<<20|id.Bit64(x.Committed > 0)<<5|id.Bit64(x.Acked > 0)<<4|
				id.Bit64(x.Produced)<<3|id.Bit64(x.Held)<<2|id.Bit64(x.Expired)<<1|id.Bit64(x.Emptied)), x.Batch)
		}
	}
	for _, d := range h.damage {
		sum = event.MixBatch(sum, d.batch)
	}
	return sum + uint64(h.overhang)
}
