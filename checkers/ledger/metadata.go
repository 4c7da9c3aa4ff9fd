package ledger

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// FoldMetadata applies a record of a cluster's metadata log, which is e.Node. It ignores other events.
func (l *Ledger) FoldMetadata(e *event.Event) {
	c := l.Cluster(e.Node)
	if c == NoCluster {
		return
	}
	l.Servers.Note(e, c)
	switch e.Kind {
	case event.TopicCreated:
		l.foldTopicCreated(e, c)
	case event.TopicGrown:
		l.foldTopicGrown(e, c)
	case event.TopicRemoved:
		l.foldTopicRemoved(typed.AsTopicRemoved(e).Topic, c)
	case event.PartitionChanged:
		l.foldPartitionChanged(e, c)
	case event.ConfigChanged:
		l.foldConfig(e, c)
	case event.AclChanged:
		l.foldAcl(e, c)
	case event.IntentChanged:
		l.foldIntentChanged(e, c)
	case event.MirrorCreated:
		l.foldMirrorCreated(typed.AsMirrorCreated(e), c)
	case event.MirrorRemoved:
		l.foldMirrorRemoved(e.Mirror, c)
		l.restoreTopicFilters(c, e.Mirror)
	case event.TopicFilterChanged:
		l.foldTopicFilterChanged(c, typed.AsTopicFilterChanged(e), e.At)
	case event.BrokerChanged:
		l.Calm = e.At
		change := typed.AsBrokerChanged(e)
		l.Nodes[change.Broker].Fenced = change.Fenced
	case event.ControllerElected:
		l.Calm = e.At
		l.control[c] = typed.AsControllerElected(e).Controller
		l.Nodes[e.Node].MetadataLog = true
	}
	if e.Kind == event.IntentChanged || e.Kind == event.TopicRemoved || e.Kind == event.MirrorRemoved {
		for _, pt := range l.Parts {
			l.trackFlows(pt, c, e.Index)
		}
	}
}

// foldTopicCreated records the partition count and the settings of a new topic on cluster c.
func (l *Ledger) foldTopicCreated(e *event.Event, c id.Cluster) {
	created := typed.AsTopicCreated(e)
	t := l.topicToChange(l.addTopic(created.Topic))
	t.Partitions[c] = partitionCount{N: uint16(created.Partitions), Since: e.At, Index: e.Index, Asked: e.At}
	t.MinISR[c], t.madeMinISR[c] = created.MinISR, created.MinISR
	t.MirrorStates = created.Flags.Has(event.MirrorStateTopic)
	t.Offsets = created.Flags.Has(event.ConsumerOffsetsTopic)
	t.Internal = t.MirrorStates || t.Offsets || created.Flags.Has(event.TransactionStateTopic)
	t.electable = withCluster(t.electable, c, created.Flags.Has(event.UncleanTopic))
	t.unclean = withCluster(t.unclean, c, created.Flags.Has(event.MirrorUncleanTopic))
}

// withCluster returns a bit set of clusters in which c is a member or not.
func withCluster(set uint64, c id.Cluster, member bool) uint64 {
	return set&^(1<<c) | id.Bit64(member)<<c
}

// foldTopicGrown records a topic's new partition count on cluster c.
func (l *Ledger) foldTopicGrown(e *event.Event, c id.Cluster) {
	grown := typed.AsTopicGrown(e)
	count := &l.topicToChange(l.addTopic(grown.Topic)).Partitions[c]
	count.N = uint16(grown.Partitions)
	count.Since, count.Index = e.At, e.Index
	if byUser := grown.ByMirror == 0; byUser {
		count.Asked = e.At
	}
}

// foldIntentChanged records a topic's desired mirror state on cluster c, and leaves the previous one in Was.
func (l *Ledger) foldIntentChanged(e *event.Event, c id.Cluster) {
	intent := typed.AsIntentChanged(e)
	t := l.topicToChange(l.addTopic(intent.Topic))
	l.Was.Desired, l.Was.DesiredBy = t.Desired[c], t.DesiredBy[c]
	t.Desired[c], t.Mirror[c] = intent.Desired, intent.Mirror
	t.DesiredAt[c], t.DesiredBy[c] = e.At, e.Index
	l.recordIntent(c, l.Was.Desired, intent)
}

