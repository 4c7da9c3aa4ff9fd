package outside

import (
	"slices"
	"sort"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/model/event"
	"mirrorsim/model/record"
)

// Observed returns the index of the later of the two events that contradict each other. No damage after it can have caused the anomaly.
func (a *Anomaly) Observed() uint64 { return a.Violation.Events[1] }

// dependsOn adds to what the anomaly's class depends on. Earlier damage to any of it excuses the anomaly.
func (a *Anomaly) dependsOn(dependencies ...depend.Dependency) *Anomaly {
	for _, d := range dependencies {
		a.DependsOn = append(a.DependsOn, depend.AsOf(d, a.Observed()))
	}
	return a
}

func (p place) stored() depend.Place { return depend.At(p.cluster, p.partition) }

// stateOf is the transaction state of the producer of s, on the cluster to which it sent s.
func (h *history) stateOf(s *send) depend.Dependency {
	return s.stored().TransactionalID(h.events[s.called].Node)
}

// outcomesOf is the transactions that decide whether a consumer gets x and a cleaner keeps it: its own, and those of later records
// of its key.
func (p place) outcomesOf(x entry) []depend.Dependency {
	return []depend.Dependency{
		p.stored().Writers(committed.Record(x.record.Key, x.record.Value)),
		p.stored().Writers(committed.Supersedes(x.record.Key, x.offset)),
	}
}

// transactionAt is the transaction that holds the last stable offset of a whole log at offset. If the log no longer shows its first
// batch, it can be that of any producer of the partition.
func (r *read) transactionAt(offset int64) depend.Dependency {
	if b := r.batchAt(offset); b != nil && offset >= r.firstKnown() {
		return r.stored().Writers(committed.Is(b))
	}
	return r.stored().Producers()
}

// stopsSince is the mirror state of r's partition since a stop first had to abort the open transaction at offset. The stop may skip that
// if its state is lost. A state that was lost and stored again before then, as while the partition was mirroring, does not count.
func (h *history) stopsSince(r *read, offset int64) depend.Dependency {
	sent := h.firstSendAt(r, offset)
	stopWantedBy := func(to int) bool {
		return slices.ContainsFunc(h.Mirrors, func(m Mirror) bool {
			return h.may(desiredKey(&m, r.partition.Topic), sent, to, is(record.WantStopped))
		})
	}
	began := sent + sort.Search(h.end()-sent, func(i int) bool { return stopWantedBy(sent + i) })
	return depend.Since(r.stored().MirrorStates(), h.events[began].Index)
}

// firstSendAt returns the position of the first send that can have written the batch at offset, or 0 if there is none. If the log no
// longer shows the batch's records, any transactional send to the partition can have.
func (h *history) firstSendAt(r *read, offset int64) int {
	candidates := h.sends
	if b := r.batchAt(offset); b != nil && offset >= r.firstKnown() && len(b.Records) > 0 {
		candidates = h.sendsOf[b.Records[0]]
	}
	for _, s := range candidates {
		if s.partition == r.partition && s.batch.Transactional {
			return s.called
		}
	}
	return 0
}

// producerStateAt selects the batches that make up the transaction of transactionAt.
func (r *read) producerStateAt(offset int64) committed.Evidence {
	if b := r.batchAt(offset); b != nil && offset >= r.firstKnown() {
		return committed.ProducerState(b.ProducerID)
	}
	return committed.Transactions
}

// concerns names the batches on which the anomaly depends, however early they were damaged.
func (a *Anomaly) concerns(batches ...committed.Evidence) *Anomaly {
	a.Batches = committed.Either(batches...)
	return a
}

// concernsOffset names what decides whether r has x: that record, the one that r has in its place, and any batch that has been at its
// offset since the anomaly began. Call it after since.
func (a *Anomaly) concernsOffset(r *read, x entry) *Anomaly {
	a.concerns(committed.RecordAt(x.offset, x.record))
	for _, other := range r.between(x.offset, x.offset+1) {
		a.concerns(a.Batches, committed.RecordAt(x.offset, other.record))
	}
	return a.dependsOn(depend.Since(r.stored().Log(committed.Offsets(x.offset, x.offset)), a.Began))
}

// since says that the anomaly's operation began with an event before the two that contradict each other.
func (a *Anomaly) since(began *event.Event) *Anomaly {
	a.Began = min(a.Began, began.Index)
	return a
}

// comparedWith adds the log that the anomaly's own was compared with. It may be on a cluster that has only copied from that one. Call it
// after concerns and since.
func (a *Anomaly) comparedWith(other place) *Anomaly {
	at := other.stored()
	if a.Class == Derived {
		a.dependsOn(depend.Since(at.Log(committed.Any), a.Began))
	}
	return a.dependsOn(at.Log(a.Batches), depend.Since(at.MirrorStates(), a.Began))
}
