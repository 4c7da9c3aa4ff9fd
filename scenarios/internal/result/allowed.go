package result

import (
	"slices"

	"mirrorsim/scenarios/format"
)

// markAllowed marks the losses that the scenario's allowances accept, so that advice can leave them out. It decides no verdict, and
// marks nothing that it cannot tell from the counts of whole topics.
func (b *builder) markAllowed() {
	if b.j == nil {
		return
	}
	var all []format.Allowance
	for _, e := range b.j.scenario.Expect {
		if except, ok := e.Do.(format.NoLossExcept); ok {
			all = append(all, except.Allowances...)
		}
	}
	for i := range b.Losses {
		x := &b.Losses[i]
		own := slices.DeleteFunc(slices.Clone(all), func(a format.Allowance) bool { return !b.concerns(a, x) })
		x.allowed = len(own) > 0 && !slices.ContainsFunc(own, b.mayBeExceeded)
	}
}

// concerns reports whether an allowance names the category, cluster and topic of x.
func (b *builder) concerns(a format.Allowance, x *Loss) bool {
	return a.Category == x.Category && a.TP.Cluster == x.Cluster && b.j.scenario.Covers(a.TP, x.Topic, a.TP.Partition)
}

func (b *builder) mayBeExceeded(a format.Allowance) bool {
	total := 0
	for i := range b.Losses {
		if b.concerns(a, &b.Losses[i]) {
			total += b.Losses[i].Records
		}
	}
	return a.TP.Partition != format.AllPartitions || int64(total) > a.N
}

func allAllowed(losses []Loss) bool {
	return !slices.ContainsFunc(losses, func(x Loss) bool { return !x.allowed })
}
