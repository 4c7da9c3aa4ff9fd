package narrate

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// Idle knows the passes over mirrors that are no news to whoever tells a run: those that made no request after one that
// made none. They come every mirror.metadata.refresh.interval.ms, and fill a story of some minutes.
type Idle struct {
	cluster []id.Cluster      // by node
	busy    map[mirrorOn]bool // the last pass made requests
}

// mirrorOn is a mirror on its destination cluster.
type mirrorOn struct {
	cluster id.Cluster
	mirror  id.Mirror
}

// NewIdle returns a filter for a run whose nodes belong to the given clusters.
func NewIdle(cluster []id.Cluster) *Idle { return &Idle{cluster, map[mirrorOn]bool{}} }

// Pass tells whether an event is such a pass. It is asked for each event once, in order.
func (i *Idle) Pass(e *event.Event) bool {
	if e.Kind != event.MirrorSynced {
		return false
	}
	sync := typed.AsMirrorSynced(e)
	on := mirrorOn{i.cluster[e.Node], sync.Mirror}
	before := i.busy[on]
	i.busy[on] = sync.Requests > 0
	return !before && sync.Requests == 0
}
