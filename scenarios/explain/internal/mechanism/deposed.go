package mechanism

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// registeredLeader returns the leader in the metadata log after the events of one partition on one cluster, or id.None.
func (h events) registeredLeader() id.Node {
	registration := h.last(kind(event.PartitionChanged))
	if registration == nil {
		return id.None
	}
	return typed.AsPartitionChanged(registration).Leader
}

// believesItLeads reports whether broker n takes itself for the leader after the events of one partition.
func (h events) believesItLeads(n id.Node) bool {
	role := h.last(by(n), kind(event.BecameLeader, event.BecameFollower, event.Recovered))
	return role != nil && role.Kind == event.BecameLeader
}

// followsUndoneTruncation: the mirror truncated no further than a leader of its source had, and another broker, which never truncated
// the named batch, has since taken over there.
func (s *scene) followsUndoneTruncation() bool {
	removesBatch := truncationOf(s.offset())
	cut := s.cited(s.cites[0])
	if cut == nil || !removesBatch(cut) {
		return false
	}
	fetch := s.on(s.clusterOf(cut.Node)).before(cut).last(kind(event.MirrorFetched), by(cut.Node))
	if fetch == nil {
		return false
	}
	deposed := typed.AsMirrorFetched(fetch).Source
	source := s.on(s.clusterOf(deposed))
	theirs := source.before(cut).last(by(deposed), removesBatch)
	if theirs == nil || !source.before(theirs).believesItLeads(deposed) {
		return false
	}
	successor := source.registeredLeader()
	undone := successor != deposed && !source.after(theirs).has(by(successor), removesBatch)
	return undone && typed.AsTruncated(cut).LogEnd >= typed.AsTruncated(theirs).LogEnd
}

// readsDeposedLeader: after the leader had truncated the skipped offset, the group passed that offset on a deposed leader that had not.
// It read the offset there, or was reset to that broker's log start offset.
func (s *scene) readsDeposedLeader() bool {
	skipped := s.offset()
	reads := s.history.where(s.byNamedNode, is(func(read typed.ConsumerRead) bool {
		return read.Partition == s.partition && read.Cluster == s.cluster
	}))
	e := reads.last(func(e *event.Event) bool {
		read, previous := typed.AsConsumerRead(e), reads.before(e).last()
		continuesAbove := previous != nil && read.From > skipped && typed.AsConsumerRead(previous).To == read.From
		return skipped < read.To && !continuesAbove
	})
	if e == nil {
		return false
	}
	broker, earlier := typed.AsConsumerRead(e).Broker, s.here.before(e)
	cut := earlier.last(truncationOf(skipped), func(x *event.Event) bool { return s.here.before(x).believesItLeads(x.Node) })
	if cut == nil || cut.Node == broker {
		return false
	}
	// The broker may have truncated while its response was in flight. The group has then read an epoch that it no longer has.
	own := earlier.after(cut).first(by(broker), truncationOf(skipped))
	if own != nil && earlier.after(own).has(by(broker), appendedInEpoch(typed.AsConsumerRead(e).LeaderEpoch)) {
		return false
	}
	return earlier.registeredLeader() != broker && !s.resumesFromLoweredOffset(e)
}

// resumesFromLoweredOffset reports whether the group has since replaced the position of a read by an offset that a leader has lowered.
// Such an offset keeps its epoch, from which the consumer must detect the truncation.
func (s *scene) resumesFromLoweredOffset(read *event.Event) bool {
	lowering := s.here.after(read).first(is(func(commit typed.OffsetStored) bool {
		return commit.Origin == record.CommitLower && commit.Group == read.Node
	}))
	return lowering != nil && s.history.after(lowering).has(by(read.Node), is(func(fetch typed.OffsetFetched) bool {
		return fetch.Partition == s.partition && fetch.Cluster == s.cluster && fetch.Offset == typed.AsOffsetStored(lowering).Offset
	}))
}

// asksDeposedCoordinator: the group fetched an offset above the skipped one after its coordinator had lowered it. The response came
// from another broker, which still took itself for the coordinator at that lowering.
func (s *scene) asksDeposedCoordinator() bool {
	skipped := s.offset()
	fetch := s.history.last(s.byNamedNode, is(func(fetch typed.OffsetFetched) bool {
		return fetch.Partition == s.partition && fetch.Cluster == s.cluster && fetch.Offset > skipped
	}))
	lowering := s.here.before(fetch).last(is(func(commit typed.OffsetStored) bool {
		return commit.Origin == record.CommitLower && commit.Group == fetch.Node && commit.Offset <= skipped
	}))
	if lowering == nil {
		return false
	}
	earlier := s.history.before(lowering)
	write := earlier.last(by(lowering.Node), appended(event.FromInternal)) // to the group's partition of __consumer_offsets
	if write == nil {
		return false
	}
	offsets := earlier.where(func(e *event.Event) bool { return e.Partition == write.Partition })
	return offsets.has(kind(event.BecameLeader), by(s.respondingCoordinator(fetch)), func(e *event.Event) bool {
		down := earlier.after(e).has(by(e.Node), kind(event.Crashed))
		return e.Node != lowering.Node && s.clusterOf(e.Node) == s.cluster && !down && offsets.believesItLeads(e.Node)
	})
}

// respondingCoordinator returns the broker whose response an OffsetFetched reports, or id.None.
func (s *scene) respondingCoordinator(fetch *event.Event) id.Node {
	for _, d := range slices.Backward(s.deliveries) {
		if _, ok := d.body.(*wire.OffsetFetchResponse); ok && d.to == fetch.Node && d.at <= fetch.At {
			return d.from
		}
	}
	return id.None
}
