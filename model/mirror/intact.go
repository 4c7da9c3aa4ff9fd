package mirror

import (
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// A start can be refused or cancelled before it has truncated to the LME. The open transactions then still belong to this cluster's
// coordinators, which may already have reported them as committed. Under cancelled-start=keep-transactions the stored state says
// whether the log is intact in this sense, and while it is, those transactions end as their coordinators decide.

// keepsTransactions reports whether a stop must append neither ABORT markers nor MIRROR_PID_RESET, which would also end them.
func (l leader) keepsTransactions() bool {
	return l.run.intact && len(l.replica.Log.OpenTransactions()) > 0
}

// MarkerError returns the error for a local transaction coordinator's marker on r, which this broker leads, or wire.OK.
// The coordinator gives up on READ_ONLY_TOPIC and retries NOT_LEADER_OR_FOLLOWER.
func (m *Manager) MarkerError(r *replica.Replica, env *replica.Env) wire.Code {
	mirrored := env.Image.Topic(r.ID().Topic).FollowsSource()
	status, hosted := m.hosts.Status(r.ID())
	switch p := m.find(r.ID()); {
	case !mirrored && m.Writable(r, env):
		return wire.OK
	case !mirrored:
	case !env.Config.KeepsLocalTransactions():
		return wire.ReadOnlyTopic
	case hosted:
		return status.MarkerError
	case p == nil || !p.entered || p.state == record.Stopping || p.state == record.Stopped:
	case !p.run.intact: // the transaction gets the source's outcome, or the next stop aborts it
		return wire.ReadOnlyTopic
	case p.state == record.Failed, p.retriesLookup(): // these can last, and the transactional id is blocked until the marker is written
		return wire.OK
	}
	return wire.NotLeaderOrFollower
}

func (p *partition) retriesLookup() bool {
	a, ok := p.activity.(*alignment)
	return ok && a.step <= lookUpSourceLME && p.wait.attempts > 0
}
