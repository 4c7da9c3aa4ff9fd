package mirror

import (
	"mirrorsim/model/id"
	"mirrorsim/model/mirror/internal/host"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// With protocol.Config.Leader set, every mirrored partition has a host in Manager.hosts, and Manager.partitions is empty.
// Without it, the reverse holds. Lookups, admin requests and the metadata sync are the manager's in both cases.

// hostManager is the Manager as a host sees it.
type hostManager struct{ *Manager }

func (m *Manager) hostEnv(env *replica.Env) host.Env {
	return host.Env{Env: env, Manager: hostManager{m}, Timer: TimerRetry}
}

func (m hostManager) NextCorrelation() uint32 { return m.nextCorrelation() }

func (m hostManager) RaiseFence(r *replica.Replica) int64 {
	m.fences++
	return m.fencingToken(r)
}

func (m hostManager) AwaitsConfigs(x id.Mirror, res *wire.LastMirroredPositionResponse, env *replica.Env) bool {
	return m.syncer.AwaitsConfigs(env.Image.Mirror(x), res.Configs, m.syncEnv(env))
}

// changeHosted reports whether leaders are hosted, and if so tells them that this broker leads r and that its metadata has changed.
func (m *Manager) changeHosted(r *replica.Replica, env *replica.Env) bool {
	if env.Config.Leader == nil {
		return false
	}
	if t := env.Image.Topic(r.ID().Topic); t != nil {
		m.hosts.Changed(r, t, m.hostEnv(env))
	}
	return true
}

// respondHosted passes a response about partition x to its host, and reports whether x has one.
func (m *Manager) respondHosted(from id.Node, x id.Partition, correlation uint32, res wire.Body, env *replica.Env) bool {
	return m.hosts.Responded(from, x, correlation, res, m.hostEnv(env))
}
