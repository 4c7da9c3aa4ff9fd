package mechanism

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// acknowledgesTruncatedWrite: the leader acknowledged a write that it had received before its alignment, at a truncated offset.
func (a alignment) acknowledgesTruncatedWrite() bool {
	sinceCut := a.later.after(a.cut)
	return sinceCut.has(kind(event.ProduceReturned), func(e *event.Event) bool {
		ack := typed.AsProduceReturned(e)
		return ack.Code == wire.OK && ack.Broker == a.cut.Node && ack.BaseOffset >= a.cutTo &&
			!sinceCut.before(e).has(appended(event.FromClient), by(ack.Broker))
	})
}

// sharesProducerID: two clients wrote to the partition on this cluster with one producer ID.
func (s *scene) sharesProducerID() bool {
	calls := s.history.where(is(func(call typed.ProduceCalled) bool {
		return call.Partition == s.partition && call.Cluster == s.cluster && call.ProducerID != record.NoProducer
	}))
	return calls.has(func(e *event.Event) bool {
		producerID := typed.AsProduceCalled(e).ProducerID
		return calls.has(func(other *event.Event) bool {
			return other.Node != e.Node && typed.AsProduceCalled(other).ProducerID == producerID
		})
	})
}

// aboveLeaderEpoch reports whether the epoch is above the partition's leader epoch at the time of e.
func (s *scene) aboveLeaderEpoch(epoch int32, e *event.Event) bool {
	registration := s.here.before(e).last(kind(event.PartitionChanged))
	return registration != nil && epoch > typed.AsPartitionChanged(registration).LeaderEpoch
}

func (s *scene) mirrorsHigherEpoch() bool {
	return s.here.has(appended(event.FromMirror), func(e *event.Event) bool {
		return s.aboveLeaderEpoch(typed.AsAppended(e).BatchEpoch, e)
	})
}

func (s *scene) syncsHigherEpoch() bool {
	e := s.here.last(kind(event.OffsetStored))
	if e == nil {
		return false
	}
	commit := typed.AsOffsetStored(e)
	return commit.Origin == record.CommitMirror && s.aboveLeaderEpoch(commit.Epoch, e)
}

// resumesGroup: a group member fetched its committed offset of the partition on this cluster.
func (s *scene) resumesGroup() bool {
	return s.history.has(is(func(fetch typed.OffsetFetched) bool {
		return fetch.Partition == s.partition && fetch.Cluster == s.cluster
	}))
}

// keepsOffsetAboveCut: a group had committed an offset that the truncation left beyond the log end.
func (a alignment) keepsOffsetAboveCut() bool {
	return a.truncates() && a.earlier.has(is(func(commit typed.OffsetStored) bool { return commit.Offset > a.cutTo }))
}

// syncsTruncatedOffset: the mirror has copied an offset that the group had committed on the source, before a failback there truncated
// the record below it.
func (s *scene) syncsTruncatedOffset() bool {
	e := s.here.last(kind(event.OffsetStored))
	if e == nil || typed.AsOffsetStored(e).Origin != record.CommitMirror {
		return false
	}
	synced, source := typed.AsOffsetStored(e), s.on(s.ledger.Metadata.SourceCluster(s.cluster, e.Mirror))
	original := source.last(is(func(commit typed.OffsetStored) bool {
		return commit.Group == synced.Group && commit.Offset == synced.Offset && commit.Epoch == synced.Epoch
	}))
	return source.after(source.after(original).first(answeredLookup)).has(truncationOf(synced.Offset - 1))
}

func (s *scene) recreatesTopic() bool {
	return s.here.after(s.here.first(kind(event.TopicRemoved))).has(kind(event.TopicCreated))
}

func (s *scene) namesTransaction() bool { return s.facts.Transaction >= 0 }

// deletesOpenTransaction: the log start offset has passed the first offset of the transaction that the violation names.
func (s *scene) deletesOpenTransaction() bool {
	first := s.facts.Transaction
	return first >= 0 && s.here.has(is(func(move typed.StartMoved) bool { return move.LogStart > first }))
}

// copiesLaterTransaction: a replica copied an ABORT marker and, in the same fetch but not right after it, a transactional batch of
// another producer.
func copiesLaterTransaction(origin event.Origin) fact {
	return func(s *scene) bool {
		aborts := map[id.Node]*event.Event{} // each replica's first one in its latest fetch
		for i := range s.here {
			e := &s.here[i]
			if e.Kind != event.Appended || typed.AsAppended(e).Origin != origin {
				continue
			}
			b, abort := typed.AsAppended(e).Batch, aborts[e.Node]
			sameFetch := abort != nil && abort.At == e.At
			if !sameFetch && b.Control == record.Abort {
				aborts[e.Node] = e
			} else if sameFetch && b.IsData() && b.Transactional {
				if marker := typed.AsAppended(abort).Batch; b.ProducerID != marker.ProducerID && b.Base > marker.Last+1 {
					return true
				}
			}
		}
		return false
	}
}
