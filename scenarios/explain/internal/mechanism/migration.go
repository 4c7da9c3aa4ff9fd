package mechanism

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// revealing returns the event at which the checker found the violation, or nil.
func (s *scene) revealing() *event.Event { return s.cited(s.cites[1]) }

// hasUnmodifiedSource: the revealing event belongs to a mirror whose source runs unmodified Kafka.
func (s *scene) hasUnmodifiedSource() bool {
	e := s.revealing()
	if e == nil {
		return false
	}
	source := s.ledger.Metadata.SourceCluster(s.clusterOf(e.Node), e.Mirror)
	return int(source) < len(s.clusters) && s.clusters[source].Unmodified
}

// syncsOf selects the completed metadata syncs of the mirror to which the event belongs.
func (s *scene) syncsOf(of *event.Event) test {
	return func(e *event.Event) bool {
		return e.Kind == event.MirrorSynced && e.Mirror == of.Mirror && s.clusterOf(e.Node) == s.clusterOf(of.Node)
	}
}

// syncWasHeldUp: a fault has delayed or repeated a message, or two brokers have run the mirror's sync. Without either, syncs are applied
// in the order in which they read the source.
func (s *scene) syncWasHeldUp() bool {
	syncs := s.history.where(s.syncsOf(s.revealing()))
	moved := syncs.has(func(e *event.Event) bool { return e.Node != syncs[0].Node })
	return moved || s.history.has(is(func(caught typed.Caught) bool { return caught.Became != event.Lost }))
}

// delivery is a message that a recognizer needs, because no event says who sent it or what it carried.
type delivery struct {
	sent, at id.Duration
	from, to id.Node
	body     wire.Body
}

// writesWhatItRead: the broker that sent the revealing write had the value from the last response that it had asked the source for. A
// broker's correlation ids give the order of its requests. The writes of ACLs are not recorded, so any response with the ACL counts.
func (s *scene) writesWhatItRead() bool {
	write := s.revealing()
	if write == nil {
		return false
	}
	if write.Kind == event.AclChanged {
		return slices.ContainsFunc(s.deliveries, func(d delivery) bool {
			return s.clusterOf(d.to) == s.clusterOf(write.Node) && d.reports(write)
		})
	}
	request, found := s.requestFor(write)
	if !found {
		return false
	}
	var reads []sourceRead
	for _, d := range request.earlier {
		correlation, ok := d.reads(write)
		fromSource := d.to == request.from && s.clusterOf(d.from) != s.clusterOf(d.to)
		if ok && fromSource && correlation < request.correlation && d.at <= request.sent {
			reads = append(reads, sourceRead{d, correlation})
		}
	}
	return slices.ContainsFunc(reads, func(read sourceRead) bool {
		return read.reports(write) && !slices.ContainsFunc(reads, read.isReplacedBy)
	})
}

// sourceRead is a source broker's response to a sync.
type sourceRead struct {
	delivery
	correlation uint32
}

// isReplacedBy reports whether a sync must prefer the later response. Partitions that align at once each ask their own source broker
// for the configs, so neither of two such responses that are in flight together replaces the other.
func (r sourceRead) isReplacedBy(later sourceRead) bool {
	_, hasConfigs := r.body.(*wire.DescribeConfigsResponse)
	concurrent := hasConfigs && r.from != later.from && r.at > later.sent
	return later.correlation > r.correlation && !concurrent
}

// syncRequest is the request with which a sync has written a config or a group's offset.
type syncRequest struct {
	delivery
	correlation uint32
	earlier     []delivery // all that arrived before it
}

// requestFor returns the last request that asked for a write.
func (s *scene) requestFor(write *event.Event) (request syncRequest, found bool) {
	for i, d := range slices.Backward(s.deliveries) {
		if correlation, ok := d.requests(write); ok && s.clusterOf(d.to) == s.clusterOf(write.Node) {
			return syncRequest{d, correlation, s.deliveries[:i]}, true
		}
	}
	return syncRequest{}, false
}

// requests returns the correlation id of d, if it is a sync's request for the write of a config or of a group's offset.
func (d delivery) requests(write *event.Event) (correlation uint32, ok bool) {
	switch req := d.body.(type) {
	case *wire.IncrementalAlterConfigsRequest:
		return req.Correlation, write.Kind == event.ConfigChanged && req.Mirror == write.Mirror && hasConfig(req.Changes, write)
	case *wire.OffsetCommitRequest:
		commit, ok := typed.Unpack(write).(typed.OffsetCommitted)
		same := req.Mirror == commit.Mirror && req.Group.Client == commit.Group && req.Partition == commit.Partition
		return req.Correlation, ok && same && req.Offset == commit.Offset
	}
	return 0, false
}