// foldMirrorCreated records the source of a mirror on cluster c.
func (l *Ledger) foldMirrorCreated(created typed.MirrorCreated, c id.Cluster) {
	l.Sources[c] = slices.Clone(l.Sources[c]) // clones share it
	for len(l.Sources[c]) <= int(created.Mirror) {
		l.Sources[c] = append(l.Sources[c], NoCluster)
	}
	l.Sources[c][created.Mirror] = created.Source
}

// foldMirrorRemoved forgets the source of mirror m on cluster c. A partition whose LME belongs to m keeps its failover offset.
func (l *Ledger) foldMirrorRemoved(m id.Mirror, c id.Cluster) {
	for _, pt := range l.Parts {
		pt.In[c].mirrorRemoved(m, pt.In[c].Stop.Boundary)
	}
	if int(m) < len(l.Sources[c]) {
		l.Sources[c] = slices.Clone(l.Sources[c])
		l.Sources[c][m] = NoCluster
	}
}

// foldPartitionChanged takes in a new leader, leader epoch or ISR on cluster c.
func (l *Ledger) foldPartitionChanged(e *event.Event, c id.Cluster) {
	change := typed.AsPartitionChanged(e)
	l.Calm = e.At
	pt := l.addPart(change.Partition)
	cp := pt.In[c]
	l.Was.LeaderEpoch = cp.LeaderEpoch
	if cp.Mirrored && replacesLeader(change.Cause) {
		cp.doubtAlignment() // the source had agreed to the log of another leader, which others had not followed
	}
	if change.LeaderEpoch != cp.LeaderEpoch {
		cp.leaderEpochChanged()
	}
	joined := change.ISR &^ cp.ISR
	expansion := change.Cause == event.IsrChange || change.Cause == event.Reassigned // an expansion can complete a reassignment
	for n, s := range pt.Replicas {
		if expansion && joined.Has(id.Node(n)) && s != nil && s.Role == Following {
			s.LostEnd = 0 // it has caught up with the leader, whose log may be shorter than the one that it lost
		}
	}
	cp.Registration.apply(change)
	var dark id.Set
	for n, x := range l.Nodes {
		// A delayed ISR expansion can add a broker after its power loss, until it has registered again.
		if !x.lostPower || n >= id.MaxBrokers {
			continue
		}
		if s := l.Log(id.Node(n), pt.ID); x.Down || s != nil && s.LostEnd > 0 && s.Role == NoRole {
			dark = dark.With(id.Node(n))
		}
	}
	cp.suspect(dark, &cp.Registration, e.Index)
	if change.Cause == event.UncleanElection {
		cp.electedUncleanly(l.Name(change.Leader), change.LeaderEpoch, e.Index)
		l.track(pt, c, e).takeOver(change.Leader, change.LeaderEpoch)
	} else {
		cp.registered(&cp.Registration)
	}
	l.weighSides(pt)
}

// replacesLeader reports whether a change with that cause gives the partition a new leader, or none.
func replacesLeader(cause event.ChangeCause) bool {
	switch cause {
	case event.PartitionCreated, event.CleanElection, event.UncleanElection, event.NoLeader:
		return true
	}
	return false
}

// foldTopicRemoved takes in that topic t was deleted on cluster c. What its mirrors' coordinator has stored stays until
// the mirror is deleted. A topic of that id may be created there again, and begins anew.
func (l *Ledger) foldTopicRemoved(t id.Topic, c id.Cluster) {
	x := l.topicToChange(l.addTopic(t))
	x.Desired[c], x.Mirror[c], x.configs[c], x.Partitions[c] = record.WantNone, 0, nil, partitionCount{}
	for _, pt := range l.Parts {
		if pt.ID.Topic == t {
			l.bookkeeper(pt).topicDeleting(c)
			l.recordTopicDeletion(pt, c)
			pt.In[c] = pt.In[c].afterTopicDeletion()
			for n, s := range pt.Replicas {
				if s != nil && l.Nodes[n].Cluster == c {
					s.deleted = s.LeaderEpoch >= 0
				}
			}
			for g := range l.groupsOf(pt) {
				g.delivery.TopicDeleted(c)
			}
			l.recordDeparture(pt, c, 0)
			l.weighSides(pt)
		}
	}
}
