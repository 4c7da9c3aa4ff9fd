package mirror

import (
	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// sourceHealth tracks consecutive bad results from the source's brokers, which are asked in turn. One broker may be down or have
// stale metadata, so a single result proves nothing.
type sourceHealth struct {
	turn, timeouts       uint8
	noTopic, noPartition id.Set // the brokers that lack it
	missedSyncs          uint8  // metadata syncs that did not list the topic
}

// responded resets each result that a response does not continue.
func (s *sourceHealth) responded(mayLackTopic, mayLackPartition bool) {
	s.timeouts = 0
	if !mayLackTopic {
		s.noTopic = 0
	}
	if !mayLackPartition {
		s.noPartition = 0
	}
}

func (l leader) nextSourceBroker() id.Node {
	r := l.Image.Mirror(l.mirror)
	if r == nil || len(r.Bootstrap) == 0 {
		return id.None
	}
	l.source.turn++
	return r.Bootstrap[int(l.source.turn)%len(r.Bootstrap)]
}

// failIfUnreachable counts a timeout and applies source-error.
func (l leader) failIfUnreachable() (failed bool) {
	l.source.timeouts++
	l.source.noTopic = 0
	// A retry counts as a fetch from its first request on: the prototype goes straight to the cached source leader.
	fetching := l.state == record.Mirroring && (l.fetcher.source != id.None || l.failure.count > 0)
	failed = fetching && l.Config.FailsOnFirstError() || id.Duration(l.source.timeouts)*l.Settings.FetchTimeout >= l.Settings.SourceTimeout
	if failed {
		l.source.timeouts = 0
		l.fail(record.SourceUnreachable)
	}
	return failed
}

// unanimous adds the broker that was asked last to brokers, and reports whether that now has all of the source's.
func (l leader) unanimous(brokers *id.Set) bool {
	r := l.Image.Mirror(l.mirror)
	if r == nil || len(r.Bootstrap) == 0 {
		return false
	}
	if *brokers = brokers.With(r.Bootstrap[int(l.source.turn)%len(r.Bootstrap)]); brokers.Len() < len(r.Bootstrap) {
		return false
	}
	*brokers = 0
	return true
}

func (l leader) failIfTopicMissing() (failed bool) {
	return l.unanimous(&l.source.noTopic) && l.sourceDeleted()
}

// failIfPartitionMissing handles a topic that has more partitions here than on the source.
func (l leader) failIfPartitionMissing() (failed bool) {
	if failed = l.unanimous(&l.source.noPartition); failed {
		l.fail(record.PartitionMissing)
	}
	return failed
}

// sourceDeleted applies source-deleted. Only the controller can stop a topic, so the leader asks it each time it gets here.
func (l leader) sourceDeleted() (failed bool) {
	switch option := l.Config.OnSourceDeleted(); {
	case option == protocol.DeletedFails:
		l.fail(record.SourceDeleted)
		return true
	case option == protocol.DeletedStops && l.Controller != id.None:
		l.send(l.Controller, &wire.MirrorTopicsRequest{Action: wire.StopMirrorTopics, Mirror: l.mirror,
			Topics: []id.Topic{l.id.Topic}, Deleted: true, Client: l.Self, Correlation: l.manager.nextCorrelation()})
	}
	return false
}

// sourceRecreated reports whether the source's topic was deleted and created again under its id between two fetches, and
// recreated-topic=fenced treats that as a deletion. Following the new, empty log could wipe the last copy of the records.
func (l leader) sourceRecreated(res *wire.FetchResponse) bool {
	if !l.Config.FencesRecreatedTopic() || l.Config.OnSourceDeleted() != protocol.DeletedStops || res.CreatedAt == 0 {
		return false
	}
	if l.run.sourceCreatedAt == 0 || l.state == record.Preparing {
		l.run.sourceCreatedAt = res.CreatedAt
	}
	return res.CreatedAt > l.run.sourceCreatedAt
}
