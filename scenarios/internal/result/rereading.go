package result

import (
	"cmp"
	"fmt"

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

// WhyReadAgain explains the latest time that a group resumed from one of the offsets, below its last commit, and read records again.
// It returns "" if that has not happened, or if j is nil.
func (j *Journal) WhyReadAgain(l *ledger.Ledger, offsets []GroupOffset) (explanation string) {
	if j == nil {
		return ""
	}
	var latest moment
	for _, x := range offsets {
		q := j.inquireInto(l, x)
		if resumed := q.resumedToReadAgain(); resumed != nil && resumed.order > latest.order {
			if text := q.explainRereading(resumed); text != "" {
				explanation, latest = text, resumed.moment
			}
		}
	}
	return explanation
}

// resumedToReadAgain returns the position from which the group last went on to read records again, or nil.
func (q offsetInquiry) resumedToReadAgain() *entry {
	ofGroup := func(k kind) func(*entry) bool {
		return func(e *entry) bool { return on(k, q.cluster)(e) && e.group == q.group }
	}
	read := last(q.ofPart, q.end(), ofGroup(readAgain))
	if read == nil {
		return nil
	}
	return last(q.ofPart, read.moment, ofGroup(groupMoved))
}

// explainRereading compares the position at which the group resumed with its last commit. It adds the reason for the difference only if
// that is known. It returns "" if there is no difference, or if no consume step has started the member.
func (q offsetInquiry) explainRereading(resumed *entry) string {
	m, name := resumed.moment, q.names.Node(q.group)
	consume := last(q.steps(), m, is(func(a *format.Consume) bool { return a.Client == name && q.isPartitionOrAll(a.From) }))
	own, synced := q.rewind(m)
	commit := cmp.Or(own, q.lastCommit(m))
	if consume == nil || commit == nil || commit.to <= resumed.to {
		return ""
	}
	facts := fmt.Sprintf("%s resumed %v at offset %d, but had last committed offset %d on %s",
		name, q.partition(), resumed.to, commit.to, q.name(commit.cluster))
	if own != nil {
		return facts + ". The " + q.describeRewind(own, synced)
	}
	if why, u, ok := q.passedOver(q.group, q.cluster, consume, m, q.notUpdated()); ok && u.wouldHaveServed(resumed) {
		return facts + ". It " + q.describeMember(why)
	}
	if u, ok := q.neverSynced(commit, m); ok && u.wouldHaveServed(resumed) {
		return facts + u.describeLateCommit(u.deadline(consume, consume.moment))
	}
	return facts
}

// isPartitionOrAll reports whether tp covers the partition on the cluster.
func (q offsetInquiry) isPartitionOrAll(tp format.TP) bool {
	return tp.Cluster == q.name(q.cluster) && q.scenario.Covers(tp, q.topic, int(q.report.Partition.Index))
}

// neverSynced describes a commit that the cluster's mirror was to copy. ok is false if it was not to, or if the group's offset has
// changed on either cluster between that commit and m.
func (q offsetInquiry) neverSynced(commit *entry, m moment) (_ unsyncedOffset, ok bool) {
	start := last(q.ofTopic, m, desired(record.WantMirroring, q.cluster))
	if start == nil || q.lastOffset(q.group, start.source, m) != commit || q.filterAgainst(q.group, q.cluster, m) != nil {
		return unsyncedOffset{}, false
	}
	if local := q.lastOffset(q.group, q.cluster, m); local != nil && local.order > commit.order {
		return unsyncedOffset{}, false
	}
	return q.lacking(commit, q.cluster, m, "")
}

// describeLateCommit returns further sentences, which say that the commit came too late for a sync. It returns "" if a sync was due in
// time, because something else was then in its way.
func (u unsyncedOffset) describeLateCommit(d syncDeadline) string {
	if u.chanceUntil(d.moment).hadTime {
		return ""
	}
	if d.isFault {
		return fmt.Sprintf(". No offset sync copied that commit before %v cut the sync off", d.step)
	}
	late := blame(nil, "No offset sync copied that commit before %v.", d.step)
	if u.waitWouldSync(d) {
		late = u.adviseWait(late, d)
	}
	return ". " + late.fullText()
}

// waitWouldSync reports whether a wait before the deadline lets a sync copy the commit. The mirror must not have failed, and the group
// must have made that commit by then, or have had a member that makes its last one when it leaves.
func (u unsyncedOffset) waitWouldSync(d syncDeadline) bool {
	state := last(u.ofPart, d.moment, on(stateStored, u.standby))
	hasFailed := state != nil && state.state == record.Failed
	canCommit := u.commit.order < d.order || u.hasMember(u.commit.group, u.source, d.moment)
	return d.step != nil && !hasFailed && canCommit
}
