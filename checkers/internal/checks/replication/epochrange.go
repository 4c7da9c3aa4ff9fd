package replication

import (
	"fmt"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
)

// epochRangeChecker checks that, under stop-bump=own-era, a cluster that has been a mirror appends no client's batch in a leader epoch
// of another cluster's range. That cluster could write other records at the same offsets and epoch, which no fetch would notice.
type epochRangeChecker struct{ checks.Defaults }

func (epochRangeChecker) Properties() []property.ID { return []property.ID{property.EraBoundary} }

func (epochRangeChecker) Kinds() []event.Kind { return []event.Kind{event.Appended} }

func (c epochRangeChecker) Clone() checks.Checker { return c }

func (epochRangeChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	appended, cluster := typed.AsAppended(e), l.Cluster(e.Node)
	if appended.Origin != event.FromClient || int(cluster) >= len(l.Topology.ClusterNumbers) {
		return
	}
	pt, b := l.Seek(e.Partition), appended.Batch
	cp, own := pt.In[cluster], l.Topology.ClusterNumbers[cluster]
	owner, reserved := rangeOwner(b.LeaderEpoch)
	if !reserved || cp.Era == 0 {
		return
	}
	if r.Exercised(property.EraBoundary); owner == own {
		return
	}
	subject := checks.Replica(l, symptom.EpochOutOfOrder, pt, e.Node).At(b.Base)
	claim := fmt.Sprintf("%s has cluster number %d", l.Topology.Names.Cluster(cluster), own)
	sentence := fmt.Sprintf("%s wrote a client's batch at offset %d in leader epoch %d, which is in the range of cluster number %d, but %s",
		subject.Replica(), b.Base, b.LeaderEpoch, owner, claim)
	class := checks.Stored(r, l, depend.Since(depend.At(cluster, pt.ID).MirrorStates(), cp.Began)) // a lost state can skip the stop
	class.Violated(property.EraBoundary, subject.Complaint(sentence, claim, "the broker appended "+spell.Batch(b), 0, e))
}

// rangeOwner returns the number of the cluster for which a leader epoch is reserved. An epoch is generation<<20 | (number-1)<<16 |
// elections. The first generation belongs to no cluster, and a stop cannot leave the last one.
func rangeOwner(epoch int32) (number int, reserved bool) {
	const lastGeneration = 2047
	generation := epoch >> 20
	return int(epoch>>16&15) + 1, 0 < generation && generation < lastGeneration
}
