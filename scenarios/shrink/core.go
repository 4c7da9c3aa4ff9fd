package shrink

import (
	"slices"

	"mirrorsim/scenarios/format"
)

// widenCores adds to the core of a live step with keep-faults each broker whose fault the failure does not need. A broker that stayed
// outside without a fault would get a warning.
func (k *shrinker) widenCores() {
	for i := range k.best.Steps {
		for _, cluster := range k.best.Clusters {
			for n := range cluster.Brokers {
				k.tryInCore(i, cluster.Node(n))
			}
		}
	}
}

func (k *shrinker) tryInCore(step int, broker string) {
	live, isLive := k.best.Steps[step].Do.(*format.Live)
	if !isLive || !live.KeepFaults || slices.Contains(live.Core, broker) {
		return
	}
	wider, c := *live, *k.best
	wider.Core = slices.Sorted(slices.Values(append(slices.Clone(live.Core), broker)))
	c.Steps = slices.Clone(c.Steps)
	c.Steps[step].Do = &wider
	k.try(&c)
}
