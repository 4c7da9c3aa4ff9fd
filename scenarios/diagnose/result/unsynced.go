package result

import (
	"cmp"

	"mirrorsim/checkers/ledger"
	"mirrorsim/faults"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
)

// unsyncedOffset is a group's committed offset that no sync has copied to a standby, although the mirror's filters cover the group.
type unsyncedOffset struct {
	*inquiry
	groups      *groups
	commit      *entry     // the group's latest on the source, or else on any other cluster
	mirror      id.Mirror  // of the standby
	source      id.Cluster // of that mirror
	standby     id.Cluster
	outdatedAt  id.Duration // when an offset that the standby had expired or fell behind, if it had one
	consequence string      // a clause
}

// syncChance is the opportunity that the mirror had to sync an offset. The zero value means that the time was too short.
type syncChance struct {
	hadTime bool   // a whole sync was due while the group had no member on the standby
	member  *entry // otherwise, the joining of the latest member that was in the way, or nil
	hasLeft bool   // that member has left since, but too late
}

// syncDeadline is the step after which no sync could copy an offset.
type syncDeadline struct {
	step *step // nil for the initial state
	timeline.Moment
	isFault bool
	isPause bool
}

// isUnplanned reports whether nobody can schedule a step before d.
func (d syncDeadline) isUnplanned() bool {
	return d.isFault && isDisaster(d.step)
}

// isDisaster reports whether the fault of a step comes without notice. Only a clean shutdown is an operator's own step.
func isDisaster(fault *step) bool {
	return fault.Do.(*format.Fault).Plan.Fault.Kind != faults.Shutdown
}

// unsynced describes the offset that a standby lacks at m, given the group's latest commit on any cluster.
func (q *groups) unsynced(latest *entry, standby id.Cluster, m moment, consequence string) unsyncedOffset {
	u := unsyncedOffset{inquiry: q.inquiry, groups: q, commit: latest, source: latest.Cluster, standby: standby, consequence: consequence}
	if start := q.ofTopic.Last(m, timeline.Desired(record.WantMirroring, standby)); start != nil && start.Source != ledger.NoCluster {
		u.mirror, u.source = start.Mirror, start.Source
	}
	onSource := q.ofPart.Last(m, func(e *entry) bool { return timeline.OffsetStored.On(u.source)(e) && e.Group == latest.Group })
	u.commit = cmp.Or(onSource, latest)
	return u
}

// lacking is like unsynced, for a commit on the standby's source. ok is false if the standby's offset at m is as high, or is the newer one.
func (q *groups) lacking(commit *entry, standby id.Cluster, m moment, consequence string) (u unsyncedOffset, ok bool) {
	u = q.unsynced(commit, standby, m, consequence)
	u.commit = commit
	switch local := q.lastOffset(commit.Group, standby, m); {
	case local == nil:
	case local.Kind == timeline.OffsetRemoved:
		u.outdatedAt = local.Time
	case local.Order < commit.Order && local.To < commit.To:
		isAhead := func(e *entry) bool {
			return timeline.OffsetStored.On(commit.Cluster)(e) && e.Group == commit.Group && e.To > local.To
		}
		u.outdatedAt = q.ofPart.First(local.Moment, isAhead).Time
	default:
		return u, false
	}
	return u, true
}

// deadline returns the earliest of the step that needed the offset at m, and the stop, pause or outage that had ended the sync by then.
// If no stop or pause had, a brief outage does not count, because it only delays the sync.
func (u unsyncedOffset) deadline(needs *step, m moment) syncDeadline {
	d := syncDeadline{step: needs, Moment: m}
	if needs != nil { // the member of a consume step joins before m
		d.Moment = needs.Moment
	}
	if stop := u.stopInForce(u.standby, m); stop != nil {
		d = syncDeadline{step: u.behind(stop), Moment: stop.Moment}
	}
	if pause := u.pauseAt(u.standby, d.Moment); pause != nil {
		d = syncDeadline{step: u.behind(pause), Moment: pause.Moment, isPause: true}
	}
	fault := u.faults.OutageAt(d.Moment, u.commit.Cluster, u.standby)
	if fault == nil || d.step == needs && u.endsDuringWait(fault, d.Moment) {
		return d
	}
	return syncDeadline{step: fault, Moment: u.faults.Onset(fault), isFault: true}
}

// endsDuringWait reports whether a timed fault ends so soon after m that a whole sync still fits into the margin.
func (u unsyncedOffset) endsDuringWait(fault *step, m moment) bool {
	return u.faults.Healed(fault, fault.Do.(*format.Fault), moment{Order: m.Order, Time: m.Time + timeline.SyncMargin - timeline.SyncDuration})
}

// wouldHaveServed reports whether the group could have resumed from the offset when it moved, had a sync copied it in time. It is false
// if the offset was below the log start offset by then, or may have expired. It would have lasted as long as any older one has.
func (u unsyncedOffset) wouldHaveServed(moved *entry) bool {
	settings := u.timeline.Run.Layout().Settings
	limit, expires := settings.OffsetsRetention, settings.RetentionCheck > 0
	age := moved.Time - u.deadline(nil, moved.Moment).Time
	older := u.groups.lastOffset(u.commit.Group, u.standby, moved.Moment)
	lasts := !expires || age < limit || older != nil && older.Kind == timeline.OffsetStored
	return lasts && u.commit.To >= moved.LogStart
}

