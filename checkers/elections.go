package checkers

import (
	"cmp"

	"mirrorsim/checkers/ledger"
	"mirrorsim/model/event"
	"mirrorsim/model/id"
)

// elections checks, for durability, the rules that keep a run inside the fault model. A loss is excused after an unclean election
// or a power loss on the whole ISR, so a controller or leader must not bring either about by itself.
type elections struct {
	plain
	perCluster[electionRules]
	incarnations [id.MaxBrokers]int32 // under which each broker was last unfenced
	recorded     bool                 // the history says which elections the operator asked to be unclean
}

type electionRules struct {
	isr     id.Set
	unclean bool  // the operator has requested an unclean election
	minISR  uint8 // the lowest min.insync.replicas so far, since a leader's metadata may be stale; 0 before the first
}

func (*elections) Properties() []ID { return []ID{Durability} }

func (*elections) Kinds() []event.Kind {
	return []event.Kind{event.RecordingStarted, event.AdminCalled, event.ConfigChanged, event.PartitionChanged, event.ProduceReturned,
		event.BrokerChanged}
}

func (c *elections) Clone() Checker {
	return &elections{perCluster: c.clone(), incarnations: c.incarnations, recorded: c.recorded}
}

func (c *elections) AppendState(dst []byte) []byte {
	for _, x := range c.rows {
		dst = append(dst, x.minISR, id.Bit(x.unclean))
	}
	for _, n := range c.incarnations {
		if n > 0 {
			dst = append(dst, byte(n))
		}
	}
	return dst
}

func (c *elections) Observe(l *Ledger, e *event.Event, r *Reporter) {
	cl := l.Cluster(e.Node)
	switch e.Kind {
	case event.RecordingStarted:
		c.recorded = true
	case event.AdminCalled:
		if requested := e.Cause == 1; requested {
			c.at(l, l.Part(e.Partition), id.Cluster(e.From)).unclean = true
		}
	case event.BrokerChanged:
		c.brokerChanged(l, e, r)
	case event.ConfigChanged:
		for _, pt := range l.Parts {
			if pt.ID.Topic == e.Partition.Topic {
				c.rules(l, pt, cl)
			}
		}
	case event.PartitionChanged:
		c.elected(l, l.Part(e.Partition), cl, e, r)
	case event.ProduceReturned:
		c.acknowledged(l, l.Part(e.Partition), id.Cluster(e.From), e, r)
	}
}

func (c *elections) rules(l *Ledger, pt *ledger.Part, cl id.Cluster) *electionRules {
	x, now := c.at(l, pt, cl), l.Topics[pt.Topic].MinISR[cl]
	x.minISR = min(cmp.Or(x.minISR, now), now)
	return x
}

// elected requires a new leader to come from the ISR, unless the topic's config or the operator allows otherwise.
func (c *elections) elected(l *Ledger, pt *ledger.Part, cl id.Cluster, e *event.Event, r *Reporter) {
	x, cause := c.rules(l, pt, cl), event.ChangeCause(e.Cause)
	outside := cause == event.UncleanElection || cause == event.CleanElection && !x.isr.Has(e.Peer)
	allowed := cause == event.UncleanElection && (x.unclean || l.Topics[pt.Topic].AllowsUnclean(cl))
	if x.isr = pt.In[cl].ISR; c.recorded && outside && !allowed {
		did := l.Replica(pt, e.Peer) + " was elected without regard to the ISR"
		const rule = "neither the topic's config nor a request allowed an unclean election"
		r.Violated(Durability, ledger.Complaint(did+", but "+rule, rule, did, 0, e))
	}
}

// acknowledged requires min.insync.replicas replicas to have appended a batch that is acknowledged with acks=all.
func (c *elections) acknowledged(l *Ledger, pt *ledger.Part, cl id.Cluster, e *event.Event, r *Reporter) {
	need := min(int(c.at(l, pt, cl).minISR), l.Replicas(cl, pt.ID).Len())
	for _, b := range pt.In[cl].History.At(e.Offset) {
		if c.recorded && b.Acked == e.Index && b.Replicas.Len() < need && !b.Expired {
			did := acknowledged(l, pt, e) + " at offset " + ledger.Num(e.Offset) + " with acks=all"
			has := "only " + Several(b.Replicas.Len(), "replica", "replicas") + " had it and min.insync.replicas is " + ledger.Num(int64(need))
			r.Violated(Durability, ledger.Complaint(did+", but "+has, has, did, 0, e))
		}
	}
}

// brokerChanged requires a restarted broker, which may have lost records, to have left every ISR that has another member by the
// time that it is first unfenced.
func (c *elections) brokerChanged(l *Ledger, e *event.Event, r *Reporter) {
	if fenced := e.To == 1; fenced || e.Peer >= id.MaxBrokers || c.incarnations[e.Peer] == e.Sequence {
		return
	}
	restarted := c.incarnations[e.Peer] > 0
	c.incarnations[e.Peer] = e.Sequence
	for _, pt := range l.Parts {
		isr, s := pt.In[l.Cluster(e.Peer)].ISR, pt.Replicas[e.Peer]
		if restarted && s != nil && s.LostEnd > 0 && isr.Has(e.Peer) && isr.Len() > 1 {
			lost, kept := l.Replica(pt, e.Peer)+" restarted with a shorter log", "the controller kept it in the ISR"
			r.Violated(Durability, ledger.Complaint(lost+", but "+kept, lost, kept, 0, e))
		}
	}
}
