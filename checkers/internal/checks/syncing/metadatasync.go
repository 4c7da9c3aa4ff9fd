package syncing

import (
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// metadataSync: every dynamic config that is set at the source and not excluded gets the same value at the destination, the
// destination gets the source's partitions, and the ACLs that the mirror's list includes are equal, within a bounded time; what
// mirror-wide work writes changes something, and is what the source has; and it writes nothing of a topic that is paused or
// stopped, nor starts one. Keys that are deleted at the source stay, unless they conflict with a copied one (displacesLag). A value
// that Kafka must refuse is not due (ledger.SyncLists.Blocked).
//
// The time for it is two intervals. A message that is lost costs one more, and no event says so: judged is what is different
// after syncPasses passes have begun and ended, or after syncIntervals intervals and syncSettles where they do not end. No time
// counts in which a fault can delay the sync (checks.NextSync), or before the source's side changed last, or this
// one by a user: what mirror-wide work itself did here does not give it more time, unless that was itself reported (staleWrites).
//
// An ACL binding that the lists of two mirrors into one cluster include is made equal to both sources in turn. The design says
// nothing of it. Where the sources differ, each pass of one undoes what the other's wrote: that is told, and not promised, since
// it is the operator who has asked for both.
type metadataSync struct {
	// The paused topics of which a partition has left PREPARING since the pause. Alignment may copy their configs.
	alignedPaused []clusterTopic
	aclOrigins    aclOrigins
	order         syncOrder
	stale         staleWrites
}

type clusterTopic struct {
	cluster id.Cluster
	topic   id.Topic
}

// Properties are those that this checker judges.
func (*metadataSync) Properties() []property.ID { return []property.ID{property.MetadataSync} }

// Kinds are the events that it looks at.
func (*metadataSync) Kinds() []event.Kind {
	return []event.Kind{event.ConfigChanged, event.AclChanged, event.TopicGrown, event.IntentChanged, event.MirrorSynced, event.StateStored}
}

// Clone returns a deep copy.
func (c *metadataSync) Clone() checks.Checker {
	return &metadataSync{slices.Clone(c.alignedPaused), slices.Clone(c.aclOrigins), c.order.clone(), slices.Clone(c.stale)}
}

// AppendState appends everything that a later verdict depends on.
func (c *metadataSync) AppendState(dst []byte) []byte {
	for _, x := range c.alignedPaused {
		dst = checks.AppendInts(dst, int64(x.cluster), int64(x.topic))
	}
	dst = c.aclOrigins.appendState(dst)
	dst = c.order.appendState(dst)
	return c.stale.appendState(dst)
}

// Observe judges e.
func (c *metadataSync) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	c.trackAlignment(l, e)
	switch {
	case e.Kind == event.StateStored:
		c.stateStored(l, e, r)
	case e.Kind == event.MirrorSynced:
		if x := syncLists(l, l.Cluster(e.Node), e.Mirror); x != nil {
			c.due(l, x, r)
		}
	case e.Kind == event.IntentChanged && typed.AsIntentChanged(e).Discovered:
		c.discovered(l, e, r)
	case e.Kind == event.IntentChanged && typed.AsIntentChanged(e).Excluded:
		c.excluded(l, e, r)
	case e.Kind == event.IntentChanged || e.Mirror == 0: // a user's
	case e.Kind == event.ConfigChanged:
		c.configWritten(l, e, r)
	case e.Kind == event.AclChanged:
		c.aclWritten(l, e, r)
	case e.Kind == event.TopicGrown:
		r.Exercised(property.MetadataSync)
		c.halted(l, e, e.Partition.Topic, "added partitions", r)
	}
	if e.Kind == event.AclChanged {
		c.aclOrigins.observe(l, e)
	}
	if e.Kind == event.ConfigChanged || e.Kind == event.AclChanged {
		if outdated := c.order.observe(l, e, r); outdated {
			c.stale.add(l, e)
		}
	}
}

// Finish judges what is different at the end.
func (c *metadataSync) Finish(l *ledger.Ledger, r *checks.Reporter) {
	for i := range l.Topology.Sync {
		c.due(l, &l.Topology.Sync[i], r)
	}
}

// syncLists are those of a mirror on cluster c, nil where the topology has none.
func syncLists(l *ledger.Ledger, c id.Cluster, m id.Mirror) *ledger.SyncLists {
	for i := range l.Topology.Sync {
		if x := &l.Topology.Sync[i]; x.Cluster == c && x.Mirror == m {
			return x
		}
	}
	return nil
}

// due judges what the mirror's work should have made equal by now.
func (c *metadataSync) due(l *ledger.Ledger, lists *ledger.SyncLists, r *checks.Reporter) {
	cl := lists.Cluster
	src := l.Metadata.SourceCluster(cl, lists.Mirror)
	if src == ledger.NoCluster {
		return
	}
	began := id.Duration(-1) // since when the mirror mirrors something
	for _, t := range l.Metadata.Topics {
		if t.Desired[cl] != record.WantMirroring || t.Mirror[cl] != lists.Mirror {
			continue
		}
		if began < 0 || t.DesiredAt[cl] < began {
			began = t.DesiredAt[cl]
		}
		for k := range t.ConfigLimit(src) {
			if x := t.Config(src, k); x.Set && !lists.Excluded[k] {
				c.dueConfig(l, lists, src, t, k, r)
			}
		}
		c.dueGrowth(l, lists, src, t, r)
	}
	if began >= 0 {
		c.dueAcls(l, lists, src, began, r)
	}
}