// reads returns the correlation id of d, if it is a response with the topic's configs or the group's offsets that the write concerns.
func (d delivery) reads(write *event.Event) (correlation uint32, ok bool) {
	switch res := d.body.(type) {
	case *wire.DescribeConfigsResponse:
		change, ok := typed.Unpack(write).(typed.ConfigChanged)
		return res.Correlation, ok && slices.ContainsFunc(res.Configs, func(c wire.TopicConfig) bool { return c.Topic == change.Topic })
	case *wire.OffsetFetchResponse:
		commit, ok := typed.Unpack(write).(typed.OffsetCommitted)
		return res.Correlation, ok && res.Offsets != nil && res.Group.Client == commit.Group
	}
	return 0, false
}

// sourceReportedReplacedValue: the sync wrote a value that a source broker reported after its cluster had replaced that value. The broker
// had stale metadata, or its response was overtaken.
func (s *scene) sourceReportedReplacedValue() bool {
	replaced, write := s.cited(s.cites[0]), s.revealing()
	return replaced != nil && slices.ContainsFunc(s.deliveries, func(d delivery) bool {
		return d.at > replaced.At && s.clusterOf(d.from) == s.clusterOf(replaced.Node) && s.clusterOf(d.to) == s.clusterOf(write.Node) &&
			d.reports(write)
	})
}

// configWriteWasOvertaken: a broker read the value from the source and sent the write, and it or another broker had read the source's
// configs again by the time that the write arrived. A broker's correlation ids give the order in which it sent its requests.
func (s *scene) configWriteWasOvertaken() bool {
	write := s.revealing()
	if write.Kind != event.ConfigChanged {
		return false
	}
	request, found := s.requestFor(write)
	if !found {
		return false
	}
	var readBefore, readAgain bool
	for _, d := range request.earlier {
		switch res, ok := d.body.(*wire.DescribeConfigsResponse); {
		case !ok || s.clusterOf(d.to) != s.clusterOf(request.from):
		case d.to != request.from || res.Correlation > request.correlation:
			readAgain = true
		case d.reports(write):
			readBefore, readAgain = true, false
		}
	}
	return readBefore && readAgain
}

// reports tells whether d is a response that has the config, ACL or group offset as the event has set it.
func (d delivery) reports(write *event.Event) bool {
	switch res := d.body.(type) {
	case *wire.DescribeConfigsResponse:
		return write.Kind == event.ConfigChanged && hasConfig(res.Configs, write)
	case *wire.DescribeAclsResponse:
		change, ok := typed.Unpack(write).(typed.AclChanged)
		return ok && slices.ContainsFunc(res.Acls, func(a record.Acl) bool { return a.Word() == change.ACL }) == change.Added
	case *wire.OffsetFetchResponse:
		commit, ok := typed.Unpack(write).(typed.OffsetCommitted)
		isCopied := func(c wire.CommittedOffset) bool { return c.Partition == commit.Partition && c.Offset == commit.Offset }
		return ok && res.Offsets != nil && res.Group.Client == commit.Group && slices.ContainsFunc(*res.Offsets, isCopied)
	}
	return false
}

// hasConfig reports whether configs has the value that a ConfigChanged has set.
func hasConfig(configs []wire.TopicConfig, write *event.Event) bool {
	c := typed.AsConfigChanged(write)
	return slices.Contains(configs, wire.TopicConfig{Topic: c.Topic, Key: c.Config.String(), Value: record.ConfigText(c.Config, c.Value)})
}

// lostLeaderOnUnmodifiedCluster: on a cluster that runs unmodified Kafka, min.insync.replicas changed while the violated partition had no
// leader, and it has had none since. That is the violated cluster, or one that it is to mirror, directly or through others.
func (s *scene) lostLeaderOnUnmodifiedCluster() bool {
	c := s.cluster
	for range s.clusters {
		h := s.on(c)
		if h.registeredLeader() == id.None {
			return s.clusters[c].Unmodified && h.minISRChangedWithoutLeader()
		}
		intent := h.last(kind(event.IntentChanged))
		if intent == nil || desired(record.WantStopped)(intent) || desired(record.WantNone)(intent) {
			return false
		}
		if c = s.ledger.Metadata.SourceCluster(c, intent.Mirror); int(c) >= len(s.clusters) {
			return false
		}
	}
	return false
}

