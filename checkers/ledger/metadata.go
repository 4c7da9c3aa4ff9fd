package ledger

import (
	"cmp"
	"math/bits"
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// FoldMetadata takes in what the metadata log of a cluster says.
func (l *Ledger) FoldMetadata(e *event.Event) {
	c := l.Cluster(e.Node)
	if c == NoCluster {
		return
	}
	switch e.Kind {
	case event.TopicCreated:
		t := l.topicToChange(l.TopicIndex(e.Partition.Topic))
		t.Partitions[c], t.MinISR[c], t.madeMinISR[c] = partitionCount{uint16(e.Sequence), e.At, e.Index, e.At}, e.To, e.To
		t.states, t.Offsets, t.Internal = e.From&1 != 0, e.From&16 != 0, e.From&(1|8|16) != 0
		t.electable = t.electable&^(1<<c) | uint64(e.From>>1&1)<<c
		t.unclean = t.unclean&^(1<<c) | uint64(e.From>>2&1)<<c
	case event.TopicGrown:
		x := &l.topicToChange(l.TopicIndex(e.Partition.Topic)).Partitions[c]
		x.N, x.Since, x.Index = uint16(e.Sequence), e.At, e.Index
		if e.Mirror == 0 {
			x.Asked = e.At
		}
	case event.ConfigChanged:
		l.foldConfig(e, c)
	case event.AclChanged:
		l.foldAcl(e, c)
	case event.IntentChanged:
		t := l.topicToChange(l.TopicIndex(e.Partition.Topic))
		l.Was.Desired, l.Was.DesiredBy = t.Desired[c], t.DesiredBy[c]
		t.Desired[c], t.Mirror[c], t.DesiredAt[c], t.DesiredBy[c] = record.Desired(e.To), e.Mirror, e.At, e.Index
	case event.MirrorCreated:
		l.Sources[c] = slices.Clone(l.Sources[c]) // clones share it
		for len(l.Sources[c]) <= int(e.Mirror) {
			l.Sources[c] = append(l.Sources[c], NoCluster)
		}
		l.Sources[c][e.Mirror] = id.Cluster(e.To)
	case event.MirrorRemoved:
		for _, pt := range l.Parts {
			if cp := pt.In[c]; cp.position.Known && cp.position.Mirror == e.Mirror {
				cp.ForgottenEnd = max(cp.ForgottenEnd, cp.position.Offset, cp.Stop.Boundary)
			}
		}
		if int(e.Mirror) < len(l.Sources[c]) {
			l.Sources[c] = slices.Clone(l.Sources[c])
			l.Sources[c][e.Mirror] = NoCluster
		}
	case event.TopicRemoved:
		l.foldTopicRemoved(e.Partition.Topic, c)
	case event.BrokerChanged:
		l.Calm = e.At
	case event.ControllerElected:
		l.Calm, l.control[c] = e.At, e.Peer
	case event.PartitionChanged:
		l.foldPartitionChanged(e, c)
	}
}

// foldPartitionChanged takes in a new leader, leader epoch or ISR on cluster c.
func (l *Ledger) foldPartitionChanged(e *event.Event, c id.Cluster) {
	l.Calm = e.At
	pt := l.Part(e.Partition)
	cp := pt.In[c]
	l.Was.LeaderEpoch = cp.LeaderEpoch
	if cause := event.ChangeCause(e.Cause); cp.Mirrored && !cp.followed && cause <= event.NoLeader {
		cp.Aligned = false // the source had agreed to the log of another leader, which others had not followed
	}
	if e.LeaderEpoch != cp.LeaderEpoch {
		cp.Probe.Applied = false // what was heard before may have led to something that is not stored, or fenced
	}
	if e.Peer != cp.Leader {
		cp.ElectedIn = e.LeaderEpoch
	}
	for n, s := range pt.Replicas {
		if joined := id.Set(e.Digest) &^ cp.ISR; s != nil && s.Role == Following && joined.Has(id.Node(n)) && event.ChangeCause(e.Cause) == event.IsrChange {
			s.LostEnd = 0 // it has caught up with the leader, whose log may be shorter than the one that it lost
		}
	}
	cp.Registered, cp.Leader, cp.LeaderEpoch, cp.partitionEpoch = true, e.Peer, e.LeaderEpoch, e.Sequence
	cp.ISR, cp.replicas = id.Set(e.Digest), id.Set(e.Offset)
	cp.eligible, cp.lastKnown, cp.Reassigning = id.Set(e.End), id.Set(e.ProducerID), e.To == 1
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
	cp.darken(dark, e.Index)
	if event.ChangeCause(e.Cause) == event.UncleanElection {
		cp.ExcusedBelow, cp.Excuse, cp.ExcusedAt = max(cp.ExcusedBelow, e.LeaderEpoch), "unclean election of "+l.Name(e.Peer), e.Index
		cp.holder.unclean = true
		l.track(pt, c, e).takeOver(e.Peer, e.LeaderEpoch)
	} else if cp.holder.node == id.None {
		if cp.holder.node = e.Peer; e.Peer == id.None && cp.Electable() != 0 { // an initial state can have a log and no leader
			cp.holder.node = id.Node(bits.TrailingZeros64(uint64(cmp.Or(cp.ISR, cp.Electable()))))
		}
	}
	l.weighSides(pt)
}

// foldTopicRemoved takes in that topic t was deleted on cluster c. What its mirrors' coordinator has stored stays until
// the mirror is deleted. A topic of that id may be created there again, and begins anew.
func (l *Ledger) foldTopicRemoved(t id.Topic, c id.Cluster) {
	x := l.topicToChange(l.TopicIndex(t))
	x.Desired[c], x.Mirror[c], x.configs[c], x.Partitions[c] = record.WantNone, 0, nil, partitionCount{}
	for _, pt := range l.Parts {
		if pt.ID.Topic == t {
			cp := newClusterPart()
			old := pt.In[c]
			cp.Mirrors, cp.State, cp.position, cp.Pending = old.Mirrors, old.State, old.position, old.Pending
			cp.Era, cp.born, cp.History = old.Era+1, old.Era+1, old.History
			cp.highestStart = old.highestStart
			cp.History.DeleteAll()
			pt.In[c] = cp
			for n, s := range pt.Replicas {
				if s != nil && l.Nodes[n].Cluster == c {
					s.deleted = s.LeaderEpoch >= 0
				}
			}
			l.forgetResumed(pt.Slot, c)
			l.recordDeparture(pt, c, 0)
			if pt.Loss.Authority == c {
				pt.Loss.Authority = NoCluster // the operator has deleted what was in charge
			}
			l.weighSides(pt)
		}
	}
}
