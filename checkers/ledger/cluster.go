package ledger

import (
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// ClusterPart is one partition on one cluster. Anything may read the fields of its parts, and only a part's own methods change them.
type ClusterPart struct {
	Registration
	CommittedLog
	Writes
	MirrorState
	MirrorRun
	MirrorFetcher
}

func newClusterPart() *ClusterPart {
	return &ClusterPart{newRegistration(), newCommittedLog(), Writes{}, newMirrorState(), newMirrorRun(0), newMirrorFetcher()}
}

// afterTopicDeletion returns the partition of a later topic with the same ID.
func (cp *ClusterPart) afterTopicDeletion() *ClusterPart {
	return &ClusterPart{newRegistration(), cp.CommittedLog.afterTopicDeletion(), cp.Writes.afterTopicDeletion(),
		cp.MirrorState.afterTopicDeletion(), newMirrorRun(cp.Era + 1), newMirrorFetcher()}
}

// unshare completes a copy of cp. The other parts have nothing that is changed in place.
func (cp *ClusterPart) unshare() {
	cp.CommittedLog.unshare()
	cp.Writes.unshare()
	cp.MirrorState.unshare()
}

func (cp *ClusterPart) appendState(dst []byte) []byte {
	dst = cp.Registration.appendState(dst)
	dst = cp.CommittedLog.appendState(dst)
	dst = cp.Writes.appendState(dst, cp.Era)
	dst = cp.MirrorState.appendState(dst)
	dst = cp.MirrorRun.appendState(dst)
	return cp.MirrorFetcher.appendState(dst, &cp.Registration)
}

// Cancelled reports whether the last run ended before its log was aligned, and committed no reset marker. It can end without a
// stop, when its states are lost and an earlier STOPPED is in force again.
func (cp *ClusterPart) Cancelled() bool {
	if cp.Aligned || cp.resetIndex <= max(cp.Stop.Index, cp.Began) {
		return !cp.Aligned
	}
	reset := cp.History.Find(cp.Reset)
	return reset != nil && reset.Committed == 0
}

// mirrorsPastPromotion reports whether an append is that of a deposed leader which goes on mirroring after the cluster was promoted.
// The cluster has not copied such a batch.
func (cp *ClusterPart) mirrorsPastPromotion(broker id.Node, origin event.Origin) bool {
	return origin == event.FromMirror && cp.Stop.Active && !cp.Mirrored && cp.newestLeader.node != broker
}
