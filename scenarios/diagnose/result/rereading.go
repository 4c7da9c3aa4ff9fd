package result

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// noteMove records a position that is not where the consumer's last read ended.
func (j *Journal) noteMove(l *ledger.Ledger, e *event.Event, x typed.ConsumerMoved) {
	move := entry{kind: groupMoved, cluster: x.Cluster, group: e.Node, to: x.Position, code: x.Code}
	if pt := l.Seek(x.Partition); pt != nil {
		if log := l.StandingLog(pt, x.Cluster); log != nil {
			move.logStart = log.Start
		}
	}
	j.note(e, move)
}

// noteRead records a read in which a group has received a record that it had received before.
func (j *Journal) noteRead(l *ledger.Ledger, e *event.Event, x typed.ConsumerRead) {
	offset := GroupOffset{e.Node, x.Cluster, x.Partition}
	if again, _ := l.GroupReads(e.Node, x.Cluster, x.Partition); again > 0 && again > j.readAgain[offset] {
		j.readAgain[offset] = again
		j.note(e, entry{kind: readAgain, cluster: x.Cluster, group: e.Node})
	}
}

// readCount is the state of a group's reading of a partition when a count of its reads held.
type readCount struct {
	moment
	readAgain int64
}

// ExpectReads notes that an exact count of the reads at these offsets has held.
func (j *Journal) ExpectReads(offsets []GroupOffset) {
	for _, x := range offsets {
		j.counted[x] = readCount{j.clock, j.readAgain[x]}
	}
}

// WhyReadAgain explains the latest time that a group resumed from one of the offsets, below its last commit, and read records again.
// If it has read records again since a count held, only those are explained. It returns "" if there is nothing to explain, or if j is nil.
func (j *Journal) WhyReadAgain(l *ledger.Ledger, offsets []GroupOffset) (explanation string) {
	if j == nil {
		return ""
	}
	hasGrown := slices.ContainsFunc(offsets, func(x GroupOffset) bool { return j.readAgain[x] > j.counted[x].readAgain })
	var latest moment
	for _, x := range offsets {
		var since moment
		if hasGrown {
			since = j.counted[x].moment
		}
		q := j.inquireInto(l, x)
		for _, resumed := range q.resumptionsToReadAgain(since) {
			if text := q.explainRereading(resumed); text != "" && resumed.order > latest.order {
				explanation, latest = text, resumed.moment
			}
		}
	}
	return explanation
}

// resumptionsToReadAgain returns the positions from which the group went on to read records again after a moment.
func (q offsetInquiry) resumptionsToReadAgain(after moment) (all []*entry) {
	var position *entry
	for i := range q.ofPart {
		switch e := &q.ofPart[i]; {
		case e.group != q.group || e.cluster != q.cluster:
		case e.kind == groupMoved:
			position = e
		case e.kind == readAgain && position != nil && e.order > after.order:
			all, position = append(all, position), nil
		}
	}
	return all
}

// explainRereading compares the position at which the group resumed with its last commit. It adds the reason for the difference only if
// that is known. It returns "" if there is no difference, or if no consume step has started the member.
func (q offsetInquiry) explainRereading(resumed *entry) string {
	m, name := resumed.moment, q.names.Node(q.group)
	consume := last(q.steps(), m, is(func(a *format.Consume) bool { return a.Client == name && q.isPartitionOrAll(a.From) }))
	commit, verb := q.lastCommit(m), "had last committed"
	own, synced := q.rewind(m)
	if own != nil && own.origin == record.CommitMember && own.to > commit.to { // and not a reset
		commit, verb = own, "had committed"
	}
	if consume == nil || commit == nil || commit.to <= resumed.to {
		return ""
	}
	facts := fmt.Sprintf("%s resumed %v at offset %d, but %s offset %d on %s",
		name, q.partition(), resumed.to, verb, commit.to, q.name(commit.cluster))
	reason, hasRemedy := q.whyNotSynced(commit, q.firstOfMove(consume, commit), resumed)
	remedyUndoesRewind := hasRemedy && commit != own // the sync would copy a later commit
	switch {
	case own != nil && !remedyUndoesRewind:
		return facts + "; " + q.describeRewind(own, synced) + "."
	case reason != "":
		return facts + ". " + reason
	}
	return facts + "."
}

