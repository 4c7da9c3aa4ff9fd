package ledger

import (
	"slices"

	"mirrorsim/checkers/outage"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// Metadata has the nodes, and what the metadata log of each cluster says: topics, configs, ACLs, mirrors and the active controller. It also
// applies a partition's leader and ISR to its [Registration].
//
// It follows the metadata log, and a broker may not have seen that yet. A broker's own view is in Topic.Seen and Shadow.Role, which a
// crash resets. Clones share a [Topic] until one of them changes it, so every change goes through topicToChange.
type Metadata struct {
	ledger *Ledger

	Topics      []*Topic
	Nodes       []nodeState
	controllers []id.Node      // by cluster: the active controller as the metadata log says, id.None before the first
	Sources     [][]id.Cluster // of mirrors: by destination cluster, then mirror; NoCluster where none
	acls        [][]ACLBinding // by cluster, ordered by word
	Syncs       []mirrorSyncs  // ordered by cluster and mirror
	Servers     outage.Servers // the nodes that the metadata logs have named
	LastChange  id.Duration    // since when no node, link, registration or controller has changed
	started     bool           // a node has started, so the initial state is complete
}

// init sets the state before the first event.
func (md *Metadata) init(t Topology, clusters int) {
	for _, c := range t.Cluster {
		md.Nodes = append(md.Nodes, nodeState{Cluster: c})
	}
	md.Sources = make([][]id.Cluster, clusters)
	md.controllers = slices.Repeat([]id.Node{id.None}, clusters)
	md.acls = make([][]ACLBinding, clusters)
}

// share marks the topics as shared with a clone. It writes nothing if they are marked, so that concurrent calls only read.
func (md *Metadata) share() {
	for _, t := range md.Topics {
		if !t.shared {
			t.shared = true
		}
	}
}

// unshare completes a copy of md.
func (md *Metadata) unshare() {
	md.Nodes = slices.Clone(md.Nodes)
	md.Topics = slices.Clone(md.Topics)
	md.Sources = slices.Clone(md.Sources)
	md.Syncs = slices.Clone(md.Syncs)
	md.controllers = slices.Clone(md.controllers)
	md.acls = slices.Clone(md.acls)
	for c, list := range md.acls {
		md.acls[c] = slices.Clone(list)
	}
}

// appendState leaves out the topics, which are appended with their partitions.
func (md *Metadata) appendState(dst []byte) []byte {
	dst = append(dst, id.Bit(md.started))
	for i := range md.Nodes {
		n := &md.Nodes[i]
		dst = append(dst, byte(flagBits(n.Down, n.Down && n.lostPower, n.lossUnheard, n.erased, n.WasFull, n.Fenced, n.MetadataLog)))
	}
	for _, controller := range md.controllers {
		dst = append(dst, byte(controller))
	}
	for c, list := range md.acls {
		for _, x := range list {
			if x.There || x.Mirror != 0 {
				dst = Words(dst, uint64(c)<<16|uint64(x.Mirror)<<1|id.Bit64(x.There), x.word)
			}
		}
	}
	for _, x := range md.Syncs {
		dst = Words(dst, uint64(x.cluster)<<8|uint64(x.mirror), uint64(x.asked)<<32|uint64(x.done))
	}
	for c, list := range md.Sources {
		for m, source := range list {
			if source != NoCluster {
				dst = Words(dst, uint64(c)<<16|uint64(m)<<8|uint64(source))
			}
		}
	}
	return dst
}

// foldMetadata applies a record of a cluster's metadata log, which is e.Node. It ignores other events.
func (md *Metadata) foldMetadata(e *event.Event) {
	l := md.ledger
	c := l.Cluster(e.Node)
	if c == NoCluster {
		return
	}
	md.Servers.Note(e, c)
	switch e.Kind {
	case event.TopicCreated:
		md.foldTopicCreated(e, c)
	case event.TopicGrown:
		md.foldTopicGrown(e, c)
	case event.TopicRemoved:
		md.foldTopicRemoved(typed.AsTopicRemoved(e).Topic, c)
	case event.PartitionChanged:
		md.foldPartitionChanged(e, c)
	case event.ConfigChanged:
		md.foldConfig(e, c)
	case event.AclChanged:
		md.foldACL(e, c)
	case event.IntentChanged:
		md.foldIntentChanged(e, c)
	case event.MirrorCreated:
		md.foldMirrorCreated(typed.AsMirrorCreated(e), c)
	case event.MirrorRemoved:
		md.foldMirrorRemoved(e.Mirror, c)
		l.Production.restoreTopicFilters(c, e.Mirror)
	case event.TopicFilterChanged:
		l.Production.foldTopicFilterChanged(c, typed.AsTopicFilterChanged(e), e.At)
	case event.BrokerChanged:
		md.LastChange = e.At
		change := typed.AsBrokerChanged(e)
		md.Nodes[change.Broker].setFenced(change.Fenced)
	case event.ControllerElected:
		md.LastChange = e.At
		md.controllers[c] = typed.AsControllerElected(e).Controller
		md.Nodes[e.Node].MetadataLog = true
	}
	if e.Kind == event.IntentChanged || e.Kind == event.TopicRemoved || e.Kind == event.MirrorRemoved {
		for _, pt := range l.Parts {
			l.Histories.trackFlows(pt, c, e.Index)
		}
	}
}

// foldTopicCreated records the partition count and the settings of a new topic on cluster c.
func (md *Metadata) foldTopicCreated(e *event.Event, c id.Cluster) {
	created := typed.AsTopicCreated(e)
	t := md.topicToChange(md.addTopic(created.Topic))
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
func (md *Metadata) foldTopicGrown(e *event.Event, c id.Cluster) {
	grown := typed.AsTopicGrown(e)
	count := &md.topicToChange(md.addTopic(grown.Topic)).Partitions[c]
	count.N = uint16(grown.Partitions)
	count.Since, count.Index = e.At, e.Index
	if byUser := grown.ByMirror == 0; byUser {
		count.Asked = e.At
	}
}

// foldIntentChanged records a topic's desired mirror state on cluster c, and leaves the previous one in Was.
func (md *Metadata) foldIntentChanged(e *event.Event, c id.Cluster) {
	l := md.ledger
	intent := typed.AsIntentChanged(e)
	t := md.topicToChange(md.addTopic(intent.Topic))
	l.Was.Desired, l.Was.DesiredBy = t.Desired[c], t.DesiredBy[c]
	t.Desired[c], t.Mirror[c] = intent.Desired, intent.Mirror
	t.DesiredAt[c], t.DesiredBy[c] = e.At, e.Index
	l.Production.recordIntent(c, l.Was.Desired, intent)
}

// foldMirrorCreated records the source of a mirror on cluster c.
func (md *Metadata) foldMirrorCreated(created typed.MirrorCreated, c id.Cluster) {
	md.Sources[c] = slices.Clone(md.Sources[c]) // clones share it
	for len(md.Sources[c]) <= int(created.Mirror) {
		md.Sources[c] = append(md.Sources[c], NoCluster)
	}
	md.Sources[c][created.Mirror] = created.Source
}

// foldMirrorRemoved forgets the source of mirror m on cluster c. A partition whose LME belongs to m keeps its failover offset.
func (md *Metadata) foldMirrorRemoved(m id.Mirror, c id.Cluster) {
	for _, pt := range md.ledger.Parts {
		pt.In[c].mirrorRemoved(m, pt.In[c].Stop.Boundary)
	}
	if int(m) < len(md.Sources[c]) {
		md.Sources[c] = slices.Clone(md.Sources[c])
		md.Sources[c][m] = NoCluster
	}
}

// foldPartitionChanged takes in a new leader, leader epoch or ISR on cluster c.
func (md *Metadata) foldPartitionChanged(e *event.Event, c id.Cluster) {
	l := md.ledger
	change := typed.AsPartitionChanged(e)
	md.LastChange = e.At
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
			s.caughtUp()
		}
	}
	cp.applyChange(change)
	var dark id.Set
	for n, x := range md.Nodes {
		// A delayed ISR expansion can add a broker after its power loss, until it has registered again.
		if !x.lostPower && !x.lossUnheard || n >= id.MaxBrokers {
			continue
		}
		if s := l.Log(id.Node(n), pt.ID); x.Down && x.lostPower || s != nil && s.LostEnd > 0 && s.Role == NoRole {
			dark = dark.With(id.Node(n))
		}
	}
	cp.suspect(dark, &cp.Registration, e.Index)
	if change.Cause == event.UncleanElection {
		cp.electedUncleanly(l.Name(change.Leader), change.LeaderEpoch, e.Index)
		l.Histories.track(pt, c, e).takeOver(change.Leader, change.LeaderEpoch)
	} else {
		cp.registered(&cp.Registration)
	}
	l.Mirrors.weighSides(pt)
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
func (md *Metadata) foldTopicRemoved(t id.Topic, c id.Cluster) {
	l := md.ledger
	x := md.topicToChange(md.addTopic(t))
	x.Desired[c], x.Mirror[c], x.configs[c], x.Partitions[c] = record.WantNone, 0, nil, partitionCount{}
	for _, pt := range l.Parts {
		if pt.ID.Topic == t {
			l.Records.bookkeeper(pt).topicDeleting(c)
			l.Production.recordTopicDeletion(pt, c)
			pt.In[c] = pt.In[c].afterTopicDeletion()
			for n, s := range pt.Replicas {
				if s != nil && md.Nodes[n].Cluster == c {
					s.topicDeleted()
				}
			}
			for g := range l.Groups.groupsOf(pt) {
				g.delivery.TopicDeleted(c)
			}
			l.Production.recordDeparture(pt, c, 0)
			l.Mirrors.weighSides(pt)
		}
	}
}

// Source is the cluster that mirror m of c leads from; false while c has no such mirror.
func (md *Metadata) Source(c id.Cluster, m id.Mirror) (id.Cluster, bool) {
	from := md.SourceCluster(c, m)
	return from, from != NoCluster
}

// SourceCluster is the source cluster of mirror m on cluster c.
func (md *Metadata) SourceCluster(c id.Cluster, m id.Mirror) id.Cluster {
	if int(m) < len(md.Sources[c]) {
		return md.Sources[c][m]
	}
	return NoCluster
}

// Mirrors reports whether the desired states have cluster c mirror pt from source, directly or through other clusters.
func (md *Metadata) Mirrors(pt *Part, c, source id.Cluster) bool {
	t := md.ledger.Topic(pt)
	for range md.ledger.Clusters { // mirrors can form a cycle
		next, ok := md.Source(c, t.Mirror[c])
		if !ok || t.Desired[c] != record.WantMirroring {
			return false
		}
		if c = next; c == source {
			return true
		}
	}
	return false
}
