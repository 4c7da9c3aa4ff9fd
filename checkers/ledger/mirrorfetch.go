package ledger

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// foldMatchingFetch updates Aligned from a mirror fetch between the current leaders. A success without divergence sets it. A divergence or
// OFFSET_OUT_OF_RANGE clears it again until MIRRORING is committed: nothing is appended before that, and the source may have changed.
func (ms *Mirrors) foldMatchingFetch(pt *Part, c id.Cluster, fetcher id.Node, fetch typed.MirrorFetched) {
	if !ms.betweenLeaders(pt, c, fetcher, fetch) {
		return
	}
	cp := pt.In[c]
	switch {
	case accepted(fetch):
		cp.setAligned(true)
		if !cp.Probe.outdated(fetch.Source, pt.Replicas[fetch.Source]) {
			cp.setDeparture(-1)
		}
	case fetch.Code == wire.OK, fetch.Code == wire.OffsetOutOfRange:
		cp.doubtAlignment()
	}
}

// accepted reports whether the source has answered a mirror fetch without an error or a diverging epoch.
func accepted(fetch typed.MirrorFetched) bool { return fetch.Code == wire.OK && !fetch.Diverging }

// outdated tells whether the log s of node source has been cut since that answered.
func (p *SourceResponse) outdated(source id.Node, s *Shadow) bool {
	return p.Source == source && s != nil && p.Cuts != s.Cuts
}

// ProvesAligned reports whether e is a mirror fetch of the current leader of cluster c, which the source's current leader has
// answered without divergence.
func (ms *Mirrors) ProvesAligned(pt *Part, c id.Cluster, e *event.Event) bool {
	if e.Kind != event.MirrorFetched {
		return false
	}
	fetch := typed.AsMirrorFetched(e)
	return accepted(fetch) && ms.betweenLeaders(pt, c, e.Node, fetch)
}

// betweenLeaders reports whether a mirror fetch went from the current leader of cluster c to the current leader of the source, in
// their current epochs. The fetch or response of a deposed leader says nothing about a cluster's log.
func (ms *Mirrors) betweenLeaders(pt *Part, c id.Cluster, fetcher id.Node, fetch typed.MirrorFetched) bool {
	sourceCluster := ms.ledger.Metadata.SourceCluster(c, fetch.Mirror)
	if sourceCluster == NoCluster {
		return false
	}
	source, destination := pt.In[sourceCluster], pt.In[c]
	return source.Leader == fetch.Source && source.LeaderEpoch == fetch.SourceEpoch &&
		destination.Leader == fetcher && destination.LeaderEpoch == fetch.LeaderEpoch
}