// whyNotSynced says why no sync had copied a commit when the group resumed. It returns "" if that is not known.
func (q offsetInquiry) whyNotSynced(commit *entry, consume *step, resumed *entry) (reason string, hasRemedy bool) {
	m := resumed.moment
	if why, u, ok := q.passedOver(q.group, q.cluster, consume, m, q.notUpdated()); ok && u.wouldHaveServed(resumed) {
		if d := u.deadline(consume, m); !u.canCommitBy(d) {
			why.text, why.remedy = fmt.Sprintf("%s Its last commit came after %v.", why.text, d.step), ""
		}
		return "It " + q.describeMember(why), why.remedy != ""
	}
	if why, ok := q.lateCommit(commit, consume, resumed); ok {
		return why.fullText(), why.remedy != ""
	}
	return "", false
}

// firstOfMove returns the consume step with which the group began to move to the cluster after a commit. Such steps are one move if no
// sync fits between them, and a wait has to precede them all.
func (q offsetInquiry) firstOfMove(consume *step, commit *entry) *step {
	joins := is(func(a *format.Consume) bool {
		return a.Client == q.names.Node(q.group) && a.From.Cluster == q.name(q.cluster)
	})
	earlier := first(q.steps(), commit.moment, func(s *step) bool {
		return s.order < consume.order && joins(s) && !q.syncInterval().fitsIn(consume.time-s.time)
	})
	return cmp.Or(earlier, consume)
}

// isPartitionOrAll reports whether tp covers the partition on the cluster.
func (q offsetInquiry) isPartitionOrAll(tp format.TP) bool {
	return tp.Cluster == q.name(q.cluster) && q.scenario.Covers(tp, q.topic, int(q.report.Partition.Index))
}

// lateCommit explains a commit that came too late for the sync. ok is false unless time is all that the sync lacked: the mirror was to
// copy that commit, no sync was due before the deadline, and nothing else has decided where the group resumed.
func (q offsetInquiry) lateCommit(commit *entry, consume *step, resumed *entry) (_ cause, ok bool) {
	u, lacks := q.lacking(commit, q.cluster, resumed.moment, "")
	if !lacks || !q.wasToCopy(commit, resumed.moment) {
		return cause{}, false
	}
	d := u.deadline(consume, consume.moment)
	local := q.lastOffset(q.group, q.cluster, resumed.moment)
	changedSince := local != nil && local.order > min(commit.order, d.order)
	if changedSince || u.chanceUntil(d.moment).hadTime || !u.wouldHaveServed(resumed) {
		return cause{}, false
	}
	why := blame(nil, "No offset sync copied that commit before %v.", d.step)
	if u.waitWouldSync(d) {
		why = u.adviseWait(why, d)
	}
	return why, true
}

// wasToCopy reports whether a commit was the group's offset on the mirror's source at m, and is known to have passed the group filters.
func (q offsetInquiry) wasToCopy(commit *entry, m moment) bool {
	start := last(q.ofTopic, m, desired(record.WantMirroring, q.cluster))
	if start == nil || q.lastOffset(q.group, start.source, m) != commit {
		return false
	}
	changed := first(q.groups, commit.moment, func(e *entry) bool { return on(groupFilterChanged, q.cluster)(e) && e.group == q.group })
	stop := q.stopInForce(q.cluster, m)
	unchanged := changed == nil || stop != nil && stop.order < changed.order
	return unchanged && q.filterAgainst(q.group, q.cluster, m) == nil
}

// waitWouldSync reports whether a wait before the deadline lets a sync copy the commit. The source and the mirror must work throughout,
// and the group must have no member on the standby.
func (u unsyncedOffset) waitWouldSync(d syncDeadline) bool {
	state := last(u.ofPart, d.moment, on(stateStored, u.standby))
	hasFailed := state != nil && state.state == record.Failed
	afterWait := moment{d.order - 1, d.time + u.syncInterval().advisedWait()}
	outageIsDue := u.outageAt(afterWait, u.source, u.standby) != nil
	works := !d.isUnplanned() && !hasFailed && !u.sourceIsDown(d.moment) && !outageIsDue
	return d.step != nil && works && u.canCommitBy(d) && u.chanceUntil(d.moment).member == nil
}
