package failover

import (
	"maps"
	"slices"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// The simulator stamps events with their incarnation and batches with their origin. Older history files, and those of other
// programs, have no stamps. This file is the only place that infers them.

// Stamp returns e, or a copy whose batch has an origin. Call it before the ledger folds e in.
func Stamp(l *ledger.Ledger, e *event.Event) *event.Event {
	if e.Kind != event.Appended {
		return e
	}
	appended := typed.AsAppended(e)
	if appended.Batch.Origin.Event != 0 || l.Cluster(e.Node) == ledger.NoCluster {
		return e
	}
	b := *appended.Batch
	if appended.Origin.Creates() {
		b.Origin = record.Origin{Event: e.Index, Node: e.Node, At: e.At}
	} else {
		b.Origin = originOfCopy(l, l.Cluster(e.Node), appended)
	}
	appended.Batch = &b
	stamped := appended.Pack()
	stamped.Index, stamped.At = e.Index, e.At
	stamped.Node, stamped.Life = e.Node, e.Life
	return &stamped
}

// originOfCopy returns the newest origin of a batch that a replica on cluster c has copied, or zero. A follower has it from its own
// cluster, and a mirror from another one.
func originOfCopy(l *ledger.Ledger, c id.Cluster, appended typed.Appended) (origin record.Origin) {
	for from, cp := range l.Seek(appended.Partition).In {
		if local := id.Cluster(from) == c; local != (appended.Origin == event.FromLeader) {
			continue
		}
		cp.History.Has(appended.Batch, func(x committed.Batch) bool {
			if x.LeaderEpoch == appended.Batch.LeaderEpoch && x.Origin.Event > origin.Event {
				origin = x.Origin
			}
			return false
		})
	}
	return origin
}

// resource is a topic or a mirror on one cluster.
type resource struct {
	cluster id.Cluster
	topic   id.Topic
	mirror  id.Mirror
}

// deleted is the life of a deleted resource.
const deleted = -1

// foldLives follows the creation and deletion of topics and mirrors in the metadata logs.
func (r *factReader) foldLives(l *ledger.Ledger, c id.Cluster, e *event.Event) {
	key := resource{cluster: c, mirror: e.Mirror}
	if e.Kind == event.TopicCreated || e.Kind == event.TopicRemoved {
		key = resource{cluster: c, topic: e.Partition.Topic}
	}
	if r.shared {
		r.lives, r.shared = maps.Clone(r.lives), false
	}
	switch {
	case e.Kind == event.TopicRemoved || e.Kind == event.MirrorRemoved:
		r.lives[key] = deleted
		for _, pt := range l.Parts {
			for _, m := range pt.In[c].Mirrors {
				if m.Mirror == key.mirror || pt.ID.Topic == key.topic {
					r.orphaned = append(slices.Clip(r.orphaned), m.Number)
				}
			}
		}
	case r.lives[key] > 0: // the mirror's patterns have changed
	case e.Life != 0:
		r.lives[key] = e.Life
	default:
		r.lives[key] = int64(e.Index) + 1
	}
}

// entry returns the current entry of a partition in mirror m. Its life is deleted if the topic or the mirror is.
func (r *factReader) entry(a at, m id.Mirror) entry {
	topic, mirror := r.lives[resource{cluster: a.Cluster, topic: a.Part.ID.Topic}], r.lives[resource{cluster: a.Cluster, mirror: m}]
	if min(topic, mirror) == deleted {
		return entry{m, deleted}
	}
	return entry{m, max(topic, mirror)}
}

// outdated reports whether a replica's event is about a deleted topic.
func (r *factReader) outdated(a at, e *event.Event) bool {
	if a.Incarnation() == 0 {
		return false
	}
	if e.Life == 0 {
		return a.Part.Replicas[e.Node].Outlived()
	}
	return e.Life == deleted || e.Life != r.lives[resource{cluster: a.Cluster, topic: a.Part.ID.Topic}]
}

// outdatedEntry reports whether an event about a mirror is about a deleted entry. Without a stamp it is until the tombstone is
// stored, and while the broker has a replica of the deleted topic.
func (r *factReader) outdatedEntry(a at, entry entry, e *event.Event) bool {
	number := a.ClusterPart.Entry(e.Mirror).Number
	firstState := e.Kind == event.StateStored && typed.AsStateStored(e).Before == record.Unknown
	if firstState && entry.Life != deleted { // an empty entry gets no tombstone
		r.orphaned = slices.DeleteFunc(slices.Clone(r.orphaned), func(n int) bool { return n == number })
	}
	if e.Life != 0 || entry.Life == deleted {
		return e.Life != entry.Life || entry.Life == deleted
	}
	return r.outdated(a, e) || slices.Contains(r.orphaned, number)
}

// outdatedState reports whether e commits a state of a deleted topic or mirror. No checker should see it.
func (r *factReader) outdatedState(l *ledger.Ledger, e *event.Event) bool {
	c := l.Cluster(e.Node)
	if e.Kind != event.StateCommitted || e.Life == 0 || c == ledger.NoCluster {
		return false
	}
	return e.Life != r.entry(head(l, l.Seek(e.Partition), c, e).at, e.Mirror).Life
}
