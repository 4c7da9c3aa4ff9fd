package result

import (
	"slices"

	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
)

// writer returns the client that sent the batch of a write. ok is false for a record of an initial log.
func (q *inquiry) writer(w *entry) (client string, ok bool) {
	send := q.ofPart.Last(w.Moment, func(e *entry) bool {
		return e.Kind == timeline.Sent && len(e.Batch.Records) > 0 && slices.Contains(w.Batch.Records, e.Batch.Records[0])
	})
	if send == nil {
		return "", false
	}
	return q.names.Node(send.Group), true
}

// filterAgainst returns the mirror to cluster c whose filters left a group out, when it was stopped before m or else at the end.
func (q *inquiry) filterAgainst(group id.Node, c id.Cluster, m moment) (mirror *entry) {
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

// liveMember returns the entry at which a processor that is a member on cluster c at m joined there, or nil.
func (q *inquiry) liveMember(app id.Node, c id.Cluster, m moment) *entry {
	latest := q.log.Members.Last(m, func(e *entry) bool { return e.Group == app && (e.Cluster == c || e.Kind == timeline.MemberCrashed) })
	if latest == nil || latest.Kind != timeline.MemberJoined {
		return nil
	}
	return latest
}

// hasMember reports whether a group has a member on cluster c at m that has neither left nor crashed.
func (q *inquiry) hasMember(group id.Node, c id.Cluster, m moment) bool {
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
