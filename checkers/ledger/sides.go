package ledger

import (
	"mirrorsim/model/id"
	"mirrorsim/model/record"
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
func (l *Ledger) weighSides(pt *Part) {
	both := false
	for c, cp := range pt.In {
		if len(cp.Mirrors) > 0 {
			other := l.OtherWritable(pt, id.Cluster(c))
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
// noCluster if there is none.
func (l *Ledger) OtherWritable(pt *Part, c id.Cluster) id.Cluster {
	for i := range pt.In[c].Mirrors {
		if s := l.Metadata.SourceCluster(c, pt.In[c].Mirrors[i].Mirror); s != NoCluster && l.PartWritable(pt, s) {
			return s
		}
	}
	return NoCluster
}

// PartWritable tells whether the leader of pt on cluster c, which knows that it leads, takes client writes: it sees a plain
// topic, or has said that it takes them.
func (l *Ledger) PartWritable(pt *Part, c id.Cluster) bool {
	cp := pt.In[c]
	s := l.Logs.OfLeader(pt, c)
	return cp.Registered && cp.Current(cp.Leader, s) &&
		(s.Writable || l.Topic(pt).Seen[cp.Leader] == record.WantNone)
}
