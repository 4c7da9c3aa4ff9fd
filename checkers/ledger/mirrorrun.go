package ledger

import (
	"cmp"
	"math"

	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// MirrorRun follows a partition on one cluster through one period of mirroring, from PREPARING to STOPPED, and through the writable period
// after it. Together they are an era. Alignment is the truncation of the mirror's log until it matches the source's.
type MirrorRun struct {
	Mirrored bool   // PREPARING has taken effect, and STOPPED has not
	Began    uint64 // index of the event at which that PREPARING took effect
	Begun    bool   // a leader has begun to align the log: the state was committed first, unless D17 or D29 is otherwise
	Fenced   bool   // a leader has entered PREPARING, and STOPPED has neither been entered nor taken effect since
	Copy     bool   // a current leader has truncated to the LME, so the source decides the transactions in the log
	followed bool   // MIRRORING is committed: the replicas have followed what the source had agreed to
	Aligned  bool   // a fetch between the current leaders has succeeded without divergence; it can be cleared again before MIRRORING
	departed int64  // from where the source's leader has truncated its log since it last confirmed this one's; -1 if it has not

	recalled   MirrorPosition // what this cluster's own last stop recorded, where alignment goes by it too (D22)
	looked     lookedUp       // the response to the last LME lookup
	unmirrored id.Set         // the leaders that had records when their last lookup found no LME

	Stop       stop          // the latest one, from STOPPING until the next PREPARING; it stays active after STOPPED
	Reset      *record.Batch // the newest MIRROR_PID_RESET of a stop of this cluster; nil before the first
	resetIndex uint64        // of the event that appended it

	Era      int32  // rises when mirroring begins, and when the topic is deleted
	born     int32  // the first era of the topic: another of that ID was deleted before
	EraFloor int32  // the lowest leader epoch that may write the cluster's own batches in this era
	eraMax   int32  // the highest that has
	eraIndex uint64 // of the event that raised eraMax
	Ended    int32  // the highest that has in an earlier era
	EndedBy  uint64 // the eraIndex of that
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

// lookedUp is by what a partition is going to be aligned, until its log is cut: one that cannot go on is not aligned.
type lookedUp struct {
	alignment Alignment
	known     bool
}

func newMirrorRun(era int32) MirrorRun {
	return MirrorRun{Era: era, born: era, eraMax: -1, Ended: -1, departed: -1}
}

// Incarnation changes whenever the topic is deleted on this cluster.
func (r *MirrorRun) Incarnation() int32 { return r.born }

// begin ends the era of local writes at the event index.
func (r *MirrorRun) begin(index uint64) {
	r.Era++
	r.Mirrored, r.Began = true, index
	r.Aligned, r.followed, r.departed = false, false, -1
	if r.eraMax > r.Ended {
		r.Ended, r.EndedBy = r.eraMax, r.eraIndex
	}
	r.eraMax, r.EraFloor = -1, math.MaxInt32
	r.Stop, r.Copy = stop{}, false
}

// end records that the partition follows no source, and is not fenced.
func (r *MirrorRun) end() { r.Mirrored, r.Begun, r.Fenced = false, false, false }

// abandon ends the mirroring without a stop. The leader of an epoch may write from now on.
func (r *MirrorRun) abandon(epoch int32) {
	r.end()
	r.EraFloor = epoch
}

func (r *MirrorRun) beginAlignment() { r.Begun = true }

func (r *MirrorRun) setFenced(fenced bool) { r.Fenced = fenced }

func (r *MirrorRun) stateCommitted(state record.State) {
	if state == record.Preparing || state == record.Mirroring {
		r.followed = state == record.Mirroring
	}
}

func (r *MirrorRun) recall(lme typed.PositionRecalled) {
	r.recalled = MirrorPosition{Epoch: lme.Epoch, Offset: lme.Offset, Mirror: lme.Mirror, Known: lme.Found}
}

func (r *MirrorRun) lookupFailed() { r.looked.known = false }

// lookupReturned records the LME and offset to which a leader is going to truncate. They are the source's response a, or those of this
// cluster's own last stop if these are greater.
func (r *MirrorRun) lookupReturned(leader id.Node, hasRecords bool, a Alignment) {
	r.unmirrored = r.unmirrored.Without(leader)
	if !a.Found && hasRecords {
		r.unmirrored = r.unmirrored.With(leader)
	}
	if own := r.recalled; own.Known && own.Mirror == a.Mirror {
		a.Found = true
		if own.Epoch > a.Epoch || own.Epoch == a.Epoch && own.Offset > a.Offset {
			a.Epoch, a.Offset = own.Epoch, own.Offset
		}
	}
	r.looked = lookedUp{a, true}
}

// takeLookup returns the lookup by which a leader has truncated, once.
func (r *MirrorRun) takeLookup() (a Alignment, known bool) {
	known, r.looked.known = r.looked.known, false
	return r.looked.alignment, known
}

// truncatedToLME records that the current leader has.
func (r *MirrorRun) truncatedToLME() { r.Copy = true }

func (r *MirrorRun) setAligned(aligned bool) { r.Aligned = aligned }

// doubtAlignment clears Aligned until MIRRORING is committed. Nothing is appended before that, and the source or the leader may have
// changed.
func (r *MirrorRun) doubtAlignment() { r.Aligned = r.Aligned && r.followed }

// setDeparture records from which offset the source's log may differ, or -1 once the source has confirmed the copy.
func (r *MirrorRun) setDeparture(offset int64) { r.departed = offset }

// beginStop begins a stop. Storing or entering STOPPING again in the same run continues the same one. sourceEpoch is the source's leader
// epoch, or -1.
func (r *MirrorRun) beginStop(start stopStart, sourceEpoch int32) {
	recreated := start.before == record.Unknown && !r.Mirrored // a new mirror of the same name numbers its runs afresh
	if r.Stop.Active && r.Stop.Run == start.run && !recreated {
		return
	}
	r.Stop = stop{
		Active:      true,
		Mirror:      start.mirror,
		Run:         start.run,
		Index:       start.index,
		floor:       start.leaderEpoch,
		Boundary:    -1,
		sourceEnd:   -1,
		sourceStood: -1,
		SourceEpoch: sourceEpoch,
	}
	r.EraFloor = start.leaderEpoch
	r.Aligned = r.Aligned && start.before != record.Unknown // an earlier mirror's alignment does not count
}

// stopStepDone follows the failover offset, which is the log end after any truncation by the stop and before its first own batch.
// sourceLeader and source are the logs of the source's leader and of that cluster. Either may be nil.
func (r *MirrorRun) stopStepDone(logEnd int64, sourceLeader, source *Shadow, index uint64) {
	st := &r.Stop
	if !st.Fixed {
		st.Boundary = logEnd
	}
	st.stepped = cmp.Or(st.stepped, index)
	switch {
	case st.sourceEnd >= 0:
	case sourceLeader != nil:
		st.sourceEnd, st.sourceStood = sourceLeader.End, sourceLeader.End
	case source != nil && st.sourceStood < 0:
		st.sourceStood = source.End
	}
}

// wrote records a batch of this era that a broker has written for a producer, a transaction or a stop. It reports whether that is the
// broker's first since a stop.
func (r *MirrorRun) wrote(broker id.Node, b *record.Batch, index uint64) (first bool) {
	if b.LeaderEpoch > r.eraMax {
		r.eraMax, r.eraIndex = b.LeaderEpoch, index
	}
	if b.Control == record.MirrorPidReset {
		r.Reset, r.resetIndex = b, index
	}
	st := &r.Stop
	if !st.Active || st.began.Has(broker) {
		return false
	}
	st.began = st.began.With(broker)
	if !st.Fixed {
		st.Boundary, st.Fixed = b.Base, true
	}
	return true
}

func (r *MirrorRun) appendState(dst []byte) []byte {
	st := &r.Stop
	flags := flagBits(r.Mirrored, r.Begun, r.Fenced, r.Copy, r.followed, r.Aligned, r.looked.known, r.looked.alignment.Found, st.Active,
		r.Reset != nil)
	dst = Words(r.recalled.Append(dst), uint64(uint32(r.looked.alignment.Epoch))<<32|flags, uint64(r.unmirrored), uint64(r.departed),
		uint64(r.Era-r.born), uint64(r.EraFloor), uint64(r.eraMax), uint64(r.Ended),
		uint64(st.began), uint64(st.floor), uint64(st.Boundary), uint64(st.sourceEnd), uint64(st.sourceStood))
	if st.Active {
		dst = Words(dst, uint64(st.Mirror)<<2|flagBits(r.resetIndex > st.Index, st.Fixed),
			uint64(uint32(st.Run))<<32|uint64(uint32(st.SourceEpoch)))
	}
	if r.Reset != nil {
		dst = Words(dst, uint64(r.Reset.Base), uint64(r.Reset.LeaderEpoch))
	}
	return dst
}
