package checkers

import (
	"slices"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// noOpenTransaction: once STOPPED is stored, no transaction that began below the reset is open on any ISR member, and the
// leader's last stable offset passes the reset. It is judged when STOPPED is stored, whenever the registration changes until
// the topic is started again, and at the end; it is an occasion where the log has held a transaction. Where the protocol
// appends no reset, or stores STOPPED before it (D9, D27), the log end takes its place. A cancelled start may leave a local
// transaction open, but only for as long as its coordinator has not finished it.
//
// The last stable offset has stableBound to pass, counted from the last thing that may have delayed the high watermark: a
// node, a link or a registration that changed. An ISR below min.insync.replicas commits nothing.
type noOpenTransaction struct{ stops []endedStop } // by slot of the partition and cluster

// stableBound is how long the last stable offset may stay at or below the reset while nothing goes wrong: four times what
// a request that is lost costs.
const stableBound = 120 * id.Second

// endedStop is a stop that is done, until the topic is started again.
type endedStop struct {
	active   bool
	exercise bool  // the log has held a transaction
	limit    int64 // of the reset, or the log end
	passive  bool  // it cancelled a start before mirroring began, and appended nothing
	at       id.Duration
	began    uint64 // the event at which the stop began
	index    uint64 // of STOPPED
}

// Properties are those that this checker judges.
func (*noOpenTransaction) Properties() []ID { return []ID{NoOpenTransaction} }

// Kinds are the events that it looks at.
func (*noOpenTransaction) Kinds() []event.Kind {
	return []event.Kind{transition, event.PartitionChanged, event.TopicRemoved}
}

// Clone copies the stops.
func (c *noOpenTransaction) Clone() Checker { return &noOpenTransaction{slices.Clone(c.stops)} }

// AppendState appends the stops.
func (c *noOpenTransaction) AppendState(dst []byte) []byte {
	for i := range c.stops {
		x := &c.stops[i]
		dst = ledger.Words(append(dst, id.Bit(x.active)|id.Bit(x.exercise)<<1|id.Bit(x.passive)<<2), uint64(x.limit))
	}
	return dst
}

// Observe judges e.
func (c *noOpenTransaction) Observe(l *Ledger, e *event.Event, r *Reporter) {
	cl := l.Cluster(e.Node)
	if cl == ledger.NoCluster {
		return
	}
	if e.Kind == event.TopicRemoved {
		for _, pt := range l.Parts {
			if pt.ID.Topic == e.Partition.Topic {
				c.stop(l, pt, cl).active = false
			}
		}
		return
	}
	pt := l.Part(e.Partition)
	x := c.stop(l, pt, cl)
	if e.Kind == event.PartitionChanged {
		c.judge(l, pt, cl, x, e.Index, r)
		return
	}
	switch {
	case pt.In[cl].Mirrored:
		c.stable(l, pt, cl, x, r)
		x.active = false
	case record.State(e.To) == record.Stopped:
		if s := l.StandingLog(pt, cl); e.From != e.To && !x.active && s != nil {
			*x = endedStop{active: true, limit: s.End, at: e.At, index: e.Index, exercise: len(s.Open)+len(s.Ended) > 0,
				began: pt.In[cl].Stop.Index, passive: pt.In[cl].Cancelled()}
			if s.Reset >= pt.In[cl].Stop.Boundary && s.Reset >= 0 {
				x.limit = s.Reset
			}
			c.judge(l, pt, cl, x, e.Index, r)
		}
	}
}

func (c *noOpenTransaction) stop(l *Ledger, pt *ledger.Part, cl id.Cluster) *endedStop {
	k := int(pt.Slot)*l.Clusters + int(cl)
	for len(c.stops) <= k {
		c.stops = append(c.stops, endedStop{})
	}
	return &c.stops[k]
}

// judge looks for a transaction from below the reset that is open on an ISR member.
func (*noOpenTransaction) judge(l *Ledger, pt *ledger.Part, cl id.Cluster, x *endedStop, index uint64, r *Reporter) {
	if !x.active {
		return
	}
	if x.exercise {
		r.Exercised(NoOpenTransaction)
	}
	cp := pt.In[cl]
	for n, s := range pt.Replicas {
		if s == nil || !cp.ISR.Has(id.Node(n)) || s.LostEnd > 0 {
			continue // one that lost its tail with the power gets it again from its leader
		}
		for i := range s.Open {
			t := &s.Open[i]
			if t.First >= x.limit || x.passive && l.AwaitsCoordinator(pt, cl, t) {
				continue
			}
			r.derived(l, pt).Violated(NoOpenTransaction, Violation{Sentence: l.Where(pt, cl) + " is STOPPED at offset " +
				ledger.Num(x.limit) + ", but on ISR member " + l.Name(id.Node(n)) + " " + ledger.SpellTxn(t) + " is still open",
				Facts:  [2]string{ledger.SpellTxn(t) + " began", "STOPPED is stored while the transaction is open on " + l.Name(id.Node(n))},
				Events: [2]uint64{t.Index, index}})
		}
	}
}

// stable judges that the last stable offset of the leader has passed the reset, if the time for that is over.
func (*noOpenTransaction) stable(l *Ledger, pt *ledger.Part, cl id.Cluster, x *endedStop, r *Reporter) {
	cp, s := pt.In[cl], l.LeaderLog(pt, cl)
	since := max(x.at, l.Calm)
	if !x.active || !cp.Current(cp.Leader, s) || l.Now-since <= stableBound || cp.ISR.Len() < int(l.Topics[pt.Topic].MinISR[cl]) {
		return
	}
	if x.passive && len(s.Open) > 0 && s.Open[0].First < x.limit {
		return // judged by its transaction
	}
	if stable := s.LastStable(); stable < x.limit {
		r.derived(l, pt).Violated(NoOpenTransaction, Violation{Sentence: "the last stable offset of " + l.Replica(pt, cp.Leader) + " is still " +
			ledger.Num(stable) +
			", " + (l.Now - x.at).String() + " after STOPPED was stored; it should have reached offset " + ledger.Num(x.limit),
			Facts: [2]string{"STOPPED was stored with log end offset " + ledger.Num(x.limit),
				"the last stable offset is " + ledger.Num(stable)}, Events: [2]uint64{x.index, 0}})
	}
}

// Finish judges how the run ends.
func (c *noOpenTransaction) Finish(l *Ledger, r *Reporter) {
	for k := range c.stops {
		pt, cl := l.Parts[k/l.Clusters], id.Cluster(k%l.Clusters)
		c.judge(l, pt, cl, &c.stops[k], 0, r)
		c.stable(l, pt, cl, &c.stops[k], r)
	}
}
