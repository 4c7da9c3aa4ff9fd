package ledger

import (
	"mirrorsim/model/id"
)

// sides is for how long clients could write to a partition on both clusters of a mirror.
type sides struct {
	both  bool
	since id.Duration // if both
	total id.Duration // before
}

// duration is the time until now.
func (x *sides) duration(now id.Duration) id.Duration {
	if x.both {
		return x.total + now - x.since
	}
	return x.total
}

// weighSides takes note of whether both sides of a mirror of pt are writable now. It is called when that may have changed.
func (ms *Mirrors) weighSides(pt *Part) {
	l := ms.ledger
	both := false
	for c, cp := range pt.In {
		if len(cp.Mirrors) > 0 {
			other := ms.OtherWritable(pt, id.Cluster(c))
			both = both || other != NoCluster && l.PartWritable(pt, id.Cluster(c))
		}
	}
	x := &pt.sides
	switch {
	case both && !x.both:
		x.both, x.since = true, l.Now
	case !both && x.both:
		x.both, x.total = false, x.total+l.Now-x.since
	}
}

// OtherWritable is the source of a mirror that cluster c has, or once had, of pt and on which pt is writable now;
// NoCluster if there is none.
func (ms *Mirrors) OtherWritable(pt *Part, c id.Cluster) id.Cluster {
	for i := range pt.In[c].Mirrors {
		if s := ms.ledger.Metadata.SourceCluster(c, pt.In[c].Mirrors[i].Mirror); s != NoCluster && ms.ledger.PartWritable(pt, s) {
			return s
		}
	}
	return NoCluster
}
