package mechanism

import (
	"mirrorsim/checkers"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/wire"
)

// clusterPartition is a partition on one cluster.
type clusterPartition struct {
	cluster   id.Cluster
	partition id.Partition
}

// staleSources finds the mirrors that keep fetching from a source leader which the source's controller has replaced. Any election
// leaves a few such fetches, so a mirror counts only once it has made them for a whole metadata sync interval.
type staleSources struct {
	leaders map[clusterPartition]id.Node     // as the metadata log has them
	since   map[clusterPartition]id.Duration // by mirror: the first fetch of its unbroken series from a replaced leader
	stuck   map[clusterPartition]bool        // the mirrors whose latest series has lasted long enough
	seen    bool                             // some series has
}

func newStaleSources() *staleSources {
	return &staleSources{
		leaders: map[clusterPartition]id.Node{},
		since:   map[clusterPartition]id.Duration{},
		stuck:   map[clusterPartition]bool{},
	}
}

// observe applies an event. It reads only the topology of l.
func (x *staleSources) observe(l *checkers.Ledger, e *event.Event) {
	if e.Kind == event.PartitionChanged {
		x.leaders[clusterPartition{l.Cluster(e.Node), e.Partition}] = typed.AsPartitionChanged(e).Leader
	}
	if e.Kind != event.MirrorFetched {
		return
	}
	fetch, mirror := typed.AsMirrorFetched(e), clusterPartition{l.Cluster(e.Node), e.Partition}
	leader := x.leaders[clusterPartition{l.Cluster(fetch.Source), e.Partition}]
	if fetch.Code != wire.OK || leader == fetch.Source || leader == id.None {
		delete(x.since, mirror)
		delete(x.stuck, mirror)
		return
	}
	if _, begun := x.since[mirror]; !begun {
		x.since[mirror] = e.At
	}
	if e.At-x.since[mirror] >= l.Topology.MetadataRefresh {
		x.stuck[mirror], x.seen = true, true
	}
}

// staysWithReplacedSource: the violated partition still fetches from a source leader that was replaced at least one sync ago.
func (s *scene) staysWithReplacedSource() bool {
	sources := newStaleSources()
	for i := range s.history {
		sources.observe(s.ledger, &s.history[i])
	}
	return sources.stuck[clusterPartition{s.cluster, s.partition}]
}
