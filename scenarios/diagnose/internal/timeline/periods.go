package timeline

import (
	"math"

	"mirrorsim/model/id"
)

// forever is the end of a period that has not ended.
const forever id.Duration = math.MaxInt64

// period is the time from its start up to its end.
type period struct{ start, end id.Duration }

// periods are the times at which a condition held, oldest first.
type periods []period

// ongoing reports whether the condition holds now.
func (ps periods) ongoing() bool { return len(ps) > 0 && ps[len(ps)-1].end == forever }

// with returns ps, given whether the condition holds from now on.
func (ps periods) with(holds bool, now id.Duration) periods {
	switch {
	case holds == ps.ongoing():
	case holds:
		return append(ps, period{now, forever})
	default:
		ps[len(ps)-1].end = now
	}
	return ps
}

// between returns for how long the condition held between two times. That is 0 unless from is the earlier one.
func (ps periods) between(from, to id.Duration) (sum id.Duration) {
	for _, p := range ps {
		sum += max(min(p.end, to)-max(p.start, from), 0)
	}
	return sum
}
