package obstacles

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/outage"
	"mirrorsim/model/id"
	"mirrorsim/scenarios/diagnose/internal/timeline"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/runner"
)

// sources says whether a mirror can reach its source now, and what is in the way.
type sources struct {
	run      runner.View
	timeline *timeline.Timeline
}

// statusOnSource depends on the source and on the links to it, but not on the health of the standby.
func (ss *sources) statusOnSource(at timeline.PartitionOn, source id.Cluster) sourceStatus {
	pt := ss.run.Ledger().Seek(at.Partition)
	if pt == nil || source == ledger.NoCluster || !pt.In[source].Registered {
		return sourceLacksIt
	}
	best := sourceUnreachable
	for _, asker := range ss.askers(pt, at.Cluster) {
		best = min(best, ss.statusSeenBy(asker, pt, source))
	}
	return best
}

// askers returns the brokers of a standby that may fetch a partition next: its leader if that runs, and otherwise all.
func (ss *sources) askers(pt *ledger.Part, standby id.Cluster) []id.Node {
	if cp := pt.In[standby]; cp.Registered && ss.runs(cp.Leader) {
		return []id.Node{cp.Leader}
	}
	return ss.run.Layout().BrokersOf(standby)
}

// statusSeenBy counts a source that is about to elect another leader as reachable, because a wait is enough then.
func (ss *sources) statusSeenBy(asker id.Node, pt *ledger.Part, source id.Cluster) sourceStatus {
	leader := pt.In[source].Leader
	serves := ss.runs(leader) && !hasRestarted(pt, leader)
	switch answers := serves && ss.answers(leader, asker); {
	case answers && ss.timesOut(asker, leader):
		return sourceTooSlow
	case answers && ss.run.Ledger().PartWritable(pt, source):
		return sourceWritable
	case answers, !serves && ss.hasCandidate(pt, source, asker):
		return sourceReadable
	}
	return sourceUnreachable
}

// hasRestarted reports whether the leader of pt has forgotten its role. It answers nobody until a controller has registered it again.
func hasRestarted(pt *ledger.Part, leader id.Node) bool {
	return pt.Replicas[leader] != nil && pt.Replicas[leader].Role == ledger.NoRole
}

// hasCandidate reports whether a controller can elect a member of the ISR that answers, or every replica answers.
func (ss *sources) hasCandidate(pt *ledger.Part, source id.Cluster, asker id.Node) bool {
	silent := func(broker id.Node) bool { return !ss.answers(broker, asker) || !ss.hasController(source, broker) }
	answering := id.SetOf(slices.DeleteFunc(ss.run.Layout().BrokersOf(source), silent)...)
	return pt.In[source].ISR&answering != 0 || ss.run.Ledger().Replicas(source, pt.ID)&^answering == 0
}

// hasController reports whether a broker reaches a controller of its cluster that can write to the metadata log. That takes a majority.
func (ss *sources) hasController(c id.Cluster, broker id.Node) bool {
	layout := ss.run.Layout()
	cluster := &layout.Scenario.Clusters[c]
	voters := lists.Filter(layout.Controllers(c), func(controller id.Node) bool { return ss.answers(layout.Node[cluster.Log()], controller) })
	return slices.ContainsFunc(voters, func(controller id.Node) bool {
		supports := func(voter id.Node) bool { return voter != controller && ss.run.World().Supports(voter, controller) }
		return ss.answers(controller, broker) && (cluster.Controllers <= 2 || slices.ContainsFunc(voters, supports))
	})
}

func (ss *sources) runs(broker id.Node) bool {
	return broker != id.None && !outage.Halts(ss.run.Ledger().Outages, broker)
}

// answers reports whether a broker is running, and no fault cuts a link between it and the one that asks.
func (ss *sources) answers(broker, asker id.Node) bool {
	all := ss.run.Ledger().Outages
	return ss.runs(broker) && !outage.Cut(all, broker, asker) && !outage.Cut(all, asker, broker)
}
