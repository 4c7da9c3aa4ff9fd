package runner

import (
	"encoding/binary"
	"iter"
	"maps"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// writes remembers every record of a run and what its producer was told. The ledger cannot serve for this: it forgets
// acknowledgements with a deleted topic, and keeps none for acks=1.
type writes struct {
	list  []write // in the order of the first append
	index map[writeID]int
	open  []int // acknowledged records of transactions that have not ended
}

// writeID identifies a record on every cluster, because mirroring preserves offsets.
type writeID struct {
	partition id.Partition
	offset    int64
	record    record.Record
}

// clusterSet has one bit for each cluster.
type clusterSet uint64

func (s clusterSet) has(c id.Cluster) bool { return s>>c&1 != 0 }

type write struct {
	writeID
	batch     *record.Batch // as first appended
	cluster   id.Cluster    // where it was written
	promised  bool          // acknowledged and, in a transaction, committed
	compacted bool          // some cleaner removed it
	expired   bool          // retention or DeleteRecords removed it from the active cluster
	mirrors   clusterSet    // the clusters that were mirroring the topic when it expired
	copies    clusterSet    // the clusters that have ever appended it
}

// recordsOf yields the records of a batch, which may be nil.
func recordsOf(p id.Partition, b *record.Batch) iter.Seq[writeID] {
	return func(yield func(writeID) bool) {
		for i := 0; b != nil && b.IsData() && i < len(b.Records); i++ {
			if !yield(writeID{p, b.OffsetOf(i), b.Records[i]}) {
				return
			}
		}
	}
}

// of yields the index and the entry of each known record of a batch.
func (w *writes) of(p id.Partition, b *record.Batch) iter.Seq2[int, *write] {
	return func(yield func(int, *write) bool) {
		for x := range recordsOf(p, b) {
			if i, ok := w.index[x]; ok && !yield(i, &w.list[i]) {
				return
			}
		}
	}
}

// promiseInitial counts the committed records of the initial logs as acknowledged by the first writable cluster that has them.
func (w *writes) promiseInitial(l *ledger.Ledger) {
	for i := range w.list {
		x := &w.list[i]
		pt := l.Seek(x.partition)
		for c, cp := range pt.In {
			log := l.StandingLog(pt, id.Cluster(c))
			if !x.promised && !cp.Mirrored && batchWith(log, x) != nil && x.offset < log.HighWatermark {
				x.promised, x.cluster = true, id.Cluster(c)
			}
		}
	}
}

// before takes in a deliberate removal, while the ledger still shows what e removes.
func (w *writes) before(l *ledger.Ledger, e *event.Event) {
	if e.Kind != event.StartMoved && e.Kind != event.Compacted {
		return
	}
	log := l.Log(e.Node, e.Partition)
	switch {
	case log == nil:
	case e.Kind == event.StartMoved:
		w.expire(l, l.Cluster(e.Node), typed.AsStartMoved(e), log)
	default:
		w.compact(typed.AsCompacted(e), log)
	}
}

// compact marks the records that the cleaner removes from a batch.
func (w *writes) compact(compacted typed.Compacted, log *ledger.Shadow) {
	entry := log.At(compacted.BaseOffset)
	if entry == nil {
		return
	}
	left := ledger.Entry{Now: compacted.Batch}
	for _, x := range w.of(compacted.Partition, entry.Now) {
		x.compacted = x.compacted || !left.HoldsAt(x.offset)
	}
}

// expire marks the records that the new log start offset passes, if this is the cluster that has to serve them.
func (w *writes) expire(l *ledger.Ledger, c id.Cluster, moved typed.StartMoved, log *ledger.Shadow) {
	pt := l.Seek(moved.Partition)
	if pt.In[c].Mirrored {
		return
	}
	var mirrors clusterSet
	for other, desired := range l.Topics[pt.Topic].Desired {
		if desired == record.WantMirroring || desired == record.WantPaused || pt.In[other].Mirrored {
			mirrors |= 1 << other
		}
	}
	active := activeCluster(l, pt)
	for i := 0; i < len(log.Log) && log.Log[i].Batch.Base < moved.LogStart; i++ {
		for _, x := range w.of(moved.Partition, log.Log[i].Batch) {
			if x.offset < moved.LogStart && !x.expired && (c == active || active == ledger.NoCluster && c == x.cluster) {
				x.expired, x.mirrors = true, mirrors
			}
		}
	}
}

// after takes in appends and responses, once the ledger has.
func (w *writes) after(l *ledger.Ledger, e *event.Event) {
	switch e.Kind {
	case event.Appended:
		if !l.Topics[l.Seek(e.Partition).Topic].Internal {
			w.appended(typed.AsAppended(e), l.Cluster(e.Node))
		}
	case event.ProduceReturned:
		if result := typed.AsProduceReturned(e); result.Code == wire.OK && l.Was.Closed && l.Was.Op.Acks != 0 {
			b, _ := l.Was.Op.StoredAt(result.BaseOffset, nil)
			w.acknowledged(result, b)
		}
	case event.TransactionReturned:
		if result := typed.AsTransactionReturned(e); result.Code == wire.OK {
			w.ended(result)
		}
	}
}

// acknowledged promises the records of b. Those of a transaction stay open until it ends.
func (w *writes) acknowledged(result typed.ProduceReturned, b *record.Batch) {
	for i, x := range w.of(result.Partition, b) {
		x.cluster = result.Cluster
		if b.Transactional {
			w.open = append(w.open, i)
		} else {
			x.promised = true
		}
	}
}

func (w *writes) appended(appended typed.Appended, c id.Cluster) {
	for x := range recordsOf(appended.Partition, appended.Batch) {
		if _, known := w.index[x]; !known {
			w.index[x] = len(w.list)
			w.list = append(w.list, write{writeID: x, batch: appended.Batch, cluster: c})
		}
		w.list[w.index[x]].copies |= 1 << c
	}
}

// ended settles the records of the transaction that a client has just committed or aborted.
func (w *writes) ended(result typed.TransactionReturned) {
	w.open = slices.DeleteFunc(w.open, func(i int) bool {
		x := &w.list[i]
		own := x.cluster == result.Cluster && x.batch.ProducerID == result.ProducerID && int32(x.batch.ProducerEpoch) == result.ProducerEpoch
		x.promised = own && result.Commit
		return own
	})
}

func (w *writes) clone() *writes {
	if w == nil {
		return nil
	}
	return &writes{slices.Clone(w.list), maps.Clone(w.index), slices.Clone(w.open)}
}

// appendState appends a digest that does not depend on the order of the appends.
func (w *writes) appendState(dst []byte) []byte {
	if w == nil {
		return dst
	}
	digest := func(x *write) uint64 {
		h := event.Mix(event.Mix(event.Mix(uint64(x.partition.Word()), uint64(x.offset)), x.record.Key), x.record.Value)
		flags := uint64(x.cluster)<<3 | id.Bit64(x.promised)<<2 | id.Bit64(x.compacted)<<1 | id.Bit64(x.expired)
		return event.Mix(event.Mix(event.Mix(h, flags), uint64(x.mirrors)), uint64(x.copies))
	}
	var all, open uint64
	for i := range w.list {
		all += digest(&w.list[i])
	}
	for _, i := range w.open {
		open += digest(&w.list[i])
	}
	return binary.LittleEndian.AppendUint64(dst, event.Mix(all, open))
}
