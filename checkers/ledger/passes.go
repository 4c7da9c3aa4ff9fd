package ledger

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// mirrorSyncs are those of mirror-wide work over the topics of a mirror that heard from the source all they asked for.
type mirrorSyncs struct {
	cluster id.Cluster
	mirror  id.Mirror
	done    int
	asked   int32                   // requests of the last one to the controller
	Recent  [syncPasses]id.Duration // when the last ones were done, oldest first; below 0 where there were not so many
}

// foldSynced records that a metadata sync of e.Mirror on cluster c is done. Only a MirrorSynced event has a number of requests.
func (md *Metadata) foldSynced(e *event.Event, c id.Cluster) {
	i, found := md.FindSyncs(c, e.Mirror)
	if !found {
		md.Syncs = slices.Insert(md.Syncs, i, mirrorSyncs{cluster: c, mirror: e.Mirror, Recent: [syncPasses]id.Duration{-1, -1, -1, -1}})
	}
	x := &md.Syncs[i]
	x.done++
	x.asked = 0
	if e.Kind == event.MirrorSynced {
		x.asked = typed.AsMirrorSynced(e).Requests
	}
	copy(x.Recent[:], x.Recent[1:])
	x.Recent[syncPasses-1] = e.At
}

// FindSyncs searches Syncs for a mirror.
func (md *Metadata) FindSyncs(c id.Cluster, m id.Mirror) (int, bool) {
	return slices.BinarySearchFunc(md.Syncs, mirrorSyncs{cluster: c, mirror: m}, func(x, y mirrorSyncs) int {
		return (int(x.cluster)-int(y.cluster))<<8 + int(x.mirror) - int(y.mirror)
	})
}

// SyncsDone is how many passes over the topics of a mirror on cluster c are done, and how many requests to the controller the
// last one had.
func (md *Metadata) SyncsDone(c id.Cluster, m id.Mirror) (done, asked int) {
	if i, found := md.FindSyncs(c, m); found {
		return md.Syncs[i].done, int(md.Syncs[i].asked)
	}
	return 0, 0
}

const (
	// syncPasses are the passes of two intervals, one more for what was lost in one of them, and the last: when it is told to be
	// done it has heard all that it asked the source for, and its requests to the controller are only on their way.
	syncPasses = 4
	// SyncIntervals are the intervals of so many passes, and one more: a pass that is under way may have asked before.
	SyncIntervals = syncPasses + 1
	// SyncSettles is how long what is under way may take: requests of a pass, which time out after 2 s each, and what the
	// controller has to do before it takes what was asked.
	SyncSettles = 30 * id.Second
	// PassLasts is the longest time of one pass: the time-outs of its three questions.
	PassLasts = 6 * id.Second
)

// SyncLists is what the mirror-wide work of a mirror is to synchronise besides partitions.
type SyncLists struct {
	Cluster  id.Cluster // the destination
	Mirror   id.Mirror
	Excluded [record.ConfigKeys]bool
	Acls     []SyncedAcl // those that the list includes
}

// SyncedAcl is an ACL binding by its number, and the topics of the name that it is about, which may be created anew: none where
// it is about no topic.
type SyncedAcl struct {
	Word   uint64
	Topics []id.Topic
}
