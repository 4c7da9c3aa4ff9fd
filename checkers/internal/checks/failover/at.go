package failover

import (
	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// at is a partition on one cluster, in the current incarnation of its topic. It is valid until the next event.
type at struct {
	*ledger.ClusterPart
	Ledger  *ledger.Ledger
	Part    *ledger.Part
	Cluster id.Cluster
}

// on returns the same partition on another cluster.
func (a at) on(c id.Cluster) at { return at{a.Part.In[c], a.Ledger, a.Part, c} }

// place names the partition and the cluster for the class of a check.
func (a at) place() depend.Place { return depend.At(a.Cluster, a.Part.ID) }

// String returns a name such as B/t-0.
func (a at) String() string { return a.Ledger.Where(a.Part, a.Cluster) }

// Replica returns a name such as "B/t-0 on b1".
func (a at) Replica(n id.Node) string { return a.Ledger.Replica(a.Part, n) }

// subject starts the subject of a violation on the partition.
func (a at) subject(s symptom.Symptom) about.Subject {
	return about.Partition(a.Ledger.Topology.Names, s, a.Cluster, a.Part.ID)
}

// Log returns the log of the cluster's newest leader, even if that broker is down, or nil.
func (a at) Log() *ledger.Shadow { return a.Ledger.Logs.OfCluster(a.Part, a.Cluster) }

// Source returns the cluster that the partition mirrors, or mirrored until its last stop.
func (a at) Source() (at, bool) {
	c := a.Ledger.Mirrors.RunningFrom(a.ClusterPart, a.Cluster)
	if c == ledger.NoCluster && a.Stop.Active {
		c = a.Ledger.Metadata.SourceCluster(a.Cluster, a.Stop.Mirror)
	}
	if c == ledger.NoCluster {
		return at{}, false
	}
	return a.on(c), true
}

// sourceHas reports whether the source has b, or had it until retention or compaction removed it.
func (a at) sourceHas(b *record.Batch) bool {
	source, ok := a.Source()
	return ok && source.History.Has(b, func(x committed.Batch) bool {
		return (x.Held || x.Fate == committed.Deleted || x.Fate == committed.Compacted) && a.Ledger.Topology.Mirrors(x.Batch, b)
	})
}

// knownCommon returns the offset, at most end, up to which the log is seen to match the source's. Deleted batches show nothing.
func (a at) knownCommon(end int64) int64 {
	if source, ok := a.Source(); ok && source.Log() != nil {
		if common := a.Ledger.Logs.CommonEnd(a.Log(), source.Log(), end, false); common > max(a.Log().Start, source.Log().Start) {
			return common
		}
	}
	return 0
}

// aligning reports whether the partition has become a mirror and may still truncate any of its records.
func (a at) aligning() bool { return a.Mirrored && !a.Aligned && !a.Stop.Active }

// sinceStop reports whether this cluster has created b since its last stop began, as opposed to mirroring it.
func (a at) sinceStop(b *record.Batch) bool {
	return a.Stop.Active && b.Origin.Event > a.Stop.Index && a.Ledger.Cluster(b.Origin.Node) == a.Cluster
}

// Head is what every fact has.
type Head struct {
	at
	Node  id.Node // that reported it
	Leads bool    // Node is the leader in the metadata log, and knows it
	Index uint64  // of the event; 0 at the end of the run
}

// About implements Fact.
func (h *Head) About() *Head { return h }

// violation returns the violation "claim, but contradiction", which this fact and the earlier event since show.
func (h *Head) violation(subject about.Subject, since uint64, claim, contradiction string) property.Violation {
	return subject.Violation(claim+", but "+contradiction, [2]string{claim, contradiction}, [2]uint64{since, h.Index})
}
