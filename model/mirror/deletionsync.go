package mirror

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// deletionSyncs is how many consecutive syncs must miss a topic before it counts as deleted
// (MirrorSourceSyncer.maybeFailDeletedTopics).
const deletionSyncs = 2

// watched returns this broker's promoted partitions of mirror x that fail if the source deletes their topic
// (stopped-sync=continue). They have no fetcher, so only the sync can notice.
func (m *Manager) watched(x id.Mirror, env *replica.Env) (list []*partition) {
	if !env.Config.SyncsStopped() || env.Config.OnSourceDeleted() != protocol.DeletedFails || !env.Config.FailureIsState() {
		return nil
	}
	for _, p := range m.partitions {
		if p.mirror == x && p.writable && p.activity == nil {
			list = append(list, p)
		}
	}
	return list
}

// failDeleted fails the watched partitions whose topic the source no longer lists. Topics are matched by name.
func (m *Manager) failDeleted(x id.Mirror, source []wire.SourceTopic, env *replica.Env) {
	for _, p := range m.watched(x, env) {
		name := env.Image.Topic(p.id.Topic).Name
		if slices.ContainsFunc(source, func(s wire.SourceTopic) bool { return s.Name == name }) {
			p.source.noTopic = 0
		} else if p.source.noTopic++; p.source.noTopic >= deletionSyncs {
			l := leader{p, env, m}
			l.failure.reason, l.failure.count, l.failure.recovery = record.SourceDeleted, 1, env.Image.Topic(p.id.Topic).Recovery
			l.setWritable(false)
			l.transitionTo(record.Failed)
		}
	}
}
