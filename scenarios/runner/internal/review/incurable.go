package review

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/model/wire"
	"mirrorsim/scenarios/format"
	"mirrorsim/scenarios/runner/internal/calls"
)

// The findings that a warning can give as its cause.
const (
	deadSourceFinding     = "failover-with-dead-source"
	addedPartitionFinding = "grown-and-stopped"
)

// incurable has the facts that tell a refusal which no wait would have avoided from one that came too early.
type incurable struct {
	sourceless map[uint32]place // by request: a partition whose source was unreachable when the request was refused for its state
	added      []addedPartition
}

// addedPartition was created in a stopped topic, and did not reach STOPPED for as long as the topic stayed stopped.
type addedPartition struct {
	place
	since, until int // counts of begun steps; until is 0 while the topic is stopped
}

func (r *Review) observeIncurable(e *event.Event) {
	if r.Sim() == nil {
		return
	}
	x := &r.incurable
	switch e.Kind {
	case event.AdminReturned:
		if response := typed.AsAdminReturned(e); response.Code == wire.InvalidClusterMirrorState {
			r.noteSourceless(response)
		}
	case event.TopicGrown:
		r.noteAddedPartitions(r.Layout().Cluster[e.Node], typed.AsTopicGrown(e))
	case event.StateStored:
		if len(x.added) > 0 && typed.AsStateStored(e).State == record.Stopped {
			at := place{r.Layout().Cluster[e.Node], e.Partition}
			x.added = slices.DeleteFunc(x.added, func(a addedPartition) bool { return a.place == at && a.until == 0 })
		}
	case event.IntentChanged:
		for i, a := range x.added {
			if a.until == 0 && a.cluster == r.Layout().Cluster[e.Node] && a.partition.Topic == typed.AsIntentChanged(e).Topic {
				x.added[i].until = len(r.Begun())
			}
		}
	}
}

func (r *Review) noteSourceless(response typed.AdminReturned) {
	for p := (id.Partition{Topic: response.Topic}); r.Ledger().Seek(p) != nil; p.Index++ {
		if at := (place{response.Cluster, p}); r.lacksSource(at) {
			r.incurable.sourceless[response.Op] = at
		}
	}
}

// lacksSource reports whether a partition is to mirror, and cannot reach its leader on the source.
func (r *Review) lacksSource(at place) bool {
	exists, answers := r.retries().sourceOf(at)
	return exists && !answers && r.Ledger().Desired(at.cluster, at.partition) == record.WantMirroring
}

func (r *Review) noteAddedPartitions(c id.Cluster, grown typed.TopicGrown) {
	l := r.Ledger()
	if l.Desired(c, id.Partition{Topic: grown.Topic}) != record.WantStopped {
		return
	}
	for p := (id.Partition{Topic: grown.Topic}); int32(p.Index) < grown.Partitions; p.Index++ {
		if pt := l.Seek(p); pt == nil || !pt.In[c].Registered {
			r.incurable.added = append(r.incurable.added, addedPartition{place: place{c, p}, since: len(r.Begun())})
		}
	}
}

// whyIncurable names the known flaw behind a refusal that no wait would have avoided. Both results are "" for any other refusal.
func (r *Review) whyIncurable(x calls.Refusal) (why, finding string) {
	switch {
	case x.Code == wire.InvalidClusterMirrorState && r.stopsWithoutSource(x):
		return "this protocol refuses a stop while the source is unreachable", deadSourceFinding
	case x.Code == wire.ReadOnlyTopic && r.writesToAddedPartition(x):
		return "this protocol leaves a partition read-only that is added after the failover", addedPartitionFinding
	}
	return "", ""
}

// stopsWithoutSource reports whether x is a stop whose source was unreachable, and still is when the run ends.
func (r *Review) stopsWithoutSource(x calls.Refusal) bool {
	for _, call := range r.Calls().All() {
		at, sourceless := r.incurable.sourceless[call.Op]
		if !sourceless || call.Number != x.Step || call.Step == nil {
			continue
		}
		if a, ok := call.Step.Do.(*format.Operate); ok && a.Request == format.StopTopics && r.lacksSource(at) {
			return true
		}
	}
	return false
}

// writesToAddedPartition reports whether x produces to an added partition, or commits a transaction that has.
func (r *Review) writesToAddedPartition(x calls.Refusal) bool {
	inTransaction := map[string]bool{} // by client: it has produced to an added partition since its last commit or abort
	for i, due := range r.Begun() {
		writes := false
		switch a := due.Step.Do.(type) {
		case *format.Produce:
			writes = slices.ContainsFunc(r.incurable.added, func(added addedPartition) bool {
				return added.since <= i && (added.until == 0 || i < added.until) && added.place == r.placeOf(a.To)
			})
			inTransaction[a.Client] = inTransaction[a.Client] || writes
		case *format.Commit:
			writes, inTransaction[a.Client] = inTransaction[a.Client], false
		case *format.Abort:
			inTransaction[a.Client] = false
		}
		if writes && due.Number == x.Step && due.Step.Line == x.Line {
			return true
		}
	}
	return false
}
