package checkers

import (
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/liveness"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// exclusionSyncs is how many metadata syncs a failover by exclusion gets. The first may come while its cluster is still recovering.
const exclusionSyncs = 2

// judgeExclusion requires, for becomes-writable, that the liveness phase has stopped the topic of t if a config change has excluded it
// from its mirror. The metadata sync sends that stop, and needs nothing from the source. A phase that is too short for the syncs
// shows nothing.
func (s *Suite) judgeExclusion(t liveness.Task, bound id.Duration) {
	l := s.ledger
	topic, refresh := l.Topic(t.Pt), l.Topology.MetadataRefresh
	mirror := topic.Mirror[t.Cluster]
	_, excluded := l.Production.TopicRejected(t.Cluster, mirror, topic.ID)
	if !excluded || topic.Desired[t.Cluster] != record.WantMirroring || refresh == 0 || bound < exclusionSyncs*refresh+ledger.SyncSettles {
		return
	}
	subject := checks.Partition(l, symptom.WrongState, t.Pt, t.Cluster).InState(t.Cp.State)
	asked := "a config change has excluded " + subject.Where() + " from mirror " + l.Topology.Names.Mirror(mirror)
	found := "its failover has not begun, and it is " + t.Cp.State.Name(l.Topology.Names)
	v := subject.Violation(asked+", but after a liveness phase of "+bound.String()+" "+found, [2]string{asked, found}, [2]uint64{})
	v.Site = t.Site()
	v.Site.Check = "excluded"
	class := checks.Stored(&s.tally.Reporter, l, depend.Since(depend.At(t.Cluster, t.Pt.ID).MirrorStates(), topic.DesiredBy[t.Cluster]))
	class.Exercised(property.BecomesWritable)
	class.Violated(property.BecomesWritable, v)
}
