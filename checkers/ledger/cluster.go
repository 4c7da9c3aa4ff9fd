package ledger

import (
	"math"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// ClusterPart is one partition on one cluster.
type ClusterPart struct {
	Registration
	CommittedLog
	MirrorState
	MirrorFetcher
	Writes

	recalled   MirrorPosition // what this cluster's own last stop recorded, where alignment goes by it too (D22)
	looked     lookedUp       // the answer to the last position lookup
	unmirrored id.Set         // the leaders that had records when their last lookup found no LME

	// Eras. The present one takes local batches of leader epochs from eraFloor on; ended is the highest epoch that an
	// earlier one has used.
	Era        int32
	born       int32  // the first one of the topic: another of that id was deleted before
	Mirrored   bool   // PREPARING of a run has taken effect, and STOPPED has not
	Began      uint64 // index of the event at which that PREPARING took effect
	Begun      bool   // a leader has begun to align the log in that run: the state was committed first, unless D17 or D29 is otherwise
	Fenced     bool   // a leader has begun its action: it takes no client writes until STOPPED is stored
	Copy       bool   // a current leader has truncated to the LME since then, so the source decides the transactions in the log
	followed   bool   // MIRRORING of the last run is committed: the replicas have followed what its source had agreed to
	Aligned    bool   // in the last run a fetch of the leader was answered without divergence by that of the source
	departed   int64  // from where the source's leader has cut its log since it last confirmed this one's; -1: it has not
	EraFloor   int32
	eraMax     int32
	eraIndex   uint64 // of the event that raised eraMax
	Ended      int32
	EndedBy    uint64
	Stop       stop
	Reset      *record.Batch // the newest MIRROR_PID_RESET of a stop of this cluster; nil before the first
	resetIndex uint64        // of the event that appended it
}

// stop is what the ledger knows of the last stop of a partition.
type stop struct {
	Active      bool
	Mirror      id.Mirror
	Run         int32
	Index       uint64 // of the event by which it began
	stepped     uint64 // the event that completed its first step, or 0
	floor       int32  // the leader epoch in which it began
	began       id.Set // the brokers that have appended a batch of their own since
	Boundary    int64  // the log end before the first own batch
	Fixed       bool   // the first own batch is there
	sourceEnd   int64  // the log end of the source's leader at the first step; -1 if it has not come yet, or nobody led
	sourceStood int64  // that of the source's log then, whoever led; -1 if it has not come yet, or there was none
	SourceEpoch int32  // the source's leader epoch when it began; -1 if the source is not known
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

func newClusterPart() *ClusterPart {
	return &ClusterPart{Registration: newRegistration(), CommittedLog: newCommittedLog(), eraMax: -1, Ended: -1, departed: -1,
		MirrorFetcher: newMirrorFetcher(), MirrorState: newMirrorState()}
}

// Incarnation changes whenever the topic is deleted on this cluster.
func (cp *ClusterPart) Incarnation() int32 { return cp.born }

// mirrorsPastPromotion reports whether an append is that of a deposed leader which goes on mirroring after the cluster was promoted.
// The cluster has not copied such a batch.
func (cp *ClusterPart) mirrorsPastPromotion(broker id.Node, origin event.Origin) bool {
	return origin == event.FromMirror && cp.Stop.Active && !cp.Mirrored && cp.holder.node != broker
}

// startMirroring ends the era of local writing: the cluster is going to be aligned to another one.
func (cp *ClusterPart) startMirroring() {
	cp.Era++
	cp.Mirrored, cp.Aligned, cp.followed, cp.departed = true, false, false, -1
	if cp.eraMax > cp.Ended {
		cp.Ended, cp.EndedBy = cp.eraMax, cp.eraIndex
	}
	cp.eraMax, cp.EraFloor = -1, math.MaxInt32
	cp.Stop, cp.Copy = stop{}, false
	cp.lowerAckedEnd(0)
}

// endMirroring undoes what PREPARING began: the partition no longer follows a source, and is not fenced.
func (cp *ClusterPart) endMirroring() {
	cp.Mirrored = false
	cp.Begun = false
	cp.Fenced = false
}