// overdue starts the check that what both sides have had since then is equal. due is false if it is too early for that. What the sync has
// written itself is no reason to wait longer.
func overdue(r *checks.Reporter, l *ledger.Ledger, lists *ledger.SyncLists, since ...id.Duration) (class checks.Class, due bool) {
	source, interval := l.Metadata.SourceCluster(lists.Cluster, lists.Mirror), l.Topology.MetadataRefresh
	missed := id.Duration(checks.DeadBrokers(l, source).Len()) * interval // a sync that asks one of them asks another broker next time
	hasPassed := func(from id.Duration) bool {
		from += missed
		if i, found := l.Metadata.FindSyncs(lists.Cluster, lists.Mirror); found && l.Metadata.Syncs[i].Recent[0] > from+ledger.PassLasts {
			return true
		}
		return interval > 0 && l.Now-from > ledger.SyncIntervals*interval+ledger.SyncSettles
	}
	return checks.Structural(r).Bounded(l, checks.NextSync(lists.Cluster, source), slices.Max(since), hasPassed)
}

func (c *metadataSync) dueConfig(
	l *ledger.Ledger, lists *ledger.SyncLists, src id.Cluster, t *ledger.Topic, k record.ConfigKey, r *checks.Reporter,
) {
	blocked, blockedUntil := lists.Blocked(t, src, k)
	if blocked {
		return
	}
	x, y := t.Config(src, k), t.Config(lists.Cluster, k)
	staleAt := c.stale.last(lists.Cluster, metadataKey{t.ID, uint64(k)})
	class, due := overdue(r, l, lists, x.Since, y.Asked, staleAt, blockedUntil, t.DesiredAt[lists.Cluster])
	if !due {
		return
	}
	class.Exercised(property.MetadataSync)
	if y.Set && y.Number == x.Number {
		return
	}
	here := "is not set"
	if y.Set {
		here = "is " + record.ConfigText(k, y.Number)
	}
	topic := l.Topology.Names.Topic(t.ID)
	value, names := record.ConfigText(k, x.Number), l.Topology.Names
	sentence := "config " + k.String() + " of topic " + topic + " has been " + value + " on " + names.Cluster(src) +
		" since " + x.Since.String() + ", but on the destination " + names.Cluster(lists.Cluster) + " it " + here
	facts := [2]string{k.String() + "=" + value + " was set at the source", "the config " + here + " at the destination"}
	subject := about.Topic(symptom.UnsyncedMetadata, lists.Cluster, t.ID).ComparedWith(src)
	class.Violated(property.MetadataSync, subject.Violation(sentence, facts, [2]uint64{x.Index, y.Index}))
}

func (c *metadataSync) dueGrowth(l *ledger.Ledger, lists *ledger.SyncLists, src id.Cluster, t *ledger.Topic, r *checks.Reporter) {
	x, y := t.Partitions[src], t.Partitions[lists.Cluster]
	if x.Since == 0 && y.N >= x.N {
		return
	}
	class, due := overdue(r, l, lists, x.Since, y.Asked, t.DesiredAt[lists.Cluster])
	if !due {
		return
	}
	class.Exercised(property.MetadataSync)
	if y.N < x.N {
		names, there, here := l.Topology.Names, spell.Several(int64(x.N), "partition", "partitions"), spell.Num(int64(y.N))
		sentence := "topic " + names.Topic(t.ID) + " has had " + there + " on " + names.Cluster(src) + " since " + x.Since.String() +
			", but has " + here + " on the destination " + names.Cluster(lists.Cluster)
		facts := [2]string{"the source has " + there, "the destination has " + here}
		subject := about.Topic(symptom.UnsyncedMetadata, lists.Cluster, t.ID).ComparedWith(src)
		class.Violated(property.MetadataSync, subject.Violation(sentence, facts, [2]uint64{x.Index, y.Index}))
	}
}

func (c *metadataSync) dueAcls(l *ledger.Ledger, lists *ledger.SyncLists, src id.Cluster, began id.Duration, r *checks.Reporter) {
	for _, a := range lists.Acls {
		x, y := l.Metadata.ACL(src, a.Word), l.Metadata.ACL(lists.Cluster, a.Word)
		since := max(began, c.stale.last(lists.Cluster, metadataKey{name: a.Word}))
		halted := false // a topic of that name is not to be mirrored now
		for _, t := range l.Metadata.Topics {
			if slices.Contains(a.Topics, t.ID) {
				d := t.Desired[lists.Cluster]
				halted = halted || d == record.WantPaused || d == record.WantStopped
				since = max(since, t.DesiredAt[lists.Cluster])
			}
		}
		if halted {
			continue
		}
		_, with, z := contended(l, lists.Cluster, lists.Mirror, a.Word)
		if with && z.There != x.There || x.Index == 0 && y.Index == 0 {
			continue
		}
		class, due := overdue(r, l, lists, x.Since, z.Since, y.Asked, since)
		if !due {
			continue
		}
		class.Exercised(property.MetadataSync)
		if x.There != y.There {
			has := [...]string{"lacks the ACL", "has the ACL"}
			names, there, here := l.Topology.Names, has[id.Bit(x.There)], has[id.Bit(y.There)]
			sentence := "ACL " + names.Acl(a.Word) + " is not synced by mirror " + names.Mirror(lists.Mirror) +
				": " + names.Cluster(src) + " " + there + ", but " + names.Cluster(lists.Cluster) + " " + here
			subject := about.Cluster(symptom.UnsyncedMetadata, lists.Cluster).ComparedWith(src).ACL(a.Word)
			v := subject.Violation(sentence, [2]string{"the source " + there, "the destination " + here}, [2]uint64{x.Index, y.Index})
			class.Violated(property.MetadataSync, checks.WithHarm(property.ConsumersAffected, v))
		}
	}
}
