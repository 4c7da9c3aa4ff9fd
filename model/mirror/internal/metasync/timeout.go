package metasync

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/wire"
)

// An offset sync has one timeout for each broker that it asks, so a broker that is down does not cut short the wait for a slow one.

// send sends a request of the sync, and restarts the timeout of its receiver.
func (s *groupSync) send(to id.Node, request wire.Body, env Env) {
	s.awaited = s.awaited.With(to)
	env.Out.Send(to, request)
	timeout := node.Timer{Kind: env.OffsetTimer, Partition: id.Partition{Index: uint16(s.mirror)}, Peer: to}
	env.Out.Await(timeout, to, env.Settings.FetchTimeout)
}

// OffsetSyncTimedOut lets the next sync begin without the responses of one broker.
func (m *Syncer) OffsetSyncTimedOut(t node.Timer) {
	for _, s := range m.syncs {
		if s.mirror == id.Mirror(t.Partition.Index) {
			s.awaited = s.awaited.Without(t.Peer)
		}
	}
}

// inProgress reports whether the sync needs a response that can still come. Of the metadata responses, it needs only the first.
func (s *groupSync) inProgress() bool {
	g := &s.listing
	isOpen := func(q question) bool { return s.awaited.Has(q.broker) }
	return g.informer == id.None && slices.ContainsFunc(g.metadata, isOpen) ||
		slices.ContainsFunc(g.brokers, isOpen) ||
		len(g.lookups) > 0 && s.awaited.Has(g.informer) ||
		slices.ContainsFunc(s.fetches, func(f groupFetch) bool { return s.awaited.Has(f.coordinator) }) ||
		slices.ContainsFunc(s.offsets, func(o groupOffset) bool { return o.stage != finished && s.awaited.Has(o.server) })
}
