package ledger

import (
	"slices"

	"mirrorsim/checkers/internal/facts/book"
	"mirrorsim/checkers/internal/facts/retention"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// policy returns the retention configs that are in force on cluster c.
func (t *Topic) policy(c id.Cluster) retention.Policy {
	return retention.Policy{CleanupPolicy: t.Config(c, record.CleanupPolicy).value(), RetentionMs: t.Config(c, record.RetentionMs).value()}
}

// intendedPolicy returns the retention configs that cluster c would have if it had missed none of its source's.
func (t *Topic) intendedPolicy(c id.Cluster) retention.Policy {
	return retention.Policy{
		CleanupPolicy: t.Config(c, record.CleanupPolicy).intended(),
		RetentionMs:   t.Config(c, record.RetentionMs).intended(),
	}
}

// foldRetentionCheck notes a retention check on cluster c. A leader may be deposed before it finishes the check.
func (rs *Records) foldRetentionCheck(c id.Cluster, cleaned typed.LogCleaned) {
	l := rs.ledger
	requested := cleaned.Op != 0
	pt := l.Seek(cleaned.Partition)
	if pt == nil || requested || cleaned.Cleaning != event.DeleteBefore {
		return
	}
	for broker, s := range pt.Replicas {
		if s != nil && s.Role == Leading && l.Cluster(id.Node(broker)) == c {
			s.setRetentionCheck(retention.Check{At: l.Now, Policy: l.Topic(pt).policy(c)})
		}
	}
}

// outlived reports whether the configs of cluster c let retention delete w by now, or did at the check that log s has yet to finish.
func (k bookkeeper) outlived(c id.Cluster, s *Shadow, w *book.Write) bool {
	now := retention.Check{At: k.Now, Policy: k.Topic(k.pt).policy(c)}
	return now.Deletes(w.Timestamp) || s.check.Deletes(w.Timestamp)
}

// compactsUnlikeProduction reports whether the configs of cluster c compact the topic, and those of production do not.
func (k bookkeeper) compactsUnlikeProduction(c id.Cluster) bool {
	t := k.Topic(k.pt)
	current, ok := k.pt.Loss.timeline.Current()
	return ok && t.policy(c).Compacts() && !t.policy(current).Compacts()
}

// deleteOverdue is called before a standby takes over production. A record that the standby has deleted counts as deleted by
// production if production had it, and its retention has passed too. Production would have deleted it, had it been running.
func (k bookkeeper) deleteOverdue(standby id.Cluster) {
	current, ok := k.pt.Loss.timeline.Current()
	all := k.pt.book.All()
	for i := 0; ok && i < len(all); i++ {
		w := &all[i]
		served := w.Copies.Has(current) && !w.Trail.MissedBy(current)
		if served && w.RemovedBy.Has(standby) && k.Topic(k.pt).intendedPolicy(current).Deletes(k.Now-w.Timestamp) {
			w.Delete(book.Deletion{Act: k.Production.actOf(current)})
		}
	}
}

// noteMissedConfigs records which retention configs cluster c lacks as it takes over from source.
func (rs *Records) noteMissedConfigs(pt *Part, c, source id.Cluster) {
	l := rs.ledger
	for _, key := range retention.Keys {
		want := rs.inheritedConfig(pt, c, source, key, l.Clusters)
		if own := l.Topic(pt).Config(c, key); want != own.intended() {
			config := l.Metadata.topicToChange(pt.Topic).configToChange(c, key)
			config.missed, config.ofSource = true, want
		}
	}
}

// inheritedConfig returns the value that a config is meant to have on cluster c, which mirrors source. That is the source's, from at
// most hops mirrors up the chain, unless the operator has excluded the config from the sync or has chosen a value for c. A value from
// before the start is such a choice only if no sync would overwrite it.
func (rs *Records) inheritedConfig(pt *Part, c, source id.Cluster, key record.ConfigKey, hops int) retention.Config {
	l := rs.ledger
	t := l.Topic(pt)
	own := t.Config(c, key)
	excludes := func(x SyncLists) bool { return x.Cluster == c && x.Mirror == t.Mirror[c] && x.Excluded[key] }
	if hops == 0 || source == NoCluster || !pt.In[source].Registered || slices.ContainsFunc(l.Topology.Sync, excludes) {
		return own.intended()
	}
	theirs := rs.inheritedConfig(pt, source, l.Mirrors.Upstream(pt, source), key, hops-1)
	if own.byUser() && (own.Index > pt.In[c].Began || !theirs.Set) {
		return own.value()
	}
	return theirs
}

// TombstoneExpires reports whether the cleaner of cluster c can remove a tombstone of that age, if a write has followed it at once.
func (t *Topic) TombstoneExpires(c id.Cluster, age id.Duration) bool {
	age -= id.Duration(t.Config(c, record.MinCompactionLagMs).Number) * id.Millisecond
	return t.policy(c).Compacts() && retention.TombstoneExpired(t.Config(c, record.DeleteRetentionMs).value(), age)
}
