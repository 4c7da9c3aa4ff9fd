package syncing

import (
	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// safeDiscoveryChecker checks that an include pattern never closes a cycle of mirrors over an existing topic. Every cluster in
// such a cycle is read-only, although no operator asked for a change.
type safeDiscoveryChecker struct{ checks.Defaults }

func (safeDiscoveryChecker) Properties() []property.ID { return []property.ID{property.SafeDiscovery} }

func (safeDiscoveryChecker) Kinds() []event.Kind { return []event.Kind{event.IntentChanged} }

func (c safeDiscoveryChecker) Clone() checks.Checker { return c }

// Observe follows the mirrors upstream from a cluster that has just discovered a topic.
func (safeDiscoveryChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	here := l.Cluster(e.Node)
	if !typed.AsIntentChanged(e).Discovered || here == ledger.NoCluster {
		return
	}
	r.Exercised(property.SafeDiscovery)
	t, names := l.Metadata.FindTopic(e.Partition.Topic), l.Topology.Names
	if t.Partitions[here].Since == e.At {
		return // the discovery created the topic, so it had no producers here
	}
	cycle, at := names.Cluster(here), here
	for range l.Clusters {
		source := activeSource(l, t, at)
		if source == ledger.NoCluster {
			return
		}
		cycle = names.Cluster(source) + "→" + cycle
		if source == here {
			subject := about.Topic(symptom.MirrorLoop, here, t.ID)
			cause := "mirror " + names.Mirror(e.Mirror) + " on " + names.Cluster(here) + " discovered a copy of its own topic " + names.Topic(t.ID)
			r.Violated(property.SafeDiscovery, subject.Complaint(cause+", so no cluster in the cycle "+cycle+" accepts writes",
				names.Cluster(at)+" mirrors "+names.Cluster(here), cause, t.DesiredBy[at], e))
			return
		}
		at = source
	}
}

// activeSource returns the cluster from which c mirrors t, paused or not, or ledger.NoCluster.
func activeSource(l *ledger.Ledger, t *ledger.Topic, c id.Cluster) id.Cluster {
	if d := t.Desired[c]; d != record.WantMirroring && d != record.WantPaused {
		return ledger.NoCluster
	}
	return l.Metadata.SourceCluster(c, t.Mirror[c])
}
