package mirror

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/mirror/internal/metasync"
	"mirrorsim/model/protocol"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// syncHost is the Manager as the metadata sync sees it.
type syncHost struct{ *Manager }

func (m *Manager) syncEnv(env *replica.Env) metasync.Env {
	return metasync.Env{Env: env, Manager: syncHost{m}, Timer: TimerPass, OffsetTimer: TimerOffsets}
}

func (m syncHost) NextCorrelation() uint32 { return m.nextCorrelation() }

func (m syncHost) Watches(x id.Mirror, env *replica.Env) bool { return len(m.watched(x, env)) > 0 }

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

// SourceListed fails the watched partitions whose topic the source no longer lists. Topics are matched by name.
func (m syncHost) SourceListed(x id.Mirror, source []wire.SourceTopic, env *replica.Env) {
	for _, p := range m.watched(x, env) {
		name := env.Image.Topic(p.id.Topic).Name
		if slices.ContainsFunc(source, func(s wire.SourceTopic) bool { return s.Name == name }) {
			p.source.missedSyncs = 0
		} else if p.source.missedSyncs++; p.source.missedSyncs >= deletionSyncs {
			l := leader{p, env, m.Manager}
			l.failure.reason, l.failure.count, l.failure.recovery = record.SourceDeleted, 1, env.Image.Topic(p.id.Topic).Recovery
			l.setWritable(false)
			l.transitionTo(record.Failed)
		}
	}
}

// syncSourceLeaders asks the source who leads each partition that this broker is fetching (source-leader=synced). Every broker does
// this part of the sync, because a fetcher runs on the partition's leader.
func (m *Manager) syncSourceLeaders(env *replica.Env) {
	for _, p := range m.partitions {
		if p.fetcher.running {
			p.newest.Sync(p.mirror, p.id, m.nextCorrelation, env)
		}
	}
	m.hosts.SyncSourceLeaders(m.hostEnv(env))
}

// AgeSyncWrites is called at each heartbeat. It returns the value of [wire.BrokerHeartbeatRequest.AbandonedSync].
func (m *Manager) AgeSyncWrites(env *replica.Env) uint32 {
	return m.syncer.AgeWrites(env.Settings.BrokerHeartbeat)
}

// TopicsTold passes the source's topics to the metadata sync.
func (m *Manager) TopicsTold(res *wire.DescribeTopicPartitionsResponse, env *replica.Env) {
	m.syncer.TopicsTold(res, m.syncEnv(env))
}

// ConfigsTold passes the source's topic configs to the alignment or the metadata sync that has asked for them.
func (m *Manager) ConfigsTold(res *wire.DescribeConfigsResponse, env *replica.Env) {
	m.completeLookup(res, env)
	m.hosts.ConfigsDescribed(res, m.hostEnv(env))
	m.syncer.ConfigsTold(res, m.syncEnv(env))
}

// AclsTold passes the source's ACLs to the metadata sync.
func (m *Manager) AclsTold(res *wire.DescribeAclsResponse, env *replica.Env) {
	m.syncer.AclsTold(res, m.syncEnv(env))
}

// Listed passes a source broker's groups to the metadata sync.
func (m *Manager) Listed(_ id.Node, res *wire.ListGroupsResponse, env *replica.Env) {
	m.syncer.Listed(res, m.syncEnv(env))
}

// FoundCoordinator passes the coordinator of a group on the source to the metadata sync.
func (m *Manager) FoundCoordinator(res *wire.FindCoordinatorResponse, env *replica.Env) {
	m.syncer.FoundCoordinator(res, m.syncEnv(env))
}

// OffsetFetched passes a group's committed offset to the metadata sync.
func (m *Manager) OffsetFetched(res *wire.OffsetFetchResponse, env *replica.Env) {
	m.syncer.OffsetFetched(res, m.syncEnv(env))
}

// Bounded passes the response of Bound to the metadata sync.
func (m *Manager) Bounded(res *wire.BoundOffsetResponse, env *replica.Env) {
	m.syncer.Bounded(res, m.syncEnv(env))
}

// OffsetCommitted passes the result of a commit to the metadata sync.
func (m *Manager) OffsetCommitted(res *wire.OffsetCommitResponse) { m.syncer.OffsetCommitted(res) }
