package mechanism

import (
	"cmp"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/wire"
)

// joinsByRefusedRequest: the ISR change that revealed the violation came from a late copy of a request that the controller had refused.
// Every request for it that arrived after the refusal had been sent before the refused one, or was its duplicate.
func (s *scene) joinsByRefusedRequest() bool {
	e := s.revealing()
	if e == nil || e.Kind != event.PartitionChanged {
		return false
	}
	change := typed.AsPartitionChanged(e)
	var later []*wire.AlterPartitionRequest
	for _, sent := range slices.Backward(s.deliveries) {
		req, ok := sent.body.(*wire.AlterPartitionRequest)
		if !ok || sent.from != change.Leader || req.Partition != change.Partition {
			continue
		}
		if req.PartitionEpoch != change.PartitionEpoch-1 || req.ISR != change.ISR {
			continue
		}
		if s.wasIneligible(sent, req) {
			isNewer := func(other *wire.AlterPartitionRequest) bool { return other.Correlation > req.Correlation }
			return len(later) > 0 && !slices.ContainsFunc(later, isNewer)
		}
		later = append(later, req)
	}
	return false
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

// resumesAboveNamedOffset: after an unclean election in an unmodified cluster, the named follower had an empty log, and so no leader epoch
// to compare. It truncated to the leader's log end, which was above the named batch. That batch was written after the election.
func (s *scene) resumesAboveNamedOffset() bool {
	cut := s.here.last(s.byNamedNode, truncated(event.BeyondLeader))
	if cut == nil || !s.clusters[s.cluster].Unmodified {
		return false
	}
	truncation, earlier := typed.AsTruncated(cut), s.here.before(cut)
	refusal := earlier.last(is(func(response typed.FetchAnswered) bool {
		return response.To == cut.Node && response.Code == wire.OffsetOutOfRange
	}))
	if refusal == nil || typed.AsFetchAnswered(refusal).LastFetchedEpoch >= 0 || earlier.logStart(cut.Node) != truncation.LogEndBefore {
		return false
	}
	// The follower may ask for the leader's log end again, which can have grown since the refusal.
	toLeadersEnd := earlier.before(refusal).logEnd(refusal.Node) <= truncation.LogEnd && truncation.LogEnd <= earlier.logEnd(refusal.Node)
	offset, lastHeld := s.offset(), earlier.last(by(cut.Node), kind(event.Appended))
	sinceElection := earlier.after(earlier.after(cmp.Or(lastHeld, earlier.first())).first(uncleanElection))
	isNew := sinceElection.has(ownWrite, writesOffset(offset))
	return toLeadersEnd && isNew && offset < truncation.LogEnd && !s.here.after(cut).has(by(cut.Node), writesOffset(offset))
}
