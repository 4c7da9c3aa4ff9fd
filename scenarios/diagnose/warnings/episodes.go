package warnings

import (
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/wire"
)

// episode is one of the periods into which some event divides the life of a partition on a cluster.
type episode struct {
	place
	number int
}

// episodes has the number of the current episode of each place that was asked about. The other places cost nothing to observe.
type episodes map[place]int

func (s episodes) current(at place) episode {
	if _, asked := s[at]; !asked {
		s[at] = 0
	}
	return episode{at, s[at]}
}

func (s episodes) end(at place) {
	if _, asked := s[at]; asked {
		s[at]++
	}
}

// observeEpisodes ends a standstill when its mirror fetches successfully. The state cannot decide that, because retries pass through
// MIRRORING. It ends an exhaustion when the partition has retries again.
func (r *Review) observeEpisodes(e *event.Event) {
	switch {
	case e.Kind == event.MirrorFetched && len(r.standstills) > 0:
		if fetch := typed.AsMirrorFetched(e); fetch.Code == wire.OK && !fetch.Diverging {
			r.standstills.end(place{r.Layout().Cluster[e.Node], e.Partition})
		}
	case e.Kind == event.StateStored && len(r.exhaustions) > 0:
		if at := (place{r.Layout().Cluster[e.Node], e.Partition}); !r.Situations().UsedUpRetries(at.cluster, at.partition) {
			r.exhaustions.end(at)
		}
	}
}
