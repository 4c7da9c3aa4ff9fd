package plog

import (
	"slices"

	"mirrorsim/model/disk"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
)

// Compact is a pass of the log cleaner. Of the data below the last stable offset the records at the offsets of keep stay;
// with keep nil, the newest of each key, and none of an aborted transaction. Offsets do not change, so that gaps are left.
// Whatever keep says, no record is removed in favour of an uncommitted one.
//
// As in Kafka the newest batch is never touched (the active segment is not cleaned), what is not decided is not (the cleaner
// ends at the last stable offset), and the batch that holds the last sequence of a producer stays without records. With keep
// nil, so does the last batch of the pass (Cleaner.cleanInto). Control batches stay, and so do tombstones: Kafka removes markers
// without records, and tombstones, delete.retention.ms later, which is 24 hours. See [Log.ExpireMarkers].
func (l *Log) Compact(keep []int64, out *node.Effects) {
	n := l.cleanable()
	if n == 0 {
		return
	}
	var kept func(b *record.Batch, i int, offset int64) bool
	if keep == nil {
		kept = l.newestOfKeys(n)
	} else {
		listed := slices.Concat(keep, l.awaitingSuccessor())
		kept = func(_ *record.Batch, _ int, offset int64) bool { return slices.Contains(listed, offset) }
	}
	left := make([]*record.Batch, 0, len(l.files.Batches))
	from, to := int64(-1), l.files.Batches[n-1].Last+1 // not the next batch's: between them may be a gap, and the high watermark
	if keep != nil {
		to = max(to, min(l.HighWatermark(), l.files.End)) // who says what stays knows of the newest batch too, if it is committed
	}
	for k, b := range l.files.Batches[:n] {
		c := b.Compact(func(i int) bool { return kept(b, i, b.OffsetOf(i)) })
		endsPass := keep == nil && k == n-1
		if c.IsData() && c.Raw == nil && c.Size() == 0 && !l.endsProducer(c) && !endsPass {
			c = nil
		} else {
			left = append(left, c)
		}
		if c != b {
			if from < 0 {
				from = b.Base
			}
			to = max(to, l.abortMarker(b)+1)
			l.emitCompacted(b, c, keep == nil, out)
		}
	}
	if from >= 0 {
		l.noteCleaned(from, max(to, l.commitsEnd(from, n)))
		l.swap(n, left)
	}
}

// awaitingSuccessor returns the offset of the newest committed record of each key that has a newer, uncommitted record. That record can
// still be truncated or aborted, so it supersedes nothing. A transaction counts as uncommitted until the last stable offset has passed it.
func (l *Log) awaitingSuccessor() (offsets []int64) {
	stable := l.LastStable()
	hasUncommitted, hasCommitted := map[recordKey]bool{}, map[recordKey]bool{}
	for _, b := range slices.Backward(l.files.Batches) {
		decided := b.Last < stable || !b.Transactional && b.Last < l.HighWatermark()
		if b.Raw != nil || decided && l.aborted(b) {
			continue
		}
		for i := b.Size() - 1; i >= 0; i-- {
			switch key := keyOf(b, i); {
			case !decided:
				hasUncommitted[key] = true
			case !hasCommitted[key]:
				hasCommitted[key] = true
				if hasUncommitted[key] {
					offsets = append(offsets, b.OffsetOf(i))
				}
			}
		}
	}
	return offsets
}

// commitsEnd returns the end of the last COMMIT marker of a transaction that has records in the first n batches, from
// offset from on. Those records supersede older ones only as long as the marker stays.
func (l *Log) commitsEnd(from int64, n int) (end int64) {
	open, first := map[int64]bool{}, l.find(from)
	for i, b := range l.files.Batches[first:] {
		if b.Control == record.Commit && open[b.ProducerID] {
			end = b.Last + 1
		}
		if b.Transactional && (first+i < n || !b.IsData()) {
			open[b.ProducerID] = b.IsData()
		}
	}
	return end
}

// noteCleaned notes that a pass of the cleaner, which knew of what is below to, has removed something from offset from on.
func (l *Log) noteCleaned(from, to int64) {
	if l.files.CleanedTo > 0 {
		from = min(from, l.files.CleanedFrom)
	}
	l.files.CleanedFrom, l.files.CleanedTo = from, max(to, l.files.CleanedTo)
}

// FirstGapToRefill returns where to truncate instead of at offset. If the cleaner has looked beyond offset, that is the first gap at or
// above from and below offset, because the record or ABORT marker that caused the gap may be truncated.
func (l *Log) FirstGapToRefill(from, offset int64) int64 {
	if offset >= l.files.CleanedTo || offset >= l.files.End {
		return offset
	}
	return min(offset, l.FirstGap(from))
}

