package mechanism

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// acknowledgesTruncatedWrite: the leader acknowledged a write that it had received before its alignment, at a truncated offset.
func (a alignment) acknowledgesTruncatedWrite() bool {
	return a.later.after(a.cut).has(kind(event.ProduceReturned), func(e *event.Event) bool {
		return wire.Code(e.To) == wire.OK && e.Peer == a.cut.Node && e.Offset >= a.cut.Offset &&
			!a.later.after(a.cut).before(e).has(because(event.Appended, event.FromClient), by(e.Peer))
	})
}

// sharesProducerID: two clients wrote to the partition on this cluster with one producer ID.
func (s *scene) sharesProducerID() bool {
	calls := s.history.where(kind(event.ProduceCalled), func(e *event.Event) bool {
		return e.Partition == s.partition && id.Cluster(e.From) == s.cluster && e.ProducerID != record.NoProducer
	})
	return calls.has(func(e *event.Event) bool {
		return calls.has(func(other *event.Event) bool { return other.ProducerID == e.ProducerID && other.Node != e.Node })
	})
}

// aboveLeaderEpoch selects the events whose batch epoch is above the partition's leader epoch at that time.
func (s *scene) aboveLeaderEpoch(e *event.Event) bool {
	registration := s.here.before(e).last(kind(event.PartitionChanged))
	return registration != nil && e.BatchEpoch > registration.LeaderEpoch
}

func (s *scene) mirrorsHigherEpoch() bool {
	return s.here.has(because(event.Appended, event.FromMirror), s.aboveLeaderEpoch)
}

func (s *scene) syncsHigherEpoch() bool {
	offset := s.here.last(kind(event.OffsetStored))
	return offset != nil && record.CommitOrigin(offset.Cause) == record.CommitMirror && s.aboveLeaderEpoch(offset)
}

// resumesGroup: a group member fetched its committed offset of the partition on this cluster.
func (s *scene) resumesGroup() bool {
	return s.history.has(kind(event.OffsetFetched), func(e *event.Event) bool {
		return e.Partition == s.partition && id.Cluster(e.From) == s.cluster
	})
}

// keepsOffsetAboveCut: a group had committed an offset that the truncation left beyond the log end.
func (a alignment) keepsOffsetAboveCut() bool {
	return a.truncates() && a.earlier.has(kind(event.OffsetStored), func(e *event.Event) bool { return e.Offset > a.cut.Offset })
}

func (s *scene) recreatesTopic() bool {
	return s.here.after(s.here.first(kind(event.TopicRemoved))).has(kind(event.TopicCreated))
}

// deletesOpenTransaction: the log start offset has passed the first offset of the transaction that the sentence names.
func (s *scene) deletesOpenTransaction() bool {
	first := s.number(transactionOffset)
	return first >= 0 && s.here.has(kind(event.StartMoved), func(e *event.Event) bool { return e.Offset > first })
}
