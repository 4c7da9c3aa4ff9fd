package mirror

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/kip1279"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/model/replica"
	"mirrorsim/model/wire"
)

// stray is the fetcher of a broker that was deposed while it stored MIRRORING (deposed-fetcher=started). It fetches at the old log
// end until it gets a batch, which it takes as an offset mismatch. It then stores FAILED, and retries like a leader: it stores MIRRORING
// and fetches at its replica's log end. If the source's log differs there, it truncates the replica, which is a follower by now.
//
// The model ends it after that truncation, and at any error. It has no timeouts, so a lost message ends it too.
type stray struct {
	replica     *replica.Replica // nil if that is offline
	stored      record.MirrorState
	fetch       kip1279.FetchRequest
	source      id.Node // a broker of the source, and then its leader
	sourceEpoch int32
	correlation uint32 // of the response that it waits for
}

// leaveStray is called when the broker loses the leadership.
func (l leader) leaveStray() {
	if t, ok := l.activity.(*transition); ok && t.to == record.Mirroring && l.wait.on == onResponse && l.Config.StartsDeposedFetcher() {
		l.manager.strays = append(l.manager.strays, stray{
			replica:     l.replica,
			stored:      t.record(l),
			fetch:       kip1279.FetchRequest{Offset: l.replica.Log.End(), LastFetchedEpoch: kip1279.None},
			source:      l.nextSourceBroker(),
			correlation: l.wait.correlation,
		})
	}
}

// strayResponse passes a response for partition x to the stray fetcher that waits for it, if there is one.
func (m *Manager) strayResponse(from id.Node, x id.Partition, correlation uint32, code wire.Code, response wire.Body, env *replica.Env) {
	i := slices.IndexFunc(m.strays, func(s stray) bool { return s.stored.Partition == x && s.correlation == correlation })
	fetched, isFetch := response.(*wire.FetchResponse)
	if i < 0 || isFetch && from != m.strays[i].source { // or it is for the follower's own fetch
		return
	}
	s := &m.strays[i]
	s.correlation = m.nextCorrelation()
	switch {
	case isFetch && s.truncates(fetched, env), code != wire.OK:
		m.strays = slices.Delete(m.strays, i, i+1)
	case isFetch && len(fetched.Batches) > 0:
		s.stored.Reason = record.StorageError
		s.stored.Attempts++
		s.store(record.Failed, env)
	default:
		s.proceed(response, env)
	}
}

// proceed takes the step that follows a successful response without batches.
func (s *stray) proceed(response wire.Body, env *replica.Env) {
	x := s.stored.Partition
	switch res := response.(type) {
	case *wire.WriteMirrorStatesResponse:
		if s.stored.State == record.Failed {
			env.Out.Arm(node.Timer{Kind: TimerFailure, Partition: x}, retryDelay(env.Settings, s.stored.Attempts), 0)
		} else {
			env.Out.Send(s.source, &wire.MetadataRequest{Partition: x, Correlation: s.correlation})
		}
		return
	case *wire.MetadataResponse:
		s.source, s.sourceEpoch = res.Leader, res.LeaderEpoch
	}
	if s.source != id.None {
		env.Out.Send(s.source, &wire.FetchRequest{Partition: x, Replica: id.None, CurrentLeaderEpoch: s.sourceEpoch,
			LastFetchedEpoch: s.fetch.LastFetchedEpoch, FetchOffset: s.fetch.Offset, MaxWait: env.Settings.FetchMaxWait, Mirror: true,
			Correlation: s.correlation})
	}
}

func (s *stray) store(state record.State, env *replica.Env) {
	s.stored.State = state
	if to := coordinatorOf(s.stored.Mirror, s.stored.Partition, env); to != id.None {
		env.Out.Send(to, &wire.WriteMirrorStatesRequest{Record: s.stored, Correlation: s.correlation})
	}
}

func (s *stray) onFollower() bool { return s.replica != nil && s.replica.Role == replica.Follower }

// retryStray ends the back-off of the stray fetcher of x, if there is one.
func (m *Manager) retryStray(x id.Partition, env *replica.Env) {
	for i := range m.strays {
		if s := &m.strays[i]; s.stored.Partition == x && s.stored.State == record.Failed && s.onFollower() {
			s.fetch = kip1279.FetchRequest{Offset: s.replica.Log.End(), LastFetchedEpoch: s.replica.Log.LatestEpoch()}
			s.stored.Reason = record.NoReason
			s.store(record.Mirroring, env)
		}
	}
}

// truncates reports whether res has made the fetcher truncate its replica, as it would a mirror's leader.
func (s *stray) truncates(res *wire.FetchResponse, env *replica.Env) bool {
	switch {
	case !s.onFollower():
		return false
	case res.Diverging:
		s.replica.TruncateUnderFetcher(replica.CutPoint(s.replica.Log, res.DivergingEpoch, res.DivergingOffset), env)
	case res.Code == wire.OffsetOutOfRange && res.LogEnd < s.replica.Log.End():
		s.replica.TruncateUnderFetcher(res.LogEnd, env)
	default:
		return false
	}
	return true
}

// cloneStrays returns copies that belong to the replicas that find returns.
func cloneStrays(strays []stray, find func(id.Partition) *replica.Replica) []stray {
	copies := slices.Clone(strays)
	for i := range copies {
		if s := &copies[i]; s.replica == nil || s.replica.Role == replica.Offline {
			s.replica = nil
		} else {
			s.replica = find(s.stored.Partition)
		}
	}
	return copies
}