// transactionLostALeader: that holds for a partition of the named client's last transaction, which can then take no marker.
func (s *scene) transactionLostALeader() bool {
	var partitions []id.Partition
	for _, e := range s.here.where(kind(event.Appended)) {
		for _, t := range typed.AsAppended(&e).Batch.Transactions {
			if s.names(t.Client) && len(t.Partitions) > 0 {
				partitions = t.Partitions
			}
		}
	}
	return slices.ContainsFunc(partitions, func(p id.Partition) bool { return s.at(s.cluster, p).lostLeaderOnUnmodifiedCluster() })
}

// awaitsConfirmingFetch: the leader has fetched since its last lookup, and its alignment has not finished.
func (s *scene) awaitsConfirmingFetch() bool {
	since := s.here.after(s.here.last(answeredLookup))
	return s.stuckInAlignment() && since.has(kind(event.MirrorFetchStarted)) && !since.has(kind(event.Aligned))
}

// asksUnmodifiedSourceForOwnEpoch: an unclean election brought back a batch that the cluster had written itself, a later stop took that
// batch for a mirrored one, and the source runs unmodified Kafka, which cannot say where a foreign epoch diverges. The leader's last
// fetch names that batch's epoch.
func (s *scene) asksUnmodifiedSourceForOwnEpoch() bool {
	lookup := s.here.last(answeredLookup)
	if lookup == nil || !s.clusters[s.sourceOf(lookup)].Unmodified {
		return false
	}
	elected := s.here.before(lookup).last(uncleanElection)
	fetch := s.lastResponseToMirror(s.sourceOf(lookup))
	if elected == nil || fetch == nil {
		return false
	}
	return s.keptOwnBatch(elected, typed.AsFetchAnswered(fetch).LastFetchedEpoch) != nil && s.here.after(elected).has(stopped)
}

// mirrorsFromOwnEpoch: an unclean election chose a replica that had missed the alignment, and still has a batch that the cluster wrote
// itself. The leader's last fetch names that batch's epoch, which an unmodified source answers with OFFSET_OUT_OF_RANGE.
func (s *scene) mirrorsFromOwnEpoch() bool {
	lookup := s.here.last(answeredLookup)
	if lookup == nil || !s.clusters[s.sourceOf(lookup)].Unmodified {
		return false
	}
	fetch := s.lastResponseToMirror(s.sourceOf(lookup))
	if fetch == nil {
		return false
	}
	response := typed.AsFetchAnswered(fetch)
	if response.Code != wire.OffsetOutOfRange || response.To != s.here.registeredLeader() {
		return false
	}
	aligned := s.here.after(lookup).first(kind(event.Aligned))
	return s.here.after(aligned).before(fetch).has(uncleanElection, func(elected *event.Event) bool {
		write := s.keptOwnBatch(elected, response.LastFetchedEpoch)
		return write != nil && write.Index < aligned.Index && write.Node != aligned.Node
	})
}

// lastResponseToMirror returns the source's last response to a mirror fetch of the violated cluster, or nil.
func (s *scene) lastResponseToMirror(source id.Cluster) *event.Event {
	return s.on(source).last(is(func(response typed.FetchAnswered) bool {
		return response.Fetcher == event.MirrorFetcher && s.clusterOf(response.To) == s.cluster
	}))
}

// keptOwnBatch returns an append by the elected broker, before its election, of a batch that the cluster wrote itself in the epoch and
// that this broker has never truncated. It returns nil if there is none.
func (s *scene) keptOwnBatch(elected *event.Event, epoch int32) *event.Event {
	if !s.here.has(ownWrite, appendedInEpoch(epoch)) {
		return nil
	}
	broker := typed.AsPartitionChanged(elected).Leader
	return s.here.before(elected).first(by(broker), appendedInEpoch(epoch), func(e *event.Event) bool {
		return !s.here.after(e).has(by(broker), truncationOf(typed.AsAppended(e).BaseOffset))
	})
}

// copiedGapOfUnmodifiedSource: an unmodified source compacted the named batch, and an unclean election has since chosen another of its
// brokers. The violated cluster has not compacted that batch itself, which it would know of.
func (s *scene) copiedGapOfUnmodifiedSource() bool {
	source, compacts := s.on(s.facts.Peer), compactionOf(s.facts.Offset)
	compaction := source.first(compacts)
	if !s.clusters[s.facts.Peer].Unmodified || compaction == nil || s.here.has(compacts) {
		return false
	}
	return source.after(compaction).has(uncleanElection)
}
