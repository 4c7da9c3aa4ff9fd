package mechanism

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/wire"
)

// joinsByRefusedRequest: the ISR change that revealed the violation came from a request that the controller had refused before.
func (s *scene) joinsByRefusedRequest() bool {
	e := s.revealing()
	if e == nil || e.Kind != event.PartitionChanged {
		return false
	}
	change := typed.AsPartitionChanged(e)
	return slices.ContainsFunc(s.deliveries, func(sent delivery) bool {
		req, ok := sent.body.(*wire.AlterPartitionRequest)
		if !ok || sent.from != change.Leader || req.Partition != change.Partition {
			return false
		}
		return req.PartitionEpoch == change.PartitionEpoch-1 && req.ISR == change.ISR && s.wasIneligible(sent, req)
	})
}

// wasIneligible reports whether the leader received INELIGIBLE_REPLICA for this delivery of req.
func (s *scene) wasIneligible(sent delivery, req *wire.AlterPartitionRequest) bool {
	return slices.ContainsFunc(s.deliveries, func(d delivery) bool {
		res, ok := d.body.(*wire.AlterPartitionResponse)
		if !ok || d.to != sent.from || d.at < sent.at {
			return false
		}
		return res.Partition == req.Partition && res.Correlation == req.Correlation && res.Code == wire.IneligibleReplica
	})
}

// resumesAboveNamedOffset: after an unclean election in an unmodified cluster, the named follower had no leader epoch to compare.
// It truncated to the leader's log end, which was below its own log start and above the named offset.
func (s *scene) resumesAboveNamedOffset() bool {
	cut := s.here.last(s.byNamedNode, truncated(event.BeyondLeader))
	if cut == nil || !s.clusters[s.cluster].Unmodified || !s.here.before(cut).has(uncleanElection) {
		return false
	}
	end := typed.AsTruncated(cut).LogEnd
	refusal := s.here.before(cut).last(is(func(response typed.FetchAnswered) bool { return response.To == cut.Node }))
	startedAbove := s.here.before(cut).has(by(cut.Node), is(func(move typed.StartMoved) bool { return move.LogStart >= end }))
	return refusal != nil && typed.AsFetchAnswered(refusal).LastFetchedEpoch < 0 && startedAbove && s.offset() < end
}
