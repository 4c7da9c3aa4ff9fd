package production

import (
	"math"
	"slices"

	"mirrorsim/model/id"
)

// Note is the standing of a record on a cluster that took over at some moment.
type Note struct {
	Act
	Standing Standing
}

// Trail has the notes on one record, oldest first. It is never changed in place. Most records are held at every failover, so it stays
// empty until one is not.
type Trail []Note

// With returns t with the standing at a takeover.
func (t Trail) With(takeover Act, s Standing) Trail {
	note := Note{takeover, s}
	if len(t) == 0 && s == Held || len(t) > 0 && t[len(t)-1] == note {
		return t
	}
	return append(slices.Clip(t), note)
}

// MissedBy reports whether cluster c lacked the record when it last took over.
func (t Trail) MissedBy(c id.Cluster) bool {
	s, _ := t.latest(c, math.MaxUint32)
	return s.Missed()
}

// Precedes reports whether the record was ever part of the past of cluster c's log, without being in it, as c took over.
func (t Trail) Precedes(c id.Cluster) bool {
	return slices.ContainsFunc(t, func(n Note) bool { return n.Cluster == c && (n.Standing == BelowStart || n.Standing == Gone) })
}

// latest returns the last standing on cluster c up to a moment.
func (t Trail) latest(c id.Cluster, until Moment) (Standing, bool) {
	for _, n := range slices.Backward(t) {
		if n.Cluster == c && n.At <= until {
			return n.Standing, true
		}
	}
	return Held, false
}