// cleanable is how many batches the cleaner may look at. It ends at one that it cannot read: Kafka's marks the partition as
// uncleanable (KIP-346). A batch of fewer records gets a CRC of its own, so a bit that has turned round would be hidden in it.
func (l *Log) cleanable() int {
	bound, n := l.LastStable(), 0
	for n < len(l.files.Batches)-1 && l.files.Batches[n].Last < bound && l.files.Batches[n].Intact() {
		n++
	}
	return n
}

// swap replaces the first n batches with the cleaned ones. Kafka cleans only rolled segments, so a segment boundary is
// placed after them. The cleaned segment keeps nothing below the log start offset.
func (l *Log) swap(n int, cleaned []*record.Batch) {
	at := l.files.Batches[n].Base
	state := l.stateAt(at)
	l.rollAt(at, &state)
	l.files.BatchesSynced -= n - len(cleaned)
	l.files.Batches, l.files.Hidden = append(cleaned, l.files.Batches[n:]...), nil
}

// endsProducer tells whether the batch holds the last sequence that is known of its producer.
func (l *Log) endsProducer(b *record.Batch) bool {
	p := l.state.Find(b.ProducerID)
	return p != nil && lastBatchOf(p).Last == b.Last
}

// recordKey is the key by which a record is compacted: that of its record, or the key of its __mirror_state,
// __transaction_state or __consumer_offsets record.
type recordKey struct {
	kind  uint8
	a, b  uint64
	group record.Group
}

func keyOf(b *record.Batch, i int) recordKey {
	switch {
	case len(b.States) > 0:
		s := &b.States[i]
		return recordKey{kind: uint8(s.Kind), a: uint64(s.Mirror), b: uint64(s.Partition.Word())}
	case len(b.Transactions) > 0:
		return recordKey{a: uint64(b.Transactions[i].Client)}
	case len(b.Groups) > 0:
		g := &b.Groups[i]
		if g.Kind == record.GroupMetadata {
			return recordKey{kind: uint8(g.Kind), group: g.Group}
		}
		return recordKey{kind: uint8(g.Kind), group: g.Group, a: uint64(g.Partition.Word())}
	}
	return recordKey{a: b.Records[i].Key}
}

// newestOfKeys returns a test for whether a record is the newest of its key among the first n batches, leaving out aborted ones. Under
// failover-compaction=between, no record supersedes one on the other side of a reset marker.
func (l *Log) newestOfKeys(n int) func(b *record.Batch, i int, offset int64) bool {
	rules, ok := l.rules.(cleanerRules)
	betweenResets := ok && rules.KeepsFailoverValues()
	newest, superseded := map[recordKey]int64{}, map[int64]bool{}
	for _, b := range l.files.Batches[:n] {
		if betweenResets && b.Control == record.MirrorPidReset {
			clear(newest)
		}
		if l.aborted(b) || b.Raw != nil {
			continue
		}
		for i := range b.Size() {
			if older, ok := newest[keyOf(b, i)]; ok {
				superseded[older] = true
			}
			newest[keyOf(b, i)] = b.OffsetOf(i)
		}
	}
	return func(b *record.Batch, _ int, offset int64) bool { return !l.aborted(b) && !superseded[offset] }
}

// aborted tells whether the batch is of a transaction that was aborted. The cleaner knows of a marker wherever it is, also in
// the active segment.
func (l *Log) aborted(b *record.Batch) bool { return l.abortMarker(b) >= 0 }

// abortMarker is the offset of the marker that aborted the batch, -1 if none has.
func (l *Log) abortMarker(b *record.Batch) int64 {
	i := -1
	if b.Transactional {
		i = slices.IndexFunc(l.files.Aborted, func(t disk.Aborted) bool {
			return t.ProducerID == b.ProducerID && t.First <= b.Base && b.Base < t.Last
		})
	}
	if i < 0 {
		return -1
	}
	return l.files.Aborted[i].Last
}

// emitCompacted reports what is left of a batch; left is nil where nothing is.
func (l *Log) emitCompacted(b, left *record.Batch, byKey bool, out *node.Effects) {
	compacted := typed.Compacted{Partition: l.files.ID, BaseOffset: b.Base, End: b.Last + 1, Batch: left, ByKey: byKey}
	if left != nil {
		compacted.RecordsLeft = int32(left.Size())
	}
	out.Report(compacted.Pack())
}
