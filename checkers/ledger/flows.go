package ledger

import (
	"math"
	"slices"

	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/model/id"
)

// ongoing is the end of a flow that has not ended.
const ongoing = math.MaxUint64

// flow is a period in which one cluster mirrors a partition from another, so that damage to the source can reach it. It lasts from the
// request to start until the partition is STOPPED or deleted. A paused or failed mirror is still a mirror.
type flow struct {
	source, destination id.Cluster
	first, last         uint64 // event indexes
}

// mirroredFrom returns the bit set of the clusters from which cluster c mirrors the partition, or has been asked to. There are two while
// one mirror takes over from another.
func (hs *Histories) mirroredFrom(pt *Part, c id.Cluster) (sources uint64) {
	l := hs.ledger
	cp, requested := pt.In[c], l.Mirrors.Upstream(pt, c)
	if cp.Mirrored || cp.Fenced { // a leader may act before its state is committed
		requested = l.Metadata.SourceCluster(c, l.Topic(pt).Mirror[c])
	}
	for _, source := range [...]id.Cluster{requested, l.Mirrors.RunningFrom(cp, c)} {
		if source != NoCluster {
			sources |= 1 << source
		}
	}
	return sources
}

// trackFlows begins and ends the partition's flows into cluster c at the event index.
func (hs *Histories) trackFlows(pt *Part, c id.Cluster, index uint64) {
	pt.setFlows(c, hs.mirroredFrom(pt, c), index)
}

// trackFetch records that a broker of cluster c has fetched through mirror m. A deposed leader can do so after the partition is STOPPED.
func (hs *Histories) trackFetch(pt *Part, c id.Cluster, m id.Mirror, index uint64) {
	if source := hs.ledger.Metadata.SourceCluster(c, m); source != NoCluster {
		pt.setFlows(c, pt.flowingInto(c)|1<<source, index)
	}
}

// flowingInto returns the bit set of the sources of the ongoing flows into cluster c.
func (pt *Part) flowingInto(c id.Cluster) (sources uint64) {
	for _, f := range pt.flows {
		if f.destination == c && f.last == ongoing {
			sources |= 1 << f.source
		}
	}
	return sources
}

// setFlows makes a bit set of clusters the sources of the ongoing flows into cluster c, from the event index on.
func (pt *Part) setFlows(c id.Cluster, sources, index uint64) {
	before := pt.flowingInto(c)
	if before == sources {
		return
	}
	pt.flows = slices.Clone(pt.flows)
	for i, f := range pt.flows {
		if f.destination == c && f.last == ongoing && sources&(1<<f.source) == 0 {
			pt.flows[i].last = index
		}
	}
	for source := range id.Cluster(len(pt.In)) {
		if (sources&^before)&(1<<source) != 0 {
			pt.flows = append(pt.flows, flow{source: source, destination: c, first: index, last: ongoing})
		}
	}
}

// reach returns, for each cluster, the last event at which damage there can have reached cluster c by the event until. It is 0 for a
// cluster whose damage cannot. Damage travels along a chain only if the flows follow each other in time. pt may be nil.
func (pt *Part) reach(clusters int, c id.Cluster, until uint64) []uint64 {
	latest := make([]uint64, clusters)
	latest[c] = until
	for changed := pt != nil; changed; {
		changed = false
		for _, f := range pt.flows {
			if last := min(f.last, latest[f.destination]); f.first <= last && last > latest[f.source] {
				latest[f.source], changed = last, true
			}
		}
	}
	return latest
}

// appendFlows appends, without event indexes, the ongoing flows of the partition and the amount of damage that has reached each cluster.
func (hs *Histories) appendFlows(dst []byte, l *Ledger, pt *Part) []byte {
	for c := range id.Cluster(len(pt.In)) {
		if dst = Words(dst, pt.flowingInto(c)); !hs.damaged || len(pt.flows) == 0 {
			continue
		}
		for source, until := range pt.reach(len(pt.In), c, ongoing) {
			var reached int
			for _, stored := range l.Parts {
				if stored == pt || l.Topic(stored).Internal {
					reached += committed.DamagedBy(&stored.In[source].History, until)
				}
			}
			dst = Words(dst, uint64(reached))
		}
	}
	return dst
}
