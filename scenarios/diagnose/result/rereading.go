package result

import (
	"cmp"
	"fmt"
	"slices"

	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
)

// WhyReadAgain explains the latest time that a group resumed from one of the offsets, below its last commit, and read records again.
// If it has read records again since a count held, only those are explained. It returns "" if there is nothing to explain.
func WhyReadAgain(tl *timeline.Timeline, offsets []timeline.GroupOffset) (explanation string) {
	hasGrown := slices.ContainsFunc(offsets, func(x timeline.GroupOffset) bool {
		_, hasGrown := tl.Groups.LastCount(x)
		return hasGrown
	})
	var latest moment
	for _, x := range offsets {
		var since moment
		if hasGrown {
			since, _ = tl.Groups.LastCount(x)
		}
		q := inquireInto(tl, x)
		for _, resumed := range q.resumptionsToReadAgain(since) {
			if text := q.explainRereading(resumed); text != "" && resumed.Order > latest.Order {
				explanation, latest = text, resumed.Moment
			}
		}
	}
	return explanation
}

// TruncationBeforeRereading returns the step during which a log was last truncated before a group first read records again at one of the
// offsets. Reads that a count has covered are left out. It returns the zero value if there is no such truncation.
func TruncationBeforeRereading(tl *timeline.Timeline, offsets []timeline.GroupOffset) timeline.Position {
	var first, cut *entry
	for _, x := range offsets {
		since, _ := tl.Groups.LastCount(x)
		entries := tl.Log.Parts[x.Partition]
		read := entries.First(since, func(e *entry) bool { return timeline.ReadAgain.On(x.Cluster)(e) && e.Group == x.Group })
		if read != nil && (first == nil || read.Order < first.Order) {
			first, cut = read, entries.Last(read.Moment, func(e *entry) bool { return timeline.Truncated.On(x.Cluster)(e) && e.From < e.To })
		}
	}
	if cut == nil {
		return timeline.Position{}
	}
	return positionOf(tl, func(s *step) bool { return s.Order < cut.Order })
}

// resumptionsToReadAgain returns the positions from which the group went on to read records again after a moment.
func (q offsetInquiry) resumptionsToReadAgain(after moment) (all []*entry) {
	var position *entry
	for i := range q.ofPart {
		switch e := &q.ofPart[i]; {
		case e.Group != q.group || e.Cluster != q.cluster:
		case e.Kind == timeline.GroupMoved:
			position = e
		case e.Kind == timeline.ReadAgain && position != nil && e.Order > after.Order:
			all, position = append(all, position), nil
		}
	}
	return all
}

// explainRereading compares the position at which the group resumed with its last commit. It adds the reason for the difference only if
// that is known. It returns "" if there is no difference, or if no consume step has started the member.
func (q offsetInquiry) explainRereading(resumed *entry) string {
	m, name := resumed.Moment, q.names.Node(q.group)
	consume := q.steps.Last(m, timeline.Is(func(a *format.Consume) bool { return a.Client == name && q.isPartitionOrAll(a.From) }))
	commit, verb := q.lastCommit(m), "had last committed"
	own, synced := q.rewind(m)
	if own != nil && own.Origin == record.CommitMember && own.To > commit.To { // and not a reset
		commit, verb = own, "had committed"
	}
	if consume == nil || commit == nil || commit.To <= resumed.To {
		return ""
	}
	facts := fmt.Sprintf("%s resumed %v at offset %d, but %s offset %d on %s",
		name, q.partitionOn(q.cluster), resumed.To, verb, commit.To, q.name(commit.Cluster))
	present := q.groups.lastOffset(q.group, q.cluster, m)
	if reset := q.resetBehind(present); reset != nil && present.To == resumed.To && present.Order > commit.Order {
		return fmt.Sprintf("%s; %v had set that offset.", facts, reset)
	}
	reason := q.whyNotSynced(commit, q.firstOfMove(consume, commit), resumed)
	stop := q.stopInForce(q.cluster, m)
	syncWouldUndoRewind := reason != "" && commit != own && (stop == nil || commit.Order < stop.Order)
	switch {
	case own != nil && !syncWouldUndoRewind:
		return facts + "; " + q.describeRewind(own, synced) + "."
	case reason != "":
		return facts + ". " + reason
	}
	if start, end := q.truncatingStart(commit, resumed); start != nil {
		return fmt.Sprintf("%s; in between, %v had truncated that log to offset %d.", facts, start, end)
	}
	return facts + "."
}

