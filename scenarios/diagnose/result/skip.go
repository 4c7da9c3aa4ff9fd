package result

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/format"
)

// causeOfSkip explains why a group moved past a record.
func (q *inquiry) causeOfSkip(x ledger.MissedRecord) cause {
	if q.Journal == nil {
		return cause{}
	}
	group, here := q.names.Node(x.Group), q.name(x.Cluster)
	moved := first(q.ofPart, q.writeOf(x.LostRecord).moment, func(e *entry) bool {
		return on(groupMoved, x.Cluster)(e) && e.group == x.Group && e.to > x.Offset
	})
	moved = cmp.Or(moved, &entry{moment: q.end()})
	at := moved.moment
	consume := last(q.steps(), at, is(func(a *format.Consume) bool { return a.Client == group && q.isPartition(a.From, x.Cluster) }))
	consume = cmp.Or(consume, q.lastProcess(group, at))
	if x.ByReset {
		return q.noOffset(x, moved, fmt.Sprintf("%v therefore began at the end of the log", consume), consume)
	}
	if reset, to := q.resetBeyond(x, at); reset != nil {
		return blame(reset,
			"offset %d was beyond the end of the log, so the group skipped the records that were later written below it.", to).
			advise("Reset the group to an offset that exists on %s.", here)
	}
	cut := last(q.ofPart, at, func(e *entry) bool { return on(truncated, x.Cluster)(e) && e.from <= x.Offset })
	if cut != nil {
		if start := last(q.steps(), cut.moment, q.request(format.StartTopics, x.Cluster)); start != nil {
			return q.truncatedBelowOffset(x, start, consume, at)
		}
	}
	return blame(consume, "the group resumed on %s from an offset above records that it had not received.", here)
}

// resetBeyond returns the step that set the offset from which the group skipped x at m, and that offset. It returns nil unless x was
// written after the step, into a log that had not been truncated in between.
func (q *inquiry) resetBeyond(x ledger.MissedRecord, m moment) (*step, int64) {
	stored := q.lastOffset(x.Group, x.Cluster, m)
	if stored == nil || stored.kind != offsetStored || stored.to <= x.Offset {
		return nil, 0
	}
	sets := func(a *format.ResetOffset) bool {
		return a.Client == q.names.Node(x.Group) && q.isPartition(a.Partition, x.Cluster) && a.To == stored.to
	}
	setsWithEpoch := func(a *format.ResetOffsetWithEpoch) bool { return sets(&a.ResetOffset) }
	reset := last(q.steps(), stored.moment, func(s *step) bool { return is(sets)(s) || is(setsWithEpoch)(s) })
	if reset == nil || q.writeOf(x.LostRecord).order < reset.order {
		return nil, 0
	}
	if cut := last(q.ofPart, m, on(truncated, x.Cluster)); cut != nil && cut.order > reset.order {
		return nil, 0
	}
	return reset, stored.to
}

// truncatedBelowOffset blames a start that left a group with an offset for records that are gone. The group skipped x at m. A sync
// replaces that offset only if the group has one on the source, and neither a sync nor a reset changes a group that has a member.
func (q *inquiry) truncatedBelowOffset(x ledger.MissedRecord, start, consume *step, m moment) cause {
	group, here := q.names.Node(x.Group), q.name(x.Cluster)
	c := blame(start, "it truncated %s below the group's offset, and other records then took those offsets.", here)
	returns := "you start the group on " + here + " again"
	stayed := consume == nil || consume.order < start.order
	if !stayed {
		returns, m = consume.String(), consume.moment
	}
	syncEnds, deadline := returns, m
	if stop := q.stopInForce(x.Cluster, m); stop != nil {
		syncEnds, deadline = q.behind(stop).String(), stop.moment
	}
	if stayed || q.hasMember(x.Group, x.Cluster, deadline) {
		c = c.advise("Put `leave %s on %s` before %s.", group, here, start.ref())
	}
	commit := q.awaitingSync(x.Group, x.Cluster, m)
	if commit != nil && q.unsynced(commit, x.Cluster, m, "").needsOnlyAChance(deadline) {
		return c.advise("Add %s before %s, so that a sync replaces the offset.", q.syncInterval().WaitStep(), syncEnds)
	}
	partition := format.TP{Cluster: here, Topic: q.topic, Partition: int(q.report.Partition.Index)}
	reset := format.ResetOffset{Client: group, Partition: partition, To: x.Offset}
	return c.advise("Before %s, reset the offset of each affected partition to its first skipped record, as in `%s`.",
		returns, reset.AppendText(nil))
}

