package replication

import (
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// leaderEpoch: a partition's leader epoch never decreases in its cluster's metadata log, and one broker at most appends
// as leader under one leader epoch. A deposed leader that does not know it yet appends under its old epoch, which is
// legal and is why appenders are told apart by epoch, not by time. The epochs that mirrored batches carry do not matter.
type leaderEpoch struct {
	checks.Defaults
	checks.PerCluster[appenders]
}

// appenders is who appended under the newest few epochs. What is older is not judged any more: memory must not grow with
// the number of elections.
type appenders struct {
	ring [8]appender
	n    int
}

type appender struct {
	epoch int32
	node  id.Node
	index uint64
}

// Properties are those that this checker judges.
func (*leaderEpoch) Properties() []property.ID { return []property.ID{property.LeaderEpoch} }

// Kinds are the events that it looks at.
func (*leaderEpoch) Kinds() []event.Kind {
	return []event.Kind{event.PartitionChanged, event.Appended, event.TopicRemoved}
}

// Clone copies who appended.
func (c *leaderEpoch) Clone() checks.Checker { return &leaderEpoch{PerCluster: c.Copy()} }

// AppendState appends who appended.
func (c *leaderEpoch) AppendState(dst []byte) []byte {
	for i := range c.Rows {
		x := &c.Rows[i]
		for _, a := range x.ring[:min(x.n, len(x.ring))] {
			dst = ledger.Words(dst, uint64(uint32(a.epoch))<<8|uint64(a.node))
		}
		dst = append(dst, byte(min(x.n, len(x.ring))), byte(x.n%len(x.ring)))
	}
	return dst
}

// Observe judges e.
func (c *leaderEpoch) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	if e.Kind == event.TopicRemoved {
		c.forget(l, e)
		return
	}
	pt := l.Seek(e.Partition)
	if e.Kind == event.PartitionChanged {
		if l.Was.LeaderEpoch < 0 {
			return
		}
		r.Exercised(property.LeaderEpoch)
		if epoch := typed.AsPartitionChanged(e).LeaderEpoch; epoch < l.Was.LeaderEpoch {
			subject := checks.Partition(l, symptom.EpochOutOfOrder, pt, l.Cluster(e.Node))
			where := subject.Where()
			r.Violated(property.LeaderEpoch, subject.Complaint(where+" went from leader epoch "+spell.Num(int64(l.Was.LeaderEpoch))+" back to "+
				spell.Num(int64(epoch))+" in the metadata log",
				"the leader epoch was "+spell.Num(int64(l.Was.LeaderEpoch)), "the leader epoch is now "+spell.Num(int64(epoch)), 0, e))
		}
		return
	}
	if appended := typed.AsAppended(e); appended.Origin != event.FromLeader {
		c.appended(l, pt, appended, e, r)
	}
}

// forget drops who appended to a topic that was deleted: one that is created under its id later begins with epoch 0 again.
func (c *leaderEpoch) forget(l *ledger.Ledger, e *event.Event) {
	for _, pt := range l.Parts {
		if k := int(pt.Slot)*l.Clusters + int(l.Cluster(e.Node)); pt.ID.Topic == e.Partition.Topic && k < len(c.Rows) {
			c.Rows[k] = appenders{}
		}
	}
}

func (c *leaderEpoch) appended(l *ledger.Ledger, pt *ledger.Part, appended typed.Appended, e *event.Event, r *checks.Reporter) {
	x := c.At(l, pt, l.Cluster(e.Node))
	for i := min(x.n, len(x.ring)) - 1; i >= 0; i-- {
		a := &x.ring[i]
		if a.epoch != appended.LeaderEpoch {
			continue
		}
		r.Exercised(property.LeaderEpoch)
		if a.node != e.Node {
			subject := checks.Replica(l, symptom.EpochOutOfOrder, pt, e.Node).On(a.node).At(appended.BaseOffset)
			r.Violated(property.LeaderEpoch, subject.Complaint(subject.Where()+": "+l.Name(a.node)+" and "+l.Name(e.Node)+
				" both appended as leader in leader epoch "+spell.Num(int64(appended.LeaderEpoch))+
				", the latter at offset "+spell.Num(appended.BaseOffset),
				l.Name(a.node)+" appended in leader epoch "+spell.Num(int64(a.epoch)),
				l.Name(e.Node)+" appended "+spell.Batch(appended.Batch)+" in the same epoch", a.index, e))
		}
		return
	}
	x.ring[x.n%len(x.ring)] = appender{appended.LeaderEpoch, e.Node, e.Index}
	x.n++
}

// eraBoundaryChecker: the first batch that a broker appends locally after a stop, marker and reset included, has an epoch above
// every batch below it; and the era that begins with it uses no epoch of an earlier era of the same cluster. Appends of
// leaders that were deposed before the stop began belong to an earlier era and are not judged. A stop that is begun
// again by a new leader is the same stop: each broker's first own batch is judged, since its log is its own.
type eraBoundaryChecker struct{ checks.Defaults }

func (eraBoundaryChecker) Properties() []property.ID { return []property.ID{property.EraBoundary} }

func (eraBoundaryChecker) Kinds() []event.Kind { return []event.Kind{event.Appended} }

func (c eraBoundaryChecker) Clone() checks.Checker { return c }

func (eraBoundaryChecker) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	appended := typed.AsAppended(e)
	if !l.Was.FirstOwn || appended.Origin != event.FromStop && appended.Origin != event.FromClient {
		return
	}
	pt, b := l.Seek(e.Partition), appended.Batch
	s, cp := pt.Replicas[e.Node], pt.In[l.Cluster(e.Node)]
	r.Exercised(property.EraBoundary)
	var highest *ledger.Entry
	for i := range s.Log[:len(s.Log)-1] {
		if highest == nil || s.Log[i].Batch.LeaderEpoch >= highest.Batch.LeaderEpoch {
			highest = &s.Log[i]
		}
	}
	if highest != nil && highest.Batch.LeaderEpoch >= b.LeaderEpoch {
		subject := checks.Replica(l, symptom.EpochOutOfOrder, pt, e.Node).At(b.Base)
		r.Violated(property.EraBoundary, subject.Complaint(subject.Replica()+" wrote offset "+spell.Num(b.Base)+
			", its first local batch after the failover, in leader epoch "+spell.Num(int64(b.LeaderEpoch))+", which is not above epoch "+
			spell.Num(int64(highest.Batch.LeaderEpoch))+" at offset "+spell.Num(highest.Batch.Base),
			"the log already has "+spell.Batch(highest.Batch), "the broker appended "+spell.Batch(b), highest.Index, e))
	}
	if cp.Ended >= 0 && b.LeaderEpoch <= cp.Ended {
		subject := checks.Replica(l, symptom.EpochOutOfOrder, pt, e.Node).At(b.Base)
		r.Violated(property.EraBoundary, subject.Complaint(subject.Replica()+" wrote offset "+spell.Num(b.Base)+
			", its first batch since becoming writable, in leader epoch "+
			spell.Num(int64(b.LeaderEpoch))+", but cluster "+l.Topology.Names.Cluster(l.Cluster(e.Node))+
			" was writable before and already used epochs up to "+spell.Num(int64(cp.Ended)),
			"an earlier writable period used leader epoch "+spell.Num(int64(cp.Ended)), "the broker appended "+spell.Batch(b),
			cp.EndedBy, e))
	}
}
