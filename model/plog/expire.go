package plog

import (
	"slices"

	"mirrorsim/model/disk"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
)

// ExpireMarkers is the cleaner's pass after delete.retention.ms. It removes each COMMIT and ABORT marker whose offset is not in keep,
// if no batch of its transaction is left (CleanedTransactionMetadata). An emptied batch counts, and other control batches stay.
//
// Kafka keeps the header of a producer's last marker until the producer id expires, by default after the same 24 hours. That header
// ends no transaction, so it is left out.
func (l *Log) ExpireMarkers(keep []int64, out *node.Effects) {
	n := l.cleanable()
	var left, expired []*record.Batch
	hasBatches := map[int64]bool{} // by producer id, since its last marker
	for _, b := range l.files.Batches[:n] {
		marker := b.Control == record.Commit || b.Control == record.Abort
		if marker && !hasBatches[b.ProducerID] && !slices.Contains(keep, b.Base) {
			expired = append(expired, b)
			continue
		}
		if left = append(left, b); b.Transactional {
			hasBatches[b.ProducerID] = !marker
		}
	}
	if len(expired) == 0 {
		return
	}
	l.noteCleaned(expired[0].Base, l.HighWatermark())
	l.swap(n, left)
	for _, marker := range expired {
		l.forgetTransaction(marker)
		l.emitCompacted(marker, nil, false, out)
	}
}

// forgetTransaction removes an expired marker's transaction from the aborted transaction index, or consumers would skip the producer's
// later batches. It also removes it from the snapshots, because no replay could end it.
func (l *Log) forgetTransaction(marker *record.Batch) {
	l.files.Aborted = without(l.files.Aborted, func(t disk.Aborted) bool { return t.Last == marker.Base })
	previous := int64(-1) // the producer's previous marker
	for _, b := range l.files.Batches[:l.find(marker.Base)] {
		if b.ProducerID == marker.ProducerID && !b.IsData() {
			previous = b.Base
		}
	}
	l.files.Snapshots = slices.Clone(l.files.Snapshots) // a clone may share the array
	for i, s := range l.files.Snapshots {
		if previous < s.Offset && s.Offset <= marker.Base {
			state := s.State.(*producerState).clone()
			state.Open = slices.DeleteFunc(state.Open, func(t OpenTransaction) bool { return t.ProducerID == marker.ProducerID })
			l.files.Snapshots[i].State = &state
		}
	}
}
