package mechanism

import (
	"cmp"
	"math/bits"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// blames reports whether the violation can be due to the log of broker n: the violation names it, it is the last to have been elected, or
// it was elected after the named batch was written. Its followers have then taken on its log.
func (s *scene) blames(n id.Node) bool {
	blamed, known := s.blamed[n]
	if !known {
		blamed = s.names(n) || s.here.registeredLeader() == n || s.succeedsWriter(n)
		s.blamed[n] = blamed
	}
	return blamed
}

// succeedsWriter reports whether broker n has led since the named batch was written, in a later leadership than the one that wrote it.
func (s *scene) succeedsWriter(n id.Node) bool {
	write := s.here.last(ownWrite, writesOffset(s.offset()))
	if write == nil {
		return false
	}
	leads := is(func(change typed.PartitionChanged) bool { return change.Leader == n })
	if write.Node == n {
		return s.here.after(write).has(leads, changedBy(event.CleanElection, event.UncleanElection))
	}
	return s.here.after(write).has(leads)
}

// byBlamedBroker selects the events of such brokers.
func (s *scene) byBlamedBroker(e *event.Event) bool { return s.blames(e.Node) }

// onUnmodifiedCluster: the violated cluster runs unmodified Kafka.
func (s *scene) onUnmodifiedCluster() bool { return s.clusters[s.cluster].Unmodified }

// joinsByRefusedRequest: a late copy of a refused request added a blamed broker to the ISR. Its log was behind the leader's, and ended
// at or below the batch that the violation names, if it names one.
func (s *scene) joinsByRefusedRequest() bool {
	return s.here.has(changedBy(event.IsrChange), func(e *event.Event) bool {
		change, earlier := typed.AsPartitionChanged(e), s.here.before(e)
		previous := earlier.last(kind(event.PartitionChanged))
		if previous == nil {
			return false
		}
		joined := change.ISR &^ typed.AsPartitionChanged(previous).ISR
		broker := id.Node(bits.TrailingZeros64(uint64(joined)))
		if joined == 0 || !s.blames(broker) {
			return false
		}
		end, named := earlier.logEnd(broker), s.offset()
		return end < earlier.logEnd(change.Leader) && (named < 0 || end <= named) && s.followsRefusal(change)
	})
}

// followsRefusal reports whether the controller had refused the change, and every request for it that arrived after the refusal had
// been sent before the refused one, or was its duplicate.
func (s *scene) followsRefusal(change typed.PartitionChanged) bool {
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

// resumesAboveNamedOffset: after an unclean election, a blamed follower had an empty log, and so no leader epoch to compare.
// It truncated to the leader's log end, which was above the named batch. That batch was written after the election.
func (s *scene) resumesAboveNamedOffset() bool {
	cut := s.here.last(s.byBlamedBroker, truncated(event.BeyondLeader))
	if cut == nil {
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
	return toLeadersEnd && s.offset() < truncation.LogEnd && s.skipsNewBatch(cut.Node, cut)
}

// fetchesAboveNamedOffset is like resumesAboveNamedOffset, for a follower whose empty log ended inside the leader's. It did not truncate.
func (s *scene) fetchesAboveNamedOffset() bool {
	return s.here.has(kind(event.FetchAnswered), func(e *event.Event) bool {
		fetch := typed.AsFetchAnswered(e)
		if fetch.Fetcher != event.Follower || fetch.Code != wire.OK || fetch.Diverging || fetch.LastFetchedEpoch >= 0 || !s.blames(fetch.To) {
			return false
		}
		earlier := s.here.before(e)
		wasEmpty := earlier.logStart(fetch.To) == fetch.FetchOffset && !earlier.has(by(fetch.To), truncated(event.BeyondLeader))
		return wasEmpty && s.offset() < fetch.FetchOffset && s.skipsNewBatch(fetch.To, e)
	})
}

// skipsNewBatch reports whether the named batch was written after an unclean election that the follower had missed when it resumed, and
// the follower has not copied it since.
func (s *scene) skipsNewBatch(follower id.Node, resumed *event.Event) bool {
	earlier, offset := s.here.before(resumed), s.offset()
	lastHeld := earlier.last(by(follower), kind(event.Appended))
	sinceElection := earlier.after(earlier.after(cmp.Or(lastHeld, earlier.first())).first(uncleanElection))
	return sinceElection.has(ownWrite, writesOffset(offset)) && !s.here.after(resumed).has(by(follower), writesOffset(offset))
}
