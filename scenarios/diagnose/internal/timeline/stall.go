package timeline

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A partition can have a leader and a full ISR, and still commit nothing: its followers may fetch without ever appending. This file
// records the writes that wait for the high watermark.

// waitingWrite is a batch that a leader has appended for a producer with acks=all, and has not committed.
type waitingWrite struct {
	batch *record.Batch
	since id.Duration
}

// watchWrites follows the writes that wait. A stall is measured before the event ends it, because no event marks its beginning.
func (s *Service) watchWrites(l *ledger.Ledger, e *event.Event) {
	if e.Kind != event.Appended && e.Kind != event.HighWatermark && e.Kind != event.Truncated && e.Kind != event.BecameLeader {
		return
	}
	at, pt := PartitionOn{l.Cluster(e.Node), e.Partition}, l.Seek(e.Partition)
	log := l.Log(e.Node, e.Partition)
	if log == nil || pt.In[at.Cluster].Leader != e.Node || l.Topic(pt).Internal {
		return
	}
	_, stalled := s.stalledSince(at, l.Now)
	if stalled {
		s.measure(l, pt)
	}
	waiting := s.waiting[at]
	if e.Kind == event.Appended && awaitsISR(pt.In[at.Cluster], typed.AsAppended(e)) {
		waiting = append(waiting, waitingWrite{typed.AsAppended(e).Batch, e.At})
	}
	s.waiting[at] = slices.DeleteFunc(waiting, func(w waitingWrite) bool { return w.batch.Last < log.HighWatermark || !log.Mirrors(w.batch) })
	if stalled {
		s.measure(l, pt)
	}
}

// awaitsISR reports whether an append is for a pending produce request with acks=all.
func awaitsISR(cp *ledger.ClusterPart, appended typed.Appended) bool {
	return appended.Origin == event.FromClient && slices.ContainsFunc(cp.Pending, func(o ledger.Op) bool {
		return o.Crc == appended.Batch.CRC && int8(o.Acks) == wire.AcksAll
	})
}

// stalledSince returns when the oldest waiting write of a partition was appended. It is a stall once the write has waited for longer
// than fetch-timeout.
func (s *Service) stalledSince(at PartitionOn, now id.Duration) (since id.Duration, stalled bool) {
	waiting := s.waiting[at]
	if len(waiting) == 0 {
		return 0, false
	}
	return waiting[0].since, now-waiting[0].since > s.run.Layout().Settings.FetchTimeout
}
