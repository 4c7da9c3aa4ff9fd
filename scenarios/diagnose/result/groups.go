package result

import (
	"slices"
	"strings"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/format"
)

// groups looks up the offsets and the members of the groups, and what has kept an offset from being synced.
type groups struct {
	*inquiry
}

// lastOffset returns the last commit or removal of a group's offset on cluster c before m, or nil.
func (q *groups) lastOffset(group id.Node, c id.Cluster, m moment) *entry {
	return q.ofPart.Last(m, func(e *entry) bool {
		return e.Group == group && (timeline.OffsetStored.On(c)(e) || timeline.OffsetRemoved.On(c)(e))
	})
}

// awaitingSync is like offsetToSync, but returns nil if the standby's own offset has changed since its mirror started.
func (q *groups) awaitingSync(group id.Node, standby id.Cluster, m moment) *entry {
	start, local := q.ofTopic.Last(m, timeline.Desired(record.WantMirroring, standby)), q.lastOffset(group, standby, m)
	if start != nil && local != nil && local.Order > start.Order {
		return nil
	}
	return q.offsetToSync(group, standby, m)
}

// offsetToSync returns the group's offset on the source, if the standby's latest mirror before m was to copy it. Otherwise it returns nil.
func (q *groups) offsetToSync(group id.Node, standby id.Cluster, m moment) *entry {
	start := q.ofTopic.Last(m, timeline.Desired(record.WantMirroring, standby))
	if start == nil || q.filterAgainst(group, standby, m) != nil {
		return nil
	}
	if stop := q.stopInForce(standby, m); stop != nil {
		m = stop.Moment
	}
	onSource := q.lastOffset(group, start.Source, m)
	if onSource == nil || onSource.Kind == timeline.OffsetRemoved {
		return nil
	}
	return onSource
}

// filterAgainst returns the mirror to cluster c whose filters left a group out, when it was stopped before m or else at the end.
func (q *groups) filterAgainst(group id.Node, c id.Cluster, m moment) (mirror *entry) {
	change := q.ofTopic.Last(m, func(e *entry) bool { return timeline.DesiredChanged.On(c)(e) && e.Desired != record.WantNone })
	switch {
	case change == nil:
		return nil
	case change.Desired == record.WantStopped && slices.Contains(change.Unsynced, group):
		return change
	case change.Desired != record.WantStopped && !q.timeline.Run.SyncsGroup(c, change.Mirror, group):
		return change
	}
	return nil
}

// filteredGroup blames the statement that had set the group filters of a mirror by m. The clause so describes the consequence.
func (q *groups) filteredGroup(mirror *entry, m moment, so string) cause {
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

func (q *groups) expiredOffset(removed *entry, so string) cause {
	stay := q.log.During(removed.Moment)
	return blame(stay, "the group's offset expired on %s during this step, and %s.", q.name(removed.Cluster), so)
}

// liveMember returns the entry at which a processor that is a member on cluster c at m joined there, or nil.
func (q *groups) liveMember(app id.Node, c id.Cluster, m moment) *entry {
	latest := q.log.Members.Last(m, func(e *entry) bool { return e.Group == app && (e.Cluster == c || e.Kind == timeline.MemberCrashed) })
	if latest == nil || latest.Kind != timeline.MemberJoined {
		return nil
	}
	return latest
}

// hasMember reports whether a group has a member on cluster c at m that has neither left nor crashed.
func (q *groups) hasMember(group id.Node, c id.Cluster, m moment) bool {
	stored := q.log.Groups.Last(m, func(e *entry) bool {
		return e.Group == group && (timeline.GroupOccupied.On(c)(e) || timeline.GroupEmptied.On(c)(e))
	})
	if stored == nil || stored.Kind != timeline.GroupOccupied {
		return false
	}
	ended := q.log.Members.Last(m, func(e *entry) bool {
		return e.Group == group && (timeline.MemberLeft.On(c)(e) || e.Kind == timeline.MemberCrashed)
	})
	return ended == nil || ended.Order < stored.Order
}

// lastProcess returns the last step that started a processor on the partition, on whichever cluster.
func (q *groups) lastProcess(app string, before moment) *step {
	return q.steps.Last(before, timeline.Is(func(a *format.Process) bool { return a.Client == app && a.From.Topic == q.topic }))
}

// hasMirrored reports whether the topic was to mirror on cluster c at any time before m. The timeline has no entry for an initial state.
func (q *groups) hasMirrored(c id.Cluster, m moment) bool {
	halted := []record.State{record.Pausing, record.Paused, record.Stopping, record.Stopped}
	mirrorsInitially := slices.ContainsFunc(q.scenario.Initial.States, func(x format.InitialState) bool {
		return x.TP.Cluster == q.name(c) && x.TP.Topic == q.topic && !slices.Contains(halted, x.State)
	})
	return mirrorsInitially || q.ofTopic.Last(m, timeline.Desired(record.WantMirroring, c)) != nil
}
