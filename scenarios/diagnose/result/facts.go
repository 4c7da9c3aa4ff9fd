package result

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// A step only says what the operator asked for. This file records what then happened: which stops were accepted, which groups a filter left
// out, and which members were alive.

// observeFacts takes the events that are about no single log.
func (j *Journal) observeFacts(l *ledger.Ledger, e *event.Event) {
	switch e.Kind {
	case event.AdminCalled:
		call := typed.AsAdminCalled(e)
		if action, ok := call.Request.Action(); ok && action == wire.StopMirrorTopics {
			j.stopOps[call.Op] = true
		}
		if s := j.during(j.end()); s != nil && !slices.Contains(s.ops, call.Op) {
			s.ops = append(s.ops, call.Op)
		}
	case event.AdminReturned:
		if x := typed.AsAdminReturned(e); x.Code != wire.OK {
			j.failedOps[x.Op] = true
		} else if j.stopOps[x.Op] { // a stop of a stopped topic changes no metadata
			j.stops = append(j.stops, entry{moment: j.tick(e.At), cluster: x.Cluster, topic: x.Topic})
		}
	case event.ProcessorAssigned:
		j.noteMember(e, memberJoined, typed.AsProcessorAssigned(e).Cluster)
	case event.GroupCalled:
		if call := typed.AsGroupCalled(e); call.Leave {
			j.noteMember(e, memberLeft, call.Cluster)
		}
	case event.GroupStored:
		x, k := typed.AsGroupStored(e), groupEmptied
		if x.Active {
			k = groupOccupied
		}
		j.groups = append(j.groups, entry{moment: j.tick(e.At), kind: k, cluster: l.Cluster(e.Node), group: x.Group})
	case event.GroupFilterChanged:
		group := typed.AsGroupFilterChanged(e).Group
		j.groups = append(j.groups, entry{moment: j.tick(e.At), kind: groupFilterChanged, cluster: l.Cluster(e.Node), group: group})
	case event.Crashed:
		j.noteMember(e, memberCrashed, ledger.NoCluster)
	}
}

func (j *Journal) noteMember(e *event.Event, k kind, c id.Cluster) {
	j.members = append(j.members, entry{moment: j.tick(e.At), kind: k, cluster: c, group: e.Node})
}

// noteIntent records a change of a topic's desired state. At a stop it adds the groups whose offsets the mirror was not syncing, and at a
// start the records that only one cluster has.
func (j *Journal) noteIntent(l *ledger.Ledger, e *event.Event, x typed.IntentChanged) {
	change, c := entry{kind: desiredChanged, desired: x.Desired, mirror: x.Mirror}, l.Cluster(e.Node)
	change.source = l.SourceCluster(c, x.Mirror)
	if x.Desired == record.WantStopped {
		change.unsynced = j.unsyncedGroups(l, c, x.Mirror)
	}
	if x.Desired == record.WantMirroring {
		change.divergence = j.noteDivergence(l, c, x.Topic, x.Mirror)
	}
	j.noteTopic(l, e, x.Topic, change)
	if x.Desired == record.WantStopped {
		j.stops = append(j.stops, entry{moment: j.tick(e.At), cluster: c, topic: x.Topic})
	}
}

// unsyncedGroups returns the groups that the filters of a mirror leave out. The topics of one step share the answer.
func (j *Journal) unsyncedGroups(l *ledger.Ledger, c id.Cluster, m id.Mirror) []id.Node {
	if x := &j.lastFilter; x.step == len(j.begun) && x.cluster == c && x.mirror == m {
		return x.unsynced
	}
	var unsynced []id.Node
	for _, client := range j.scenario.Clients {
		if n := id.Node(slices.Index(l.Topology.Names.Nodes, client.Name)); client.Kind.HasGroup() && !j.run.SyncsGroup(c, m, n) {
			unsynced = append(unsynced, n)
		}
	}
	j.lastFilter = filterResult{len(j.begun), c, m, unsynced}
	return unsynced
}

// filterResult is what the group filters of a mirror left out during a step.
type filterResult struct {
	step     int
	cluster  id.Cluster
	mirror   id.Mirror
	unsynced []id.Node
}

// writer returns the client that sent the batch of a write. ok is false for a record of an initial log.
func (q *inquiry) writer(w *entry) (client string, ok bool) {
	send := last(q.ofPart, w.moment, func(e *entry) bool {
		return e.kind == sent && len(e.batch.Records) > 0 && slices.Contains(w.batch.Records, e.batch.Records[0])
	})
	if send == nil {
		return "", false
	}
	return q.names.Node(send.group), true
}

// filterAgainst returns the mirror to cluster c whose filters left a group out, when it was stopped before m or else at the end.
func (q *inquiry) filterAgainst(group id.Node, c id.Cluster, m moment) (mirror *entry) {
	change := last(q.ofTopic, m, func(e *entry) bool { return on(desiredChanged, c)(e) && e.desired != record.WantNone })
	switch {
	case change == nil:
		return nil
	case change.desired == record.WantStopped && slices.Contains(change.unsynced, group):
		return change
	case change.desired != record.WantStopped && !q.run.SyncsGroup(c, change.mirror, group):
		return change
	}
	return nil
}

// liveMember returns the entry at which a processor that is a member on cluster c at m joined there, or nil.
func (q *inquiry) liveMember(app id.Node, c id.Cluster, m moment) *entry {
	latest := last(q.members, m, func(e *entry) bool { return e.group == app && (e.cluster == c || e.kind == memberCrashed) })
	if latest == nil || latest.kind != memberJoined {
		return nil
	}
	return latest
}

// hasMember reports whether a group has a member on cluster c at m that has neither left nor crashed.
func (q *inquiry) hasMember(group id.Node, c id.Cluster, m moment) bool {
	stored := last(q.groups, m, func(e *entry) bool { return e.group == group && (on(groupOccupied, c)(e) || on(groupEmptied, c)(e)) })
	if stored == nil || stored.kind != groupOccupied {
		return false
	}
	ended := last(q.members, m, func(e *entry) bool { return e.group == group && (on(memberLeft, c)(e) || e.kind == memberCrashed) })
	return ended == nil || ended.order < stored.order
}
