package timeline

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/outage"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/node"
	"mirrorsim/model/record"
	"mirrorsim/scenarios/internal/lists"
	"mirrorsim/scenarios/runner"
)

// Sources says whether a mirror can reach its source now.
type Sources struct {
	run    runner.View
	faults *Faults
}

// SourceStatus is the condition of a partition on the source of a mirror, from best to worst.
type SourceStatus uint8

// The conditions.
const (
	SourceWritable SourceStatus = iota
	SourceReadable              // it can be reached, but takes no writes now
	SourceTooSlow               // its responses arrive after the mirror has given up
	SourceUnreachable
	SourceLacksIt
)

// CanBeCopied reports whether a mirror gets the source's records.
func (s SourceStatus) CanBeCopied() bool { return s == SourceWritable || s == SourceReadable }

// StatusOnSource depends on the source and on the links to it, but not on the health of the standby.
func (ss *Sources) StatusOnSource(at PartitionOn, source id.Cluster) SourceStatus {
	pt := ss.run.Ledger().Seek(at.Partition)
	if pt == nil || source == ledger.NoCluster || !pt.In[source].Registered {
		return SourceLacksIt
	}
	best := SourceUnreachable
	for _, asker := range ss.Askers(pt, at.Cluster) {
		best = min(best, ss.statusSeenBy(asker, pt, source))
	}
	return best
}

// Askers returns the brokers of a standby that may fetch a partition next: its leader if that runs, and otherwise all.
func (ss *Sources) Askers(pt *ledger.Part, standby id.Cluster) []id.Node {
	if cp := pt.In[standby]; cp.Registered && ss.Runs(cp.Leader) {
		return []id.Node{cp.Leader}
	}
	return ss.run.Layout().BrokersOf(standby)
}

// statusSeenBy counts a source that is about to elect another leader as reachable, because a wait is enough then.
func (ss *Sources) statusSeenBy(asker id.Node, pt *ledger.Part, source id.Cluster) SourceStatus {
	leader := pt.In[source].Leader
	serves := ss.Runs(leader) && !HasRestarted(pt, leader)
	switch answers := serves && ss.Answers(leader, asker); {
	case answers && ss.TimesOut(asker, leader):
		return SourceTooSlow
	case answers && ss.run.Ledger().PartWritable(pt, source):
		return SourceWritable
	case answers, !serves && ss.hasCandidate(pt, source, asker):
		return SourceReadable
	}
	return SourceUnreachable
}

// HasRestarted reports whether the leader of pt has forgotten its role. It answers nobody until a controller has registered it again.
func HasRestarted(pt *ledger.Part, leader id.Node) bool {
	return pt.Replicas[leader] != nil && pt.Replicas[leader].Role == ledger.NoRole
}

// hasCandidate reports whether a controller can elect a member of the ISR that answers, or every replica answers.
func (ss *Sources) hasCandidate(pt *ledger.Part, source id.Cluster, asker id.Node) bool {
	silent := func(broker id.Node) bool { return !ss.Answers(broker, asker) || !ss.HasController(source, broker) }
	answering := id.SetOf(slices.DeleteFunc(ss.run.Layout().BrokersOf(source), silent)...)
	return pt.In[source].ISR&answering != 0 || ss.run.Ledger().Replicas(source, pt.ID)&^answering == 0
}

// HasController reports whether a broker reaches a controller of its cluster that can write to the metadata log. That takes a majority.
func (ss *Sources) HasController(c id.Cluster, broker id.Node) bool {
	l, layout := ss.run.Ledger(), ss.run.Layout()
	cluster := &layout.Scenario.Clusters[c]
	voters := lists.Filter(layout.Controllers(c), func(controller id.Node) bool { return ss.Answers(layout.Node[cluster.Log()], controller) })
	return slices.ContainsFunc(voters, func(controller id.Node) bool {
		supports := func(voter id.Node) bool { return voter != controller && ss.run.World().Supports(voter, controller) }
		hears := ss.Answers(controller, broker) && (controller != l.Metadata.Controller(c) || !l.HeartbeatsTimeOut(broker))
		return hears && (cluster.Controllers <= 2 || slices.ContainsFunc(voters, supports))
	})
}

