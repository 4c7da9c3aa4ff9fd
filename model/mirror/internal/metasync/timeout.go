package metasync

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/wire"
)

// An offset sync has one timeout for each broker that it asks, so a broker that is down does not cut short the wait for a slow one.

// send sends a request of the sync, and restarts the timeout of its receiver. With sync-recheck=versioned, that does not hide a
// connection failure since an earlier request. The sync would wait for the lost response for a whole timeout, and no other could begin.
func (s *groupSync) send(to id.Node, request wire.Body, env Env) {
	env.Out.Send(to, request)
	if s.awaited.Has(to) && env.Config.VersionsSync() {
		env.Out.AwaitAnother(s.timer(to, env), to, env.Settings.FetchTimeout)
	} else {
		env.Out.Await(s.timer(to, env), to, env.Settings.FetchTimeout)
	}
	s.awaited = s.awaited.With(to)
}

// timer returns the timeout of a broker, or for id.None the back-off of the failed lookups.
func (s *groupSync) timer(broker id.Node, env Env) node.Timer {
	return node.Timer{Kind: env.OffsetTimer, Partition: id.Partition{Index: uint16(s.mirror)}, Peer: broker}
}

// OffsetTimerFired handles a timer of an offset sync.
func (m *Syncer) OffsetTimerFired(t node.Timer, env Env) {
	for _, s := range m.syncs {
		switch {
		case s.mirror != id.Mirror(t.Partition.Index):
			continue
		case t.Peer == id.None:
			m.retryLookups(s, env)
		default:
			s.giveUpOn(t.Peer, env)
		}
		m.commitIfAllBounded(s, env)
	}
}

// giveUpOn lets the sync end without the responses of one broker, unless it depends on them.
func (s *groupSync) giveUpOn(broker id.Node, env Env) {
	s.awaited = s.awaited.Without(broker)
	for i, o := range s.offsets {
		if o.server == broker && o.holdsUpSync() {
			s.lookupFailed(i, env)
		}
	}
}

// inProgress reports whether the sync needs a response that can still come, or is going to ask again.
func (s *groupSync) inProgress() bool {
	return s.awaitsSource() || s.retriesLeft > 0 ||
		slices.ContainsFunc(s.offsets, func(o groupOffset) bool { return o.stage != finished && s.awaited.Has(o.server) })
}

// awaitsSource reports whether the source can still send offsets. Of the metadata responses, the sync needs only the first.
func (s *groupSync) awaitsSource() bool {
	g := &s.listing
	isOpen := func(q question) bool { return s.awaited.Has(q.broker) }
	return g.informer == id.None && slices.ContainsFunc(g.metadata, isOpen) ||
		slices.ContainsFunc(g.brokers, isOpen) ||
		len(g.lookups) > 0 && s.awaited.Has(g.informer) ||
		slices.ContainsFunc(s.fetches, func(f groupFetch) bool { return s.awaited.Has(f.coordinator) })
}
