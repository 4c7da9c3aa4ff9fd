package clock

import (
	"cmp"
	"slices"

	"mirrorsim/model/record"
)

// seenBatches are the batches of one log that a retention check has read, in offset order.
type seenBatches []*record.Batch

// unseen returns the offsets of the records, or the marker, of b that the check has not read. A truncation can give an offset to another
// record, so the contents are compared too.
func (s seenBatches) unseen(b *record.Batch) []int64 {
	i, found := slices.BinarySearchFunc(s, b.Base, func(x *record.Batch, base int64) int { return cmp.Compare(x.Base, base) })
	if !found || s[i].LeaderEpoch != b.LeaderEpoch {
		return offsetsOf(b)
	}
	seen := s[i]
	switch {
	case seen.CRC == b.CRC: // also if the disk has corrupted b
		return nil
	case len(b.Records) == 0:
		return offsetsOf(b)
	}
	read := map[int64]record.Record{} // compaction or a refill may have changed only a part of the batch
	for k, r := range seen.Records {
		read[seen.OffsetOf(k)] = r
	}
	var offsets []int64
	for k, r := range b.Records {
		if old, ok := read[b.OffsetOf(k)]; !ok || old != r {
			offsets = append(offsets, b.OffsetOf(k))
		}
	}
	return offsets
}

// lacks reports whether b has anything that the check has not read.
func (s seenBatches) lacks(b *record.Batch) bool { return len(s.unseen(b)) > 0 }

// unseenIn returns the unseen offsets of a whole log.
func (s seenBatches) unseenIn(log []*record.Batch) (offsets []int64) {
	for _, b := range log {
		offsets = append(offsets, s.unseen(b)...)
	}
	return offsets
}

// offsetsOf returns the offsets of the records, or the marker, of b.
func offsetsOf(b *record.Batch) []int64 {
	if !b.IsData() {
		return []int64{b.Base}
	}
	offsets := make([]int64, b.Size())
	for k := range offsets {
		offsets[k] = b.OffsetOf(k)
	}
	return offsets
}
