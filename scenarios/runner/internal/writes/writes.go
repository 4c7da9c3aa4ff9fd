package writes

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

// Tracker remembers every record of a run and what its producer was told. The ledger cannot serve for this: it forgets
// acknowledgements with a deleted topic, and keeps none for acks=1.
type Tracker struct {
	list  []Write // in the order of the first append
	index map[ID]int
	open  []int // acknowledged records of transactions that have not ended
}

// NewTracker returns a Tracker that has seen no record.
func NewTracker() *Tracker { return &Tracker{index: map[ID]int{}} }

// ID identifies a record on every cluster, because mirroring preserves offsets.
type ID struct {
	Partition id.Partition
	Offset    int64
	Record    record.Record
}

// clusterSet has one bit for each cluster.
type clusterSet uint64

func (s clusterSet) has(c id.Cluster) bool { return s>>c&1 != 0 }

// Write is one record and what has happened to it.
type Write struct {
	ID
	batch     *record.Batch // as first appended
	Cluster   id.Cluster    // where it was written
	promised  bool          // acknowledged and, in a transaction, committed
	compacted bool          // some cleaner removed it
	expired   bool          // retention or DeleteRecords removed it from the active cluster
	mirrors   clusterSet    // the clusters that were mirroring the topic when it expired
	copies    clusterSet    // the clusters that have ever appended it
}

// recordsOf yields the records of a batch, which may be nil.
func recordsOf(p id.Partition, b *record.Batch) iter.Seq[ID] {
	return func(yield func(ID) bool) {
		for i := 0; b != nil && b.IsData() && i < len(b.Records); i++ {
			if !yield(ID{p, b.OffsetOf(i), b.Records[i]}) {
				return
			}
		}
	}
}

// of yields the index and the entry of each known record of a batch.
func (w *Tracker) of(p id.Partition, b *record.Batch) iter.Seq2[int, *Write] {
	return func(yield func(int, *Write) bool) {
		for x := range recordsOf(p, b) {
			if i, ok := w.index[x]; ok && !yield(i, &w.list[i]) {
				return
			}
		}
	}
}

// Promised returns the records that were acknowledged and, in a transaction, committed, in the order of their first append.
func (w *Tracker) Promised() (promised []*Write) {
	for i := range w.list {
		if w.list[i].promised {
			promised = append(promised, &w.list[i])
		}
	}
	return promised
}

// PromiseInitial counts the committed records of the initial logs as acknowledged by the first writable cluster that has them.
func (w *Tracker) PromiseInitial(l *ledger.Ledger) {
	for i := range w.list {
		x := &w.list[i]
		pt := l.Seek(x.Partition)
		for c, cp := range pt.In {
			log := l.StandingLog(pt, id.Cluster(c))
			if !x.promised && !cp.Mirrored && batchWith(log, x) != nil && x.Offset < log.HighWatermark {
				x.promised, x.Cluster = true, id.Cluster(c)
			}
		}
	}
}

// Before takes in a deliberate removal, while the ledger still shows what e removes.
func (w *Tracker) Before(l *ledger.Ledger, e *event.Event) {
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
func (w *Tracker) compact(compacted typed.Compacted, log *ledger.Shadow) {
	entry := log.At(compacted.BaseOffset)
	if entry == nil {
		return
	}
	left := ledger.Entry{Now: compacted.Batch}
	for _, x := range w.of(compacted.Partition, entry.Now) {
		x.compacted = x.compacted || !left.HoldsAt(x.Offset)
	}
}

// expire marks the records that the new log start offset passes, if this is the cluster that has to serve them.
func (w *Tracker) expire(l *ledger.Ledger, c id.Cluster, moved typed.StartMoved, log *ledger.Shadow) {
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
			if x.Offset < moved.LogStart && !x.expired && (c == active || active == ledger.NoCluster && c == x.Cluster) {
				x.expired, x.mirrors = true, mirrors
			}
		}
	}
}

// After takes in appends and responses, once the ledger has.
func (w *Tracker) After(l *ledger.Ledger, e *event.Event) {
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
func (w *Tracker) acknowledged(result typed.ProduceReturned, b *record.Batch) {
	for i, x := range w.of(result.Partition, b) {
		x.Cluster = result.Cluster
		if b.Transactional {
			w.open = append(w.open, i)
		} else {
			x.promised = true
		}
	}
}

func (w *Tracker) appended(appended typed.Appended, c id.Cluster) {
	for x := range recordsOf(appended.Partition, appended.Batch) {
		if _, known := w.index[x]; !known {
			w.index[x] = len(w.list)
			w.list = append(w.list, Write{ID: x, batch: appended.Batch, Cluster: c})
		}
		w.list[w.index[x]].copies |= 1 << c
	}
}

// ended settles the records of the transaction that a client has just committed or aborted.
func (w *Tracker) ended(result typed.TransactionReturned) {
	w.open = slices.DeleteFunc(w.open, func(i int) bool {
		x := &w.list[i]
		own := x.Cluster == result.Cluster && x.batch.ProducerID == result.ProducerID && int32(x.batch.ProducerEpoch) == result.ProducerEpoch
		x.promised = own && result.Commit
		return own
	})
}

// Clone returns a copy for a fork. The copy of nil is nil.
func (w *Tracker) Clone() *Tracker {
	if w == nil {
		return nil
	}
	return &Tracker{slices.Clone(w.list), maps.Clone(w.index), slices.Clone(w.open)}
}

// AppendState appends a digest that does not depend on the order of the appends.
func (w *Tracker) AppendState(dst []byte) []byte {
	if w == nil {
		return dst
	}
	digest := func(x *Write) uint64 {
		h := event.Mix(event.Mix(event.Mix(uint64(x.Partition.Word()), uint64(x.Offset)), x.Record.Key), x.Record.Value)
		flags := uint64(x.Cluster)<<3 | id.Bit64(x.promised)<<2 | id.Bit64(x.compacted)<<1 | id.Bit64(x.expired)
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