// truncatingStart returns the start whose log alignment removed the record before a commit until the group resumed, and the log end that
// it left. start is nil if there is none.
func (q offsetInquiry) truncatingStart(commit, resumed *entry) (start *step, end int64) {
	cut := q.removal(timeline.Truncated, q.cluster, commit.To-1, commit.Moment)
	if commit.Cluster != q.cluster || cut == nil || cut.ByStop || cut.Order > resumed.Order {
		return nil, 0
	}
	change := q.ofTopic.Last(cut.Moment, timeline.DesiredChanged.On(q.cluster))
	state := q.ofPart.Last(cut.Moment, timeline.StateStored.On(q.cluster))
	if change == nil || change.Desired != record.WantMirroring || state == nil || state.State != record.Preparing {
		return nil, 0
	}
	return q.behind(change), cut.From
}

// whyNotSynced says why no sync had copied a commit when the group resumed. It returns "" if that is not known.
func (q offsetInquiry) whyNotSynced(commit *entry, consume *step, resumed *entry) string {
	m := resumed.Moment
	if mirror := q.groups.filterAgainst(q.group, q.cluster, m); mirror != nil {
		if filter := q.groups.filteredGroup(mirror, m, ""); filter.Line > 0 {
			return fmt.Sprintf("The filter of %v keeps its offsets from being synced.", filter.Statement)
		}
	}
	if why, u, ok := q.groups.passedOver(q.group, q.cluster, consume, m, q.notUpdated()); ok && u.wouldHaveServed(resumed) {
		if d := u.deadline(consume, m); !u.canCommitBy(d) {
			why.text += fmt.Sprintf(" Its last commit came after %v.", d.step)
		}
		return "It " + q.describeMember(why)
	}
	if u, ok := q.groups.lacking(commit, q.cluster, m, ""); ok {
		if why := q.whyBlocked(q.cluster, u.deadline(consume, m).Moment); why != "" {
			return "No sync copied that commit, because " + why + "."
		}
	}
	if why, ok := q.lateCommit(commit, consume, resumed); ok {
		return why.fullText()
	}
	return ""
}

// firstOfMove returns the consume step with which the group began to move to the cluster after a commit. Such steps are one move if no
// sync fits between them.
func (q offsetInquiry) firstOfMove(consume *step, commit *entry) *step {
	joins := timeline.Is(func(a *format.Consume) bool {
		return a.Client == q.names.Node(q.group) && a.From.Cluster == q.name(q.cluster)
	})
	earlier := q.steps.First(commit.Moment, func(s *step) bool {
		return s.Order < consume.Order && joins(s) && !q.syncInterval().FitsIn(consume.Time-s.Time)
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
	u, lacks := q.groups.lacking(commit, q.cluster, resumed.Moment, "")
	if !lacks || !q.wasToCopy(commit, resumed.Moment) {
		return cause{}, false
	}
	d := u.deadline(consume, consume.Moment)
	local := q.groups.lastOffset(q.group, q.cluster, resumed.Moment)
	changedSince := local != nil && local.Order > min(commit.Order, d.Order)
	if changedSince || u.chanceUntil(d.Moment).hadTime || !u.wouldHaveServed(resumed) {
		return cause{}, false
	}
	return blame(nil, "No offset sync copied that commit before %v.", d.step), true
}

// wasToCopy reports whether a commit was the group's offset on the mirror's source at m, and is known to have passed the group filters.
func (q offsetInquiry) wasToCopy(commit *entry, m moment) bool {
	start := q.ofTopic.Last(m, timeline.Desired(record.WantMirroring, q.cluster))
	if start == nil || q.groups.lastOffset(q.group, start.Source, m) != commit {
		return false
	}
	changed := q.log.Groups.First(commit.Moment, func(e *entry) bool {
		return timeline.GroupFilterChanged.On(q.cluster)(e) && e.Group == q.group
	})
	stop := q.stopInForce(q.cluster, m)
	unchanged := changed == nil || stop != nil && stop.Order < changed.Order
	return unchanged && q.groups.filterAgainst(q.group, q.cluster, m) == nil
}
