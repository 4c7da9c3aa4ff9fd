package vectors

import (
	"slices"

	kip "mirrorsim/model/kip1279"
)

func rules() []anyRule {
	return slices.Concat(controlRules(), stopRules(), fetchRules(), producerRules())
}

// vary returns a copy of each input for each value, with that value set. Chained calls enumerate a Cartesian product.
func vary[In, V any](inputs []In, values []V, set func(*In, V)) []In {
	var all []In
	for _, in := range inputs {
		for _, v := range values {
			varied := in
			set(&varied, v)
			all = append(all, varied)
		}
	}
	return all
}

// each returns an input for each value.
func each[In, V any](values []V, set func(*In, V)) []In { return vary(make([]In, 1), values, set) }

// sequences returns every sequence of at most n values, shortest first.
func sequences[V any](values []V, n int) [][]V {
	last := make([][]V, 1)
	all := slices.Clone(last)
	for range n {
		last = vary(last, values, func(s *[]V, v V) { *s = append(slices.Clone(*s), v) })
		all = append(all, last...)
	}
	return all
}

// span returns the integers from first to last.
func span[N int32 | int64](first, last N) (all []N) {
	for n := first; n <= last; n++ {
		all = append(all, n)
	}
	return all
}

var (
	booleans = []bool{false, true}
	desires  = []kip.Desired{kip.NotMirrored, kip.WantMirroring, kip.WantPaused, kip.WantStopped}
	states   = []kip.State{kip.Unknown, kip.Preparing, kip.EpochFencing, kip.ULERecovery, kip.Mirroring, kip.Pausing, kip.Paused,
		kip.Stopping, kip.Stopped, kip.Failed}
)