// explain says why the offset was not synced when a consume step needed it at m, so that the group has skipped records.
func (u unsyncedOffset) explain(consume *step, m moment) cause {
	if !u.groups.hasMirrored(u.standby, m) {
		const noSync = "the topic had not been mirroring on %s, so no sync could copy the group's offset, and %s."
		return blame(consume, noSync, u.name(u.standby), u.consequence)
	}
	d := u.deadline(consume, m)
	if c, ok := u.blameMember(d); ok {
		return c
	}
	here, stop := u.name(u.standby), u.stopInForce(u.standby, m)
	if paused := u.groups.pausedBefore(stop); paused != nil {
		const tooEarly = "the mirror was paused before the group's offset was on %s, and %s."
		return blamePause(paused, tooEarly, here, u.consequence)
	}
	switch {
	case stop == nil && !u.isCutOffForGood(d):
		return u.beforeConsume(consume, m)
	case d.isFault:
		return blame(d.step, "it came before the group's offset was synced to %s, and %s.", here, u.consequence)
	case u.chanceUntil(d.Moment).hadTime:
		return u.notCopied(d.step)
	}
	return blame(d.step, "it ended the sync before the group's offset was on %s, and %s.", here, u.consequence)
}

// isCutOffForGood reports whether a deadline is a fault that has no set end, and that has kept the sync from a commit on the source.
func (u unsyncedOffset) isCutOffForGood(d syncDeadline) bool {
	return d.isFault && d.step.Do.(*format.Fault).Plan.Fault.For == 0 && u.commit.Cluster == u.source
}

// canCommitBy reports whether the group had made its commit by a deadline, or could have. That needs the records below the commit, and
// a member that commits when it leaves.
func (u unsyncedOffset) canCommitBy(d syncDeadline) bool {
	lateWrite := u.ofPart.First(d.Moment, func(e *entry) bool { return timeline.Written.On(u.source)(e) && e.From < u.commit.To })
	return u.commit.Order < d.Order || lateWrite == nil && u.groups.hasMember(u.commit.Group, u.source, d.Moment)
}

// beforeConsume explains why the offset was not synced before the group, at m, began to read a copy that was not promoted.
func (u unsyncedOffset) beforeConsume(consume *step, m moment) cause {
	if consume != nil { // its own member joins before m
		m = consume.Moment
	}
	if u.chanceUntil(m).hadTime || u.pauseAt(u.standby, m) != nil {
		return u.notCopied(consume)
	}
	return blame(consume, "the group's offset had not been synced to %s yet, so it began at the end of the log.", u.name(u.standby))
}

// chanceUntil returns the opportunity for a sync before a deadline.
func (u unsyncedOffset) chanceUntil(deadline moment) syncChance {
	ready, interval := u.readySince(deadline), u.syncInterval()
	if ready > deadline.Time {
		return syncChance{}
	}
	var joined *entry
	empty, emptySince := true, ready
	for i := range u.log.Groups {
		switch e := &u.log.Groups[i]; {
		case e.Group != u.commit.Group || e.Cluster != u.standby || e.Order > deadline.Order:
		case e.Kind == timeline.GroupOccupied && empty:
			if interval.FitsIn(e.Time - emptySince) {
				return syncChance{hadTime: true}
			}
			empty, joined = false, e
		case e.Kind == timeline.GroupEmptied && !empty:
			empty, emptySince = true, max(ready, e.Time)
		}
	}
	switch {
	case !empty:
		return syncChance{member: joined}
	case interval.FitsIn(deadline.Time - emptySince):
		return syncChance{hadTime: true}
	case interval.FitsIn(deadline.Time - ready):
		return syncChance{member: joined, hasLeft: true}
	}
	return syncChance{}
}

// readySince returns the time since which the group had an offset on the other cluster, and the standby had begun to mirror the partition.
func (u unsyncedOffset) readySince(deadline moment) id.Duration {
	ofGroup := func(k timeline.Kind) func(*entry) bool {
		return func(e *entry) bool { return k.On(u.commit.Cluster)(e) && e.Group == u.commit.Group }
	}
	beginning := &entry{}
	removed := cmp.Or(u.ofPart.Last(u.commit.Moment, ofGroup(timeline.OffsetRemoved)), beginning)
	committed := u.ofPart.First(removed.Moment, ofGroup(timeline.OffsetStored))

	started := cmp.Or(u.ofTopic.Last(deadline, timeline.Desired(record.WantMirroring, u.standby)), beginning)
	mirroring := u.ofPart.First(started.Moment, func(e *entry) bool {
		return timeline.StateStored.On(u.standby)(e) && e.State == record.Mirroring && e.Order < deadline.Order
	})
	return max(committed.Time, cmp.Or(mirroring, started).Time, u.outdatedAt)
}

// notCopied states what is known if neither a lack of time nor a member explains the missing offset. It blames no step.
func (u unsyncedOffset) notCopied(deadline *step) cause {
	const fact = "no sync copied the group's offset to %[1]s before %[2]v, and %[3]s. "
	if deadline != nil {
		if why := u.whyBlocked(u.standby, deadline.Moment); why != "" {
			return blame(nil, fact+"Under this protocol, %[4]s.", u.name(u.standby), deadline, u.consequence, why)
		}
	}
	need := "A sync needs a running mirror that can reach the group coordinators of both %[4]s and %[1]s."
	if u.commit.Cluster != u.source {
		need = "A sync needs the offset on the mirror's source, and %[4]s did not have it either."
	}
	return blame(nil, fact+need, u.name(u.standby), deadline, u.consequence, u.name(u.source))
}
