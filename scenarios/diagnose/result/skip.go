package result

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
)

// causeOfSkip explains why a group moved past a record.
func (q *inquiry) causeOfSkip(x ledger.MissedRecord) cause {
	if q.timeline == nil {
		return cause{}
	}
	group, here := q.names.Node(x.Group), q.name(x.Cluster)
	moved := q.ofPart.First(q.writeOf(x.LostRecord).Moment, func(e *entry) bool {
		return timeline.GroupMoved.On(x.Cluster)(e) && e.Group == x.Group && e.To > x.Offset
	})
	moved = cmp.Or(moved, &entry{Moment: q.log.End()})
	at := moved.Moment
	consume := q.steps.Last(at, timeline.Is(func(a *format.Consume) bool { return a.Client == group && q.isPartition(a.From, x.Cluster) }))
	consume = cmp.Or(consume, q.lastProcess(group, at))
	if x.ByReset {
		return q.noOffset(x, moved, fmt.Sprintf("%v therefore began at the end of the log", consume), consume)
	}
	if reset, to := q.resetBeyond(x, at); reset != nil {
		return blame(reset,
			"offset %d was beyond the end of the log, so the group skipped the records that were later written below it.", to).
			advise("Reset the group to an offset that exists on %s.", here)
	}
	cut := q.ofPart.Last(at, func(e *entry) bool { return timeline.Truncated.On(x.Cluster)(e) && e.From <= x.Offset })
	if cut != nil {
		if start := q.steps.Last(cut.Moment, q.steps.Request(format.StartTopics, x.Cluster)); start != nil {
			return q.truncatedBelowOffset(x, start, consume, at)
		}
	}
	return blame(consume, "the group resumed on %s from an offset above records that it had not received.", here)
}

// resetBeyond returns the step that set the offset from which the group skipped x at m, and that offset. It returns nil unless x was
// written after the step, into a log that had not been truncated in between.
func (q *inquiry) resetBeyond(x ledger.MissedRecord, m moment) (*step, int64) {
	stored := q.lastOffset(x.Group, x.Cluster, m)
	if stored == nil || stored.Kind != timeline.OffsetStored || stored.To <= x.Offset {
		return nil, 0
	}
	sets := func(a *format.ResetOffset) bool {
		return a.Client == q.names.Node(x.Group) && q.isPartition(a.Partition, x.Cluster) && a.To == stored.To
	}
	setsWithEpoch := func(a *format.ResetOffsetWithEpoch) bool { return sets(&a.ResetOffset) }
	reset := q.steps.Last(stored.Moment, func(s *step) bool { return timeline.Is(sets)(s) || timeline.Is(setsWithEpoch)(s) })
	if reset == nil || q.writeOf(x.LostRecord).Order < reset.Order {
		return nil, 0
	}
	if cut := q.ofPart.Last(m, timeline.Truncated.On(x.Cluster)); cut != nil && cut.Order > reset.Order {
		return nil, 0
	}
	return reset, stored.To
}

// truncatedBelowOffset blames a start that left a group with an offset for records that are gone. The group skipped x at m. A sync
// replaces that offset only if the group has one on the source, and neither a sync nor a reset changes a group that has a member.
func (q *inquiry) truncatedBelowOffset(x ledger.MissedRecord, start, consume *step, m moment) cause {
	group, here := q.names.Node(x.Group), q.name(x.Cluster)
	c := blame(start, "it truncated %s below the group's offset, and other records then took those offsets.", here)
	returns := "you start the group on " + here + " again"
	stayed := consume == nil || consume.Order < start.Order
	if !stayed {
		returns, m = consume.String(), consume.Moment
	}
	syncEnds, deadline := returns, m
	if stop := q.stopInForce(x.Cluster, m); stop != nil {
		syncEnds, deadline = q.behind(stop).String(), stop.Moment
	}
	if stayed || q.hasMember(x.Group, x.Cluster, deadline) {
		c = c.advise("Put `leave %s on %s` before %s.", group, here, start.Ref())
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
	here, m := q.name(x.Cluster), moved.Moment
	member, unsynced, passedOver := q.passedOver(x.Group, x.Cluster, consume, m, so)
	ofGroup := func(e *entry) bool {
		return (e.Kind == timeline.OffsetStored || e.Kind == timeline.OffsetRemoved) && e.Group == x.Group
	}
	local := q.lastOffset(x.Group, x.Cluster, m)
	latest := q.ofPart.Last(m, ofGroup)
	filter := q.filterAgainst(x.Group, x.Cluster, m)
	awaited := q.awaitingSync(x.Group, x.Cluster, m)
	switch {
	case filter != nil:
		return q.filteredGroup(filter, m, so).advise("Sync the group, or use reset=earliest.")
	case passedOver && unsynced.wouldHaveServed(moved):
		return orResetToEarliest(member)
	case local != nil && local.Kind == timeline.OffsetStored:
		return blame(consume, "the group's offset on %s, %d, was outside the log, so it began at the end.", here, local.To).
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
	case latest.Kind == timeline.OffsetRemoved:
		return q.expiredOffset(latest, so)
	}
	return q.unsynced(latest, x.Cluster, m, so).explain(consume, m)
}

func (q *inquiry) expiredOffset(removed *entry, so string) cause {
	stay := q.log.During(removed.Moment)
	return blame(stay, "the group's offset expired on %s during this step, and %s.", q.name(removed.Cluster), so).
		advise("Shorten %s, or raise offsets.retention.minutes.", stay.Ref())
}

// filteredGroup blames the statement that had set the group filters of a mirror by m. The clause so describes the consequence.
func (q *inquiry) filteredGroup(mirror *entry, m moment, so string) cause {
	ref, c := format.MirrorRef{Name: q.names.Mirror(mirror.Mirror)}, mirror.Cluster
	if mirror.Desired == record.WantStopped {
		m = mirror.Moment
	}
	changed := q.steps.Last(m, timeline.Is(func(a *format.ConfigMirror) bool {
		return !a.Topics && a.Mirror.Name == ref.Name && q.steps.MirrorOn(a.Mirror, c) != nil
	}))
	why := blame(changed, "its filter keeps the group's offsets from being synced to %s, and %s.", q.name(c), so)
	if declared := q.steps.MirrorOn(ref, c); changed == nil && declared != nil {
		words := []string{"mirror", declared.Name, "from", declared.From, "to", declared.To,
			"groups=" + strings.Join(declared.Groups, ","), "exclude-groups=" + strings.Join(declared.NoGroups, ",")}
		words = slices.DeleteFunc(words, func(w string) bool { return strings.HasSuffix(w, "=") })
		why.Statement = timeline.Statement{Line: declared.Line, Step: strings.Join(words, " ")}
	}
	return why
}
