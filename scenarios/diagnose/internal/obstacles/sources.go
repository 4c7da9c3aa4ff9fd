package obstacles

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/outage"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/diagnose/internal/timeline"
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

// SourceLeaderAnswers reports whether the leader of a mirrored partition would get a response from the leader on its source.
func (k *Tracker) SourceLeaderAnswers(c id.Cluster, p id.Partition) bool {
	l := k.run.Ledger()
	pt := l.Seek(p)
	asker := pt.In[c].Leader
	if asker != id.None && l.Nodes[asker].Down {
		return false
	}
	source, ok := l.Source(c, l.Topics[pt.Topic].Mirror[c])
	return ok && pt.In[source].Registered && k.answers(pt.In[source].Leader, asker)
}

// LacksSource reports whether the leader of a mirrored partition on its source cannot answer it in time, and is not about to be replaced
// by one that can.
func (k *Tracker) LacksSource(c id.Cluster, p id.Partition, source id.Cluster) bool {
	status := k.statusOnSource(timeline.PartitionOn{Cluster: c, Partition: p}, source)
	return status == sourceUnreachable || status == sourceTooSlow
}

// SourceLeaderIsSilent reports whether a mirrored partition would get no response from its source's leader in time, or that source has
// no leader. Another one may be about to take over.
func (k *Tracker) SourceLeaderIsSilent(c id.Cluster, p id.Partition, source id.Cluster) bool {
	pt := k.run.Ledger().Seek(p)
	if source == ledger.NoCluster || !pt.In[source].Registered {
		return false
	}
	leader := pt.In[source].Leader
	return !slices.ContainsFunc(k.askers(pt, c), func(asker id.Node) bool { return k.answers(leader, asker) && !k.timesOut(asker, leader) })
}

// statusOnSource depends on the source and on the links to it, but not on the health of the standby.
func (k *Tracker) statusOnSource(at timeline.PartitionOn, source id.Cluster) sourceStatus {
	pt := k.run.Ledger().Seek(at.Partition)
	if pt == nil || source == ledger.NoCluster || !pt.In[source].Registered {
		return sourceLacksIt
	}
	best := sourceUnreachable
	for _, asker := range k.askers(pt, at.Cluster) {
		best = min(best, k.statusSeenBy(asker, pt, source))
	}
	return best
}

// askers returns the brokers of a standby that may fetch a partition next: its leader if that runs, and otherwise all.
func (k *Tracker) askers(pt *ledger.Part, standby id.Cluster) []id.Node {
	if cp := pt.In[standby]; cp.Registered && k.runs(cp.Leader) {
		return []id.Node{cp.Leader}
	}
	return k.run.Layout().BrokersOf(standby)
}

// statusSeenBy counts a source that is about to elect another leader as reachable, because a wait is enough then.
func (k *Tracker) statusSeenBy(asker id.Node, pt *ledger.Part, source id.Cluster) sourceStatus {
	leader := pt.In[source].Leader
	serves := k.runs(leader) && !hasRestarted(pt, leader)
	switch answers := serves && k.answers(leader, asker); {
	case answers && k.timesOut(asker, leader):
		return sourceTooSlow
	case answers && k.run.Ledger().PartWritable(pt, source):
		return sourceWritable
	case answers, !serves && k.hasCandidate(pt, source, asker):
		return sourceReadable
	}
	return sourceUnreachable
}

// hasRestarted reports whether the leader of pt has forgotten its role. It answers nobody until a controller has registered it again.
func hasRestarted(pt *ledger.Part, leader id.Node) bool {
	return pt.Replicas[leader] != nil && pt.Replicas[leader].Role == ledger.NoRole
}

// hasCandidate reports whether a controller can elect a member of the ISR that answers, or every replica answers.
func (k *Tracker) hasCandidate(pt *ledger.Part, source id.Cluster, asker id.Node) bool {
	silent := func(broker id.Node) bool { return !k.answers(broker, asker) || !k.hasController(source, broker) }
	answering := id.SetOf(slices.DeleteFunc(k.run.Layout().BrokersOf(source), silent)...)
	return pt.In[source].ISR&answering != 0 || k.run.Ledger().Replicas(source, pt.ID)&^answering == 0
}

// hasController reports whether a broker reaches a controller of its cluster that can write to the metadata log. That takes a majority.
func (k *Tracker) hasController(c id.Cluster, broker id.Node) bool {
	layout := k.run.Layout()
	cluster := &layout.Scenario.Clusters[c]
	var voters []id.Node
	for i := range cluster.Controllers {
		if controller := layout.Node[cluster.Controller(i)]; k.answers(layout.Node[cluster.Log()], controller) {
			voters = append(voters, controller)
		}
	}
	return slices.ContainsFunc(voters, func(controller id.Node) bool {
		supports := func(voter id.Node) bool { return voter != controller && k.run.World().Supports(voter, controller) }
		return k.answers(controller, broker) && (cluster.Controllers <= 2 || slices.ContainsFunc(voters, supports))
	})
}

func (k *Tracker) runs(broker id.Node) bool {
	return broker != id.None && !outage.Halts(k.run.Ledger().Outages, broker)
}

// answers reports whether a broker is running, and no fault cuts a link between it and the one that asks.
func (k *Tracker) answers(broker, asker id.Node) bool {
	for _, x := range k.run.Ledger().Outages {
		connects := x.From == broker && x.To == asker || x.From == asker && x.To == broker
		if x.Active && x.Drops && connects {
			return false
		}
	}
	return k.runs(broker)
}

// isEmpty reports whether every partition of a topic is known to have an empty log.
func (k *Tracker) isEmpty(at timeline.TopicOn) bool {
	l := k.run.Ledger()
	if at.Cluster == ledger.NoCluster {
		return false
	}
	for p := (id.Partition{Topic: at.Topic}); l.Seek(p) != nil; p.Index++ {
		if log := l.StandingLog(l.Seek(p), at.Cluster); log == nil || len(log.Log) > 0 {
			return false
		}
	}
	return true
}

// lacksConfig reports whether the source of a copy has a config that the mirror is to sync, and that the copy does not have yet.
func (k *Tracker) lacksConfig(r reading) bool {
	l := k.run.Ledger()
	source, ok := l.Source(r.Cluster, r.Mirror)
	i := slices.IndexFunc(l.Topology.Sync, func(s ledger.SyncLists) bool { return s.Cluster == r.Cluster && s.Mirror == r.Mirror })
	if !ok || i < 0 {
		return false
	}
	topic := l.Topics[l.Seek(r.place(0).Partition).Topic]
	for key := range topic.ConfigLimit(source) {
		want, got := topic.Config(source, key), topic.Config(r.Cluster, key)
		if want.Set && (!got.Set || got.Number != want.Number) && !l.Topology.Sync[i].Excluded[key] {
			return true
		}
	}
	return false
}

// chainAbove returns the clusters that a topic follows, nearest first. It ends with the topic's own cluster if that is in a loop.
func (k *Tracker) chainAbove(at timeline.TopicOn) (chain []id.Cluster) {
	for {
		source, ok := k.timeline.Mirrors.Upstream(at)
		if !ok || slices.Contains(chain, source) {
			return chain
		}
		chain, at.Cluster = append(chain, source), source
	}
}
