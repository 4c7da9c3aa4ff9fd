package mechanism

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
)

func config(name string) test {
	return is(func(change typed.ConfigChanged) bool { return change.Config.String() == name })
}

func aclChange(added bool) test {
	return is(func(change typed.AclChanged) bool { return change.Added == added })
}

// syncedConfig returns the last config that a mirror wrote, and the events on this cluster between the stop request and that write.
func (s *scene) syncedConfig() (write *event.Event, sinceStop events) {
	write = s.here.last(kind(event.ConfigChanged), func(e *event.Event) bool { return !byUser(e) })
	earlier := s.here.before(write)
	return write, earlier.after(earlier.last(desired(record.WantStopped)))
}

// revertsUsersConfig: the sync replaced a value that a user had set since the stop.
func (s *scene) revertsUsersConfig() bool {
	write, sinceStop := s.syncedConfig()
	return write != nil && sinceStop.has(config(typed.AsConfigChanged(write).Config.String()), byUser)
}

// copiesShorterRetention: the sync lowered retention.ms to a value that a user had set on the old source since the stop.
func (s *scene) copiesShorterRetention() bool {
	retention := config("retention.ms")
	write, _ := s.syncedConfig()
	if write == nil || !retention(write) {
		return false
	}
	source := s.on(s.ledger.Metadata.SourceCluster(s.cluster, write.Mirror))
	changed := source.after(s.here.last(desired(record.WantStopped))).has(retention, byUser)
	if !changed {
		return false
	}
	previous := s.here.before(write).last(retention)
	if previous == nil {
		return true
	}
	old := typed.AsConfigChanged(previous)
	return !old.Set || typed.AsConfigChanged(write).Value < old.Value
}

// syncsOfACL returns the mirrors' writes of the ACL that the sentence names.
func (s *scene) syncsOfACL() events {
	return s.history.where(is(func(change typed.AclChanged) bool { return change.ByMirror != 0 && change.ACL == s.facts.ACL }))
}

// idleMirrorWritesACL: the mirror that wrote the ACL last, on any cluster or on the violated one, had no topic to mirror.
func (s *scene) idleMirrorWritesACL() bool {
	writes := s.syncsOfACL()
	isHere := func(e *event.Event) bool { return s.clusterOf(e.Node) == s.cluster }
	return s.isByIdleMirror(writes.last()) || s.isByIdleMirror(writes.last(isHere))
}

func (s *scene) isByIdleMirror(write *event.Event) bool {
	intents := s.history.before(write).where(kind(event.IntentChanged), func(e *event.Event) bool { return e.Node == write.Node })
	return write != nil && !intents.has(desired(record.WantMirroring), func(e *event.Event) bool {
		replaced := intents.after(e).has(func(later *event.Event) bool { return later.Partition.Topic == e.Partition.Topic })
		return e.Mirror == write.Mirror && !replaced
	})
}

// reverseMirrorWritesACL: the source of the mirror that wrote the ACL has a mirror of this cluster.
func (s *scene) reverseMirrorWritesACL() bool {
	write := s.syncsOfACL().last()
	if write == nil {
		return false
	}
	here := s.clusterOf(write.Node)
	source := s.ledger.Metadata.SourceCluster(here, write.Mirror)
	return int(source) < len(s.ledger.Metadata.Sources) && slices.Contains(s.ledger.Metadata.Sources[source], here)
}
