package ledger

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// fault-isolation is judged with the other liveness properties, in the second phase of a run: where a partition of a mirror
// cannot go on, because a batch of its source is corrupt, its source's topic is deleted, it is FAILED for a reason of its own
// or waits for a replica that is down for good or for a group coordinator that nobody leads, the lag of every other partition on
// that cluster still drains, within the same bound, and none is FAILED for what is wrong with another one.

// foldCorrupted counts the batches of a cluster's partition of which a bit is not as it was written.
func (l *Ledger) foldCorrupted(e *event.Event) {
	corrupt := typed.AsCorrupted(e).Corrupt // false if the batch is intact again
	cp := l.Part(e.Partition).In[l.Cluster(e.Node)]
	if s := l.Log(e.Node, e.Partition); s != nil {
		s.Corrupt = corrupt
		s.noteCorruption(typed.AsCorrupted(e))
	}
	if corrupt {
		cp.corrupt++
		cp.wasCorrupt = true
	} else {
		cp.corrupt--
	}
}

// Afflicted says what keeps the partition's mirror on cluster c from going on, "" if nothing does.
func (l *Ledger) Afflicted(pt *Part, c id.Cluster, core id.Set) string {
	cp := pt.In[c]
	source := l.SourceCluster(c, l.Topics[pt.Topic].Mirror[c])
	if l.Topics[pt.Topic].Desired[c] != record.WantMirroring || source == NoCluster {
		return ""
	}
	from := pt.In[source]
	switch why := l.refused(pt, c); {
	case from.corrupt > 0:
		return "has a corrupt batch at its source"
	case !from.Registered:
		return "mirrors a topic that the source has deleted"
	case l.failed(pt, c) && (why != record.CorruptBatch || from.wasCorrupt) && why != record.SourceDeleted:
		return "is FAILED: " + why.String()
	case l.awaitsReplica(Task{Pt: pt, Cp: cp, Cluster: c}, core):
		return "is waiting for a replica that is permanently down"
	case l.awaitsChain(Task{Pt: pt, Cp: cp, Cluster: c}, core):
		return "is waiting for a lost upstream cluster to rule out a mirror loop"
	case cp.State == record.Mirroring && !l.hears(pt, c):
		return l.withoutCoordinator(c, core)
	}
	return ""
}

// hears tells whether the leader on cluster c has heard its source in its present epoch.
func (l *Ledger) hears(pt *Part, c id.Cluster) bool {
	_, heard := l.Lag(c, pt.ID)
	return heard
}

// withoutCoordinator says which partition of __consumer_offsets on cluster c has no leader in the core: a leader that has cut its
// log, or that took over, does not fetch before all of them have lowered the offsets above its end (D31).
func (l *Ledger) withoutCoordinator(c id.Cluster, core id.Set) string {
	for _, x := range l.Index {
		pt := l.Parts[x.Slot]
		if cp := pt.In[c]; l.Topics[pt.Topic].Offsets && cp.Registered && !core.Has(cp.Leader) {
			return "is waiting for a leader of " + l.Where(pt, c) + " to lower group offsets that are above its log end offset"
		}
	}
	return ""
}

// beside is another partition on cluster c that cannot go on, and why; nil if there is none.
func (l *Ledger) beside(pt *Part, c id.Cluster, core id.Set) (*Part, string) {
	for _, x := range l.Index {
		other := l.Parts[x.Slot]
		if other == pt || !other.In[c].Registered {
			continue
		}
		if why := l.Afflicted(other, c, core); why != "" {
			return other, why
		}
	}
	return nil, ""
}

// infected says what is wrong with a partition with which nothing should be, beside one that cannot go on.
func (l *Ledger) infected(t Task, core id.Set) (string, [2]string) {
	other, why := l.beside(t.Pt, t.Cluster, core)
	fact := l.Where(other, t.Cluster) + " " + why
	if l.failed(t.Pt, t.Cluster) {
		reason := l.refused(t.Pt, t.Cluster).String()
		return "is FAILED: " + reason + ", which is not true of its own source partition, while " + fact, [2]string{fact,
			"the partition is FAILED: " + reason}
	}
	lags, facts := l.lagging(t)
	if lags == "" {
		return "", facts
	}
	return lags + ", while " + fact, [2]string{fact, facts[1]}
}

// WasCorrupt reports whether a batch of the partition has been corrupt on a disk of this cluster.
func (cp *ClusterPart) WasCorrupt() bool { return cp.wasCorrupt }
