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
func (s *scene) revealing() *event.Event { return s.cited(s.Events[1]) }

// hasUnmodifiedSource: the revealing event belongs to a mirror whose source runs unmodified Kafka.
func (s *scene) hasUnmodifiedSource() bool {
	e := s.revealing()
	if e == nil {
		return false
	}
	source := s.ledger.SourceCluster(s.clusterOf(e.Node), e.Mirror)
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

// delivery is a message of a metadata sync: a source broker's configs or ACLs, or a config write.
type delivery struct {
	at       id.Duration
	from, to id.Node
	body     wire.Body
}

// sourceReportedReplacedValue: the sync wrote a value that a source broker reported after its cluster had replaced that value. The broker
// had stale metadata, or its response was overtaken.
func (s *scene) sourceReportedReplacedValue() bool {
	replaced, write := s.cited(s.Events[0]), s.revealing()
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
	for i, sent := range slices.Backward(s.deliveries) {
		req, ok := sent.body.(*wire.IncrementalAlterConfigsRequest)
		if !ok || req.Mirror != write.Mirror || s.clusterOf(sent.to) != s.clusterOf(write.Node) || !hasConfig(req.Changes, write) {
			continue
		}
		var readBefore, readAgain bool
		for _, d := range s.deliveries[:i] {
			switch res, ok := d.body.(*wire.DescribeConfigsResponse); {
			case !ok || s.clusterOf(d.to) != s.clusterOf(sent.from):
			case d.to != sent.from || res.Correlation > req.Correlation:
				readAgain = true
			case d.reports(write):
				readBefore, readAgain = true, false
			}
		}
		return readBefore && readAgain
	}
	return false
}

// reports tells whether d is a response that has the config or ACL as the event has set it.
func (d delivery) reports(write *event.Event) bool {
	switch res := d.body.(type) {
	case *wire.DescribeConfigsResponse:
		return write.Kind == event.ConfigChanged && hasConfig(res.Configs, write)
	case *wire.DescribeAclsResponse:
		change, ok := typed.Unpack(write).(typed.AclChanged)
		return ok && slices.ContainsFunc(res.Acls, func(a record.Acl) bool { return a.Word() == change.ACL }) == change.Added
	}
	return false
}

// hasConfig reports whether configs has the value that a ConfigChanged has set.
func hasConfig(configs []wire.TopicConfig, write *event.Event) bool {
	c := typed.AsConfigChanged(write)
	return slices.Contains(configs, wire.TopicConfig{Topic: c.Topic, Key: c.Config.String(), Value: record.ConfigText(c.Config, c.Value)})
}

// lostLeaderOnUnmodifiedCluster: on a cluster that runs unmodified Kafka, min.insync.replicas changed while the violated partition had no
// leader, and it has had none since.
func (s *scene) lostLeaderOnUnmodifiedCluster() bool {
	for c, declared := range s.clusters {
		if declared.Unmodified && s.on(id.Cluster(c)).minISRChangedWithoutLeader() {
			return true
		}
	}
	return false
}

// unmodifiedClusterLostALeader: the same has happened to any partition of the violated cluster, which can then take no transaction marker.
func (s *scene) unmodifiedClusterLostALeader() bool {
	return s.clusters[s.cluster].Unmodified && s.history.has(created, func(e *event.Event) bool {
		other := *s
		other.partition, other.byCluster = e.Partition, map[id.Cluster]events{}
		return other.on(s.cluster).minISRChangedWithoutLeader()
	})
}

// asksUnmodifiedSourceForOwnEpoch: an unclean election brought back a batch that the cluster had written itself, a later stop took that
// batch for a mirrored one, and the source runs unmodified Kafka, which cannot say where a foreign epoch diverges.
func (s *scene) asksUnmodifiedSourceForOwnEpoch() bool {
	lookup := s.here.last(answeredLookup)
	if lookup == nil || !s.clusters[s.sourceOf(lookup)].Unmodified {
		return false
	}
	elected := s.here.before(lookup).last(uncleanElection)
	if elected == nil {
		return false
	}
	broker := typed.AsPartitionChanged(elected).Leader
	return s.here.before(elected).has(by(broker), kind(event.Appended), func(e *event.Event) bool {
		write := typed.AsAppended(e)
		own := s.here.has(ownWrite, appendedInEpoch(write.BatchEpoch))
		kept := !s.here.after(e).has(by(broker), truncationOf(write.BaseOffset))
		return own && kept && s.here.after(elected).has(stopped)
	})
}