// noOffset explains why a group had no usable committed offset when it moved. The clause so describes the consequence.
func (q *inquiry) noOffset(x ledger.MissedRecord, moved *entry, so string, consume *step) cause {
	here, m := q.name(x.Cluster), moved.moment
	member, unsynced, passedOver := q.passedOver(x.Group, x.Cluster, consume, m, so)
	ofGroup := func(e *entry) bool { return (e.kind == offsetStored || e.kind == offsetRemoved) && e.group == x.Group }
	local := q.lastOffset(x.Group, x.Cluster, m)
	latest := last(q.ofPart, m, ofGroup)
	filter := q.filterAgainst(x.Group, x.Cluster, m)
	awaited := q.awaitingSync(x.Group, x.Cluster, m)
	switch {
	case filter != nil:
		return q.filteredGroup(filter, m, so).advise("Sync the group, or use reset=earliest.")
	case passedOver && unsynced.wouldHaveServed(moved):
		return orResetToEarliest(member)
	case local != nil && local.kind == offsetStored:
		return blame(consume, "the group's offset on %s, %d, was outside the log, so it began at the end.", here, local.to).
			advise("Use reset=earliest.")
	case passedOver:
		return orResetToEarliest(blame(consume, "the group had no offset on %s, so it began at the end of the log.", here))
	case awaited != nil:
		return q.unsynced(awaited, x.Cluster, m, so).explain(consume, m)
	case local != nil:
		return q.expiredOffset(local, so)
	case latest == nil:
		return blame(consume,
			"the group had never committed an offset for partition %d, so it began at the end of the log.", q.report.Partition.Index).
			advise("Use reset=earliest.")
	case latest.kind == offsetRemoved:
		return q.expiredOffset(latest, so)
	}
	return q.unsynced(latest, x.Cluster, m, so).explain(consume, m)
}

func (q *inquiry) expiredOffset(removed *entry, so string) cause {
	stay := q.during(removed.moment)
	return blame(stay, "the group's offset expired on %s during this step, and %s.", q.name(removed.cluster), so).
		advise("Shorten %s, or raise offsets.retention.minutes.", stay.ref())
}

// filteredGroup blames the statement that had set the group filters of a mirror by m. The clause so describes the consequence.
func (q *inquiry) filteredGroup(mirror *entry, m moment, so string) cause {
	ref, c := format.MirrorRef{Name: q.names.Mirror(mirror.mirror)}, mirror.cluster
	if mirror.desired == record.WantStopped {
		m = mirror.moment
	}
	changed := last(q.steps(), m, is(func(a *format.ConfigMirror) bool {
		return !a.Topics && a.Mirror.Name == ref.Name && q.mirrorOn(a.Mirror, c) != nil
	}))
	why := blame(changed, "its filter keeps the group's offsets from being synced to %s, and %s.", q.name(c), so)
	if declared := q.mirrorOn(ref, c); changed == nil && declared != nil {
		words := []string{"mirror", declared.Name, "from", declared.From, "to", declared.To,
			"groups=" + strings.Join(declared.Groups, ","), "exclude-groups=" + strings.Join(declared.NoGroups, ",")}
		words = slices.DeleteFunc(words, func(w string) bool { return strings.HasSuffix(w, "=") })
		why.statement = statement{line: declared.Line, step: strings.Join(words, " ")}
	}
	return why
}
