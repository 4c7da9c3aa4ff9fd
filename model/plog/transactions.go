package plog

import (
	"slices"

	"mirrorsim/model/disk"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// OpenTransaction is a transaction whose marker the log does not hold. A marker that ends it carries its producer id
// and epoch, and the coordinator epoch of the producer's entry, 0 if there is none (section 7 of the design).
type OpenTransaction = kip1279.OpenTransaction

// transaction is one that a marker ended.
type transaction struct {
	start, marker int64
}

// OpenTransactions is the open transactions by ascending producer id, nil if there is none. The caller may append
// markers while it goes through them.
func (l *Log) OpenTransactions() []OpenTransaction {
	if len(l.state.Open) == 0 {
		return nil
	}
	return slices.Clone(l.state.Open)
}

// InTransaction tells whether the producer has an open transaction here, begun above the newest reset, in that epoch.
func (l *Log) InTransaction(producerID int64, producerEpoch int16) bool {
	t := l.state.Current(producerID)
	return t != nil && t.ProducerEpoch == producerEpoch
}

// CheckMarker validates a coordinator's marker before a leader appends it. A coordinator raises the producer epoch with
// every marker (KIP-890), so a marker with the epoch of the open transaction belongs to an earlier one (KIP-1228). The
// code is OK, InvalidProducerEpoch or TransactionCoordinatorFenced. repeat is always false: Kafka does not deduplicate
// markers, and appends a retried one again.
func (l *Log) CheckMarker(producerID int64, producerEpoch int16, coordinatorEpoch int32) (repeat bool, code wire.Code) {
	switch p := l.state.Find(producerID); {
	case p == nil:
	case producerEpoch < p.Epoch, l.InTransaction(producerID, producerEpoch):
		return false, wire.InvalidProducerEpoch
	case coordinatorEpoch < p.CoordinatorEpoch:
		return false, wire.TransactionCoordinatorFenced
	}
	return false, wire.OK
}

// apply folds the newest batch into what the log derives, and reports a reset with the entries that are really left.
func (l *Log) apply(b *record.Batch, out *node.Effects) {
	for _, t := range l.applyToProducers(b) {
		if t.Aborted {
			entry := disk.Aborted{ProducerID: t.ProducerID, First: t.Start, Last: t.Marker, LastStable: l.state.LastStable(t.Marker + 1)}
			l.files.Aborted = append(l.files.Aborted, entry)
		}
	}
	if b.Control == record.MirrorPidReset {
		out.Report(typed.ProducersReset{Partition: l.files.ID, Offset: b.Base, Entries: int32(len(l.state.Producers))}.Pack())
	}
}

// applyToProducers returns the transactions that b ends. One that a COMMIT or ABORT marker ends holds back the last stable offset
// until the marker is replicated.
func (l *Log) applyToProducers(b *record.Batch) []kip1279.EndedTransaction {
	ended := l.state.apply(b, l.rules)
	if len(ended) > 0 && b.Control != record.MirrorPidReset {
		l.unreplicated = append(l.unreplicated, transaction{ended[0].Start, b.Base})
	}
	return ended
}

// StableEnd returns where a read_committed fetch at offset from has to end: at the last stable offset, or after a reset marker that
// has aborted a transaction. Within one response, a consumer skips the producer's batches until it sees an ABORT marker.
func (l *Log) StableEnd(from int64) int64 {
	end := l.LastStable()
	for _, t := range slices.Backward(l.files.Aborted) {
		if t.Last < from {
			break
		}
		if i := l.find(t.Last); i < len(l.files.Batches) && l.files.Batches[i].Control == record.MirrorPidReset {
			end = min(end, t.Last+1)
		}
	}
	return end
}
