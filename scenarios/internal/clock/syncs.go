package clock

import (
	"slices"

	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// skippedSyncs counts, for each mirror, the metadata syncs that would have happened in skipped time.
type skippedSyncs []mirrorSyncs

type mirrorSyncs struct {
	cluster id.Cluster
	mirror  id.Mirror
	last    id.Duration // of a sync, skipped or not
	skipped int
}

// observe takes the next event, which happened on cluster c. A mirror that was syncing when a skip began goes on at its period.
func (s *skippedSyncs) observe(c id.Cluster, e *event.Event, period id.Duration) {
	switch e.Kind {
	case event.MirrorSynced:
		i := s.index(c, e.Mirror)
		if i < 0 {
			i, *s = len(*s), append(*s, mirrorSyncs{cluster: c, mirror: e.Mirror})
		}
		(*s)[i].last = e.At
	case event.TimeSkipped:
		skip := typed.AsTimeSkipped(e).Duration
		for i := range *s {
			if x := &(*s)[i]; e.At-skip-x.last < 2*period {
				x.last, x.skipped = x.last+skip, x.skipped+int(skip/period)
			}
		}
	}
}

func (s *skippedSyncs) index(c id.Cluster, m id.Mirror) int {
	return slices.IndexFunc(*s, func(x mirrorSyncs) bool { return x.cluster == c && x.mirror == m })
}

// SkippedSyncs returns how many metadata syncs of mirror m on cluster c fell into skipped time.
func (k *Clock) SkippedSyncs(c id.Cluster, m id.Mirror) int {
	if i := k.syncs.index(c, m); i >= 0 {
		return k.syncs[i].skipped
	}
	return 0
}
