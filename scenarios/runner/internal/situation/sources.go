package situation

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// UsedUpRetries reports whether a partition of a mirror is FAILED, and has had all its retries.
func (k *Tracker) UsedUpRetries(c id.Cluster, p id.Partition) bool {
	l := k.run.Ledger()
	_, attempts := l.Failure(c, p)
	return l.State(c, p) == record.Failed && l.Desired(c, p) != record.WantNone && k.retriesAfter(attempts) == retriesUsedUp
}

func (k *Tracker) retriesAfter(attempts int) retries {
	switch {
	case attempts == record.NotRetryable:
		return notRetryable
	case int64(attempts) > k.run.Layout().Settings.FailureAttempts:
		return retriesUsedUp
	}
	return retriesRemain
}

// SourceLeaderAnswers reports whether the leader of a mirrored partition on its source can be reached.
func (k *Tracker) SourceLeaderAnswers(c id.Cluster, p id.Partition) bool {
	l := k.run.Ledger()
	pt := l.Seek(p)
	source, ok := l.Source(c, l.Topics[pt.Topic].Mirror[c])
	return ok && pt.In[source].Registered && k.answers(pt.In[source].Leader, pt.In[c].Leader)
}

// statusOnSource counts a source that is about to elect another leader as reachable, because a wait is enough then.
func (k *Tracker) statusOnSource(at place, source id.Cluster) sourceStatus {
	l := k.run.Ledger()
	pt := l.Seek(at.partition)
	if pt == nil || source == ledger.NoCluster || !pt.In[source].Registered {
		return sourceLacksIt
	}
	asker := pt.In[at.cluster].Leader
	if !pt.In[at.cluster].Registered || asker == id.None {
		asker = k.run.Layout().BrokersOf(at.cluster)[0]
	}
	leader := pt.In[source].Leader
	switch answers := k.answers(leader, asker); {
	case answers && l.PartWritable(pt, source):
		return sourceWritable
	case answers, !k.runs(leader) && k.hasCandidate(pt, source, asker):
		return sourceReadable
	}
	return sourceUnreachable
}

// hasCandidate reports whether a member of the ISR answers, or every replica does.
func (k *Tracker) hasCandidate(pt *ledger.Part, source id.Cluster, asker id.Node) bool {
	silent := func(broker id.Node) bool { return !k.answers(broker, asker) }
	answering := id.SetOf(slices.DeleteFunc(k.run.Layout().BrokersOf(source), silent)...)
	return pt.In[source].ISR&answering != 0 || k.run.Ledger().Replicas(source, pt.ID)&^answering == 0
}

func (k *Tracker) runs(broker id.Node) bool {
	return broker != id.None && !k.run.Ledger().Nodes[broker].Down && !k.frozen[broker]
}

// answers reports whether a broker is running, and no fault drops the messages between it and the one that asks.
func (k *Tracker) answers(broker, asker id.Node) bool {
	ends := []id.Node{broker, asker}
	for _, x := range k.run.Ledger().Outages {
		if x.Active && x.Drops && slices.Contains(ends, x.From) && slices.Contains(ends, x.To) {
			return false
		}
	}
	return k.runs(broker)
}

// isEmpty reports whether every partition of a topic is known to have an empty log.
func (k *Tracker) isEmpty(at topicOn) bool {
	l := k.run.Ledger()
	if at.cluster == ledger.NoCluster {
		return false
	}
	for p := (id.Partition{Topic: at.topic}); l.Seek(p) != nil; p.Index++ {
		if log := l.StandingLog(l.Seek(p), at.cluster); log == nil || len(log.Log) > 0 {
			return false
		}
	}
	return true
}

// upstream returns the cluster that a topic follows, if it is mirroring or paused.
func (k *Tracker) upstream(at topicOn) (_ id.Cluster, ok bool) {
	x := k.intentOf(at)
	if !follows(x.desired) {
		return ledger.NoCluster, false
	}
	return k.run.Ledger().Source(at.cluster, x.mirror)
}

// chainAbove returns the clusters that a topic follows, nearest first. It ends with the topic's own cluster if that is in a loop.
func (k *Tracker) chainAbove(at topicOn) (chain []id.Cluster) {
	for {
		source, ok := k.upstream(at)
		if !ok || slices.Contains(chain, source) {
			return chain
		}
		chain, at.cluster = append(chain, source), source
	}
}
