package result

import (
	"cmp"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// unsyncedOffset is a group's committed offset that no sync has copied to a standby, although the mirror's filters cover the group.
type unsyncedOffset struct {
	*inquiry
	commit      *entry     // the group's latest on the source, or else on any other cluster
	source      id.Cluster // of the standby's mirror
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

// unsynced describes the offset that a standby lacks at m, given the group's latest commit on any cluster.
func (q *inquiry) unsynced(latest *entry, standby id.Cluster, m moment, consequence string) unsyncedOffset {
	u := unsyncedOffset{inquiry: q, commit: latest, source: latest.cluster, standby: standby, consequence: consequence}
	if start := last(q.ofTopic, m, desired(record.WantMirroring, standby)); start != nil {
		if source := q.ledger.SourceCluster(standby, start.mirror); source != ledger.NoCluster {
			u.source = source
		}
	}
	onSource := last(q.ofPart, m, func(e *entry) bool { return on(offsetStored, u.source)(e) && e.group == latest.group })
	u.commit = cmp.Or(onSource, latest)
	return u
}

// awaitingSync is like offsetToSync, but returns nil if the standby's own offset has changed since its mirror started.
func (q *inquiry) awaitingSync(group id.Node, standby id.Cluster, m moment) *entry {
	start, local := last(q.ofTopic, m, desired(record.WantMirroring, standby)), q.lastOffset(group, standby, m)
	if start != nil && local != nil && local.order > start.order {
		return nil
	}
	return q.offsetToSync(group, standby, m)
}

// offsetToSync returns the group's offset on the source, if the standby's latest mirror before m was to copy it. Otherwise it returns nil.
func (q *inquiry) offsetToSync(group id.Node, standby id.Cluster, m moment) *entry {
	start := last(q.ofTopic, m, desired(record.WantMirroring, standby))
	if start == nil || q.filterAgainst(group, standby, m) != nil {
		return nil
	}
	if stop := q.stopInForce(standby, m); stop != nil {
		m = stop.moment
	}
	onSource := q.lastOffset(group, q.ledger.SourceCluster(standby, start.mirror), m)
	if onSource == nil || onSource.kind == offsetRemoved {
		return nil
	}
	return onSource
}

// lastOffset returns the last commit or removal of a group's offset on cluster c before m, or nil.
func (q *inquiry) lastOffset(group id.Node, c id.Cluster, m moment) *entry {
	return last(q.ofPart, m, func(e *entry) bool { return e.group == group && (on(offsetStored, c)(e) || on(offsetRemoved, c)(e)) })
}

// stopInForce returns the stop that has ended the topic's mirroring on cluster c by m. It returns nil if a start has followed.
func (q *inquiry) stopInForce(c id.Cluster, m moment) *entry {
	stop := last(q.ofTopic, m, desired(record.WantStopped, c))
	if start := last(q.ofTopic, m, desired(record.WantMirroring, c)); stop != nil && start != nil && start.order > stop.order {
		return nil
	}
	return stop
}

// explain says why the offset was not synced when a consume step needed it at m.
func (u unsyncedOffset) explain(consume *step, m moment) cause {
	if stop := u.stopInForce(u.standby, m); stop != nil {
		return u.beforeStop(stop)
	}
	return u.beforeConsume(consume, m)
}

// beforeStop explains why the offset was not synced before a stop.
func (u unsyncedOffset) beforeStop(stop *entry) cause {
	here, stopStep := u.name(u.standby), u.behind(stop)
	if paused := u.pausedBefore(stop, u.commit.group); paused != nil {
		return paused.blame("the group", "the mirror was paused before the group's offset was on %s, and %s.", here, u.consequence)
	}
	fault := u.outageAt(stop.moment, u.commit.cluster, u.standby)
	deadline := stop.moment
	if fault != nil {
		deadline = fault.moment
	}
	switch chance := u.chanceUntil(deadline); {
	case chance.member != nil:
		return u.blameMember(chance, cmp.Or(fault, stopStep))
	case fault != nil:
		return blame(fault, "it came before the group's offset was synced to %s, and %s.", here, u.consequence).
			advise("Use reset=earliest.")
	case chance.hadTime:
		return u.notCopied(stopStep)
	}
	add := "Add"
	if u.hasMember(u.commit.group, u.commit.cluster, stop.moment) {
		add = "Have the group leave, and add"
	}
	return blame(stopStep, "it ended the sync before the group's offset was on %s, and %s.", here, u.consequence).
		advise("%s %s before %s.", add, u.syncInterval().WaitStep(), stopStep.ref())
}

// beforeConsume explains why the offset was not synced before the group, at m, began to read a copy that was not promoted.
func (u unsyncedOffset) beforeConsume(consume *step, m moment) cause {
	if consume != nil { // its own member joins before m
		m = consume.moment
	}
	switch chance := u.chanceUntil(m); {
	case chance.member != nil:
		return u.blameMember(chance, consume)
	case chance.hadTime || u.pauseAt(u.standby, m) != nil:
		return u.notCopied(consume)
	}
	return blame(consume, "the group's offset had not been synced to %s yet, so it began at the end of the log.", u.name(u.standby)).
		advise("Add %s before it.", u.syncInterval().WaitStep())
}

// needsOnlyAChance reports whether a lack of time or a member on the standby is all that prevented a sync before a deadline.
func (u unsyncedOffset) needsOnlyAChance(deadline moment) bool {
	running := u.pauseAt(u.standby, deadline) == nil && u.outageAt(deadline, u.source, u.standby) == nil
	return running && !u.chanceUntil(deadline).hadTime
}

// chanceUntil returns the opportunity for a sync before a deadline.
func (u unsyncedOffset) chanceUntil(deadline moment) syncChance {
	ready, interval := u.readySince(deadline), u.syncInterval()
	if ready > deadline.time {
		return syncChance{}
	}
	var joined *entry
	empty, emptySince := true, ready
	for i := range u.groups {
		switch e := &u.groups[i]; {
		case e.group != u.commit.group || e.cluster != u.standby || e.order > deadline.order:
		case e.kind == groupOccupied && empty:
			if interval.fitsIn(e.time - emptySince) {
				return syncChance{hadTime: true}
			}
			empty, joined = false, e
		case e.kind == groupEmptied && !empty:
			empty, emptySince = true, max(ready, e.time)
		}
	}
	switch {
	case !empty:
		return syncChance{member: joined}
	case interval.fitsIn(deadline.time - emptySince):
		return syncChance{hadTime: true}
	case interval.fitsIn(deadline.time - ready):
		return syncChance{member: joined, hasLeft: true}
	}
	return syncChance{}
}

// readySince returns the time since which the group had an offset on the other cluster, and the standby had begun to mirror the partition.
func (u unsyncedOffset) readySince(deadline moment) id.Duration {
	ofGroup := func(k kind) func(*entry) bool {
		return func(e *entry) bool { return on(k, u.commit.cluster)(e) && e.group == u.commit.group }
	}
	beginning := &entry{}
	removed := cmp.Or(last(u.ofPart, u.commit.moment, ofGroup(offsetRemoved)), beginning)
	committed := first(u.ofPart, removed.moment, ofGroup(offsetStored))

	started := cmp.Or(last(u.ofTopic, deadline, desired(record.WantMirroring, u.standby)), beginning)
	mirroring := first(u.ofPart, started.moment, func(e *entry) bool {
		return on(stateStored, u.standby)(e) && e.state == record.Mirroring && e.order < deadline.order
	})
	return max(committed.time, cmp.Or(mirroring, started).time, u.outdatedAt)
}

// blameMember blames the step that gave the group a member on the standby. The sync had to precede the deadline.
func (u unsyncedOffset) blameMember(chance syncChance, deadline *step) (c cause) {
	group, here, wait := u.names.Node(u.commit.group), u.name(u.standby), u.syncInterval().WaitStep()
	consumes := is(func(a *format.Consume) bool { return a.Client == group && a.From.Cluster == here })
	processes := is(func(a *format.Process) bool { return a.Client == group && a.From.Cluster == here })
	starter := last(u.steps(), chance.member.moment, func(s *step) bool { return consumes(s) || processes(s) })

	const effect = "A sync skips a group that has a member there, and %s."
	if chance.hasLeft {
		c = blame(starter, "this member of %s on %s stayed until shortly before %v. "+effect, group, here, deadline, u.consequence).
			advise("Add %s between its leaving and %v.", wait, deadline)
	} else {
		c = blame(starter, "this member of %s on %s was still in the group at %v. "+effect, group, here, deadline, u.consequence).
			advise("Put %s and then %s before %v. The group reads nothing on %s until you start it there again.",
				u.leaveSteps(deadline), wait, deadline, here)
	}
	c.byMember = true
	return c
}

// leaveSteps quotes the steps with which the group leaves both clusters before a deadline, which may be nil.
func (u unsyncedOffset) leaveSteps(deadline *step) string {
	leave := func(c id.Cluster) string { return "`leave " + u.names.Node(u.commit.group) + " on " + u.name(c) + "`" }
	if deadline != nil && u.hasMember(u.commit.group, u.source, deadline.moment) {
		return leave(u.source) + ", " + leave(u.standby)
	}
	return leave(u.standby)
}

// notCopied states what is known if neither a lack of time nor a member explains the missing offset. It blames no step.
func (u unsyncedOffset) notCopied(deadline *step) cause {
	const fact = "no sync copied the group's offset to %[1]s before %[2]v, and %[3]s. "
	need := "A sync needs a running mirror that can reach the group coordinators of both %[4]s and %[1]s."
	if u.commit.cluster != u.source {
		need = "A sync needs the offset on the mirror's source, and %[4]s did not have it either."
	}
	return blame(nil, fact+need, u.name(u.standby), deadline, u.consequence, u.name(u.source))
}