// Runs reports whether a broker is neither down nor paused.
func (ss *Sources) Runs(broker id.Node) bool {
	return broker != id.None && !outage.Halts(ss.run.Ledger().Outages, broker)
}

// Answers reports whether a broker is running, and no fault cuts a link between it and the one that asks.
func (ss *Sources) Answers(broker, asker id.Node) bool {
	all := ss.run.Ledger().Outages
	return ss.Runs(broker) && !outage.Cut(all, broker, asker) && !outage.Cut(all, asker, broker)
}

// TimesOut reports whether faults delay a fetch from a broker of another cluster, until the asker has given up. A slow asker also notices
// its own timeout late, so that changes nothing.
func (ss *Sources) TimesOut(asker, broker id.Node) bool {
	settings := ss.run.Layout().Settings
	_, there := ss.run.World().LinkState(asker, broker)
	_, back := ss.run.World().LinkState(broker, asker)
	slowInputs := 2 * ss.faults.Delay(broker, event.SlowInputs) // the request, and the end of an empty fetch's wait
	delay := there + back + slowInputs + ss.faults.Delay(broker, event.SlowAnswers)
	return delay > 0 && delay+settings.FetchMaxWait+2*settings.LatencyBetween > ss.FetchTimeout()
}

// FetchTimeout returns how long a mirror waits for a slow source.
func (ss *Sources) FetchTimeout() id.Duration {
	settings := ss.run.Layout().Settings
	return max(settings.FetchDeadline(settings.FetchMaxWait), node.ResponseTimeout)
}

// UsedUpRetries reports whether a partition of a mirror is FAILED, and has had all its retries.
func (ss *Sources) UsedUpRetries(c id.Cluster, p id.Partition) bool {
	l := ss.run.Ledger()
	_, attempts := l.Mirrors.Failure(c, p)
	return l.State(c, p) == record.Failed && l.Desired(c, p) != record.WantNone && int64(attempts) > ss.run.Layout().Settings.FailureAttempts
}

// LeaderAnswers reports whether the leader of a mirrored partition would get a response from the leader on its source.
func (ss *Sources) LeaderAnswers(c id.Cluster, p id.Partition) bool {
	l := ss.run.Ledger()
	pt := l.Seek(p)
	asker := pt.In[c].Leader
	if asker != id.None && l.Metadata.Nodes[asker].Down {
		return false
	}
	source, ok := l.Metadata.Source(c, l.Topic(pt).Mirror[c])
	return ok && pt.In[source].Registered && ss.Answers(pt.In[source].Leader, asker)
}

// LacksSource reports whether the leader of a mirrored partition on its source cannot answer it in time, and is not about to be replaced
// by one that can.
func (ss *Sources) LacksSource(c id.Cluster, p id.Partition, source id.Cluster) bool {
	status := ss.StatusOnSource(PartitionOn{Cluster: c, Partition: p}, source)
	return status == SourceUnreachable || status == SourceTooSlow
}

// LeaderIsSilent reports whether a mirrored partition would get no response from its source's leader in time, or that source has
// no leader. Another one may be about to take over.
func (ss *Sources) LeaderIsSilent(c id.Cluster, p id.Partition, source id.Cluster) bool {
	pt := ss.run.Ledger().Seek(p)
	if source == ledger.NoCluster || !pt.In[source].Registered {
		return false
	}
	leader := pt.In[source].Leader
	return !slices.ContainsFunc(ss.Askers(pt, c), func(asker id.Node) bool {
		return ss.Answers(leader, asker) && !ss.TimesOut(asker, leader)
	})
}
