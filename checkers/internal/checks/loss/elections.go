package loss

import (
	"cmp"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// elections checks, for durability, the rules that keep a run inside the fault model. A loss is excused after an unclean election
// or a power loss on the whole ISR, so a controller or leader must not bring either about by itself.
type elections struct {
	checks.Defaults
	checks.PerCluster[electionRules]
	incarnations [id.MaxBrokers]int32 // under which each broker was last unfenced
	fenced       id.Set
	restarting   id.Set // registered again, and not unfenced yet
	recorded     bool   // the history says which elections the operator asked to be unclean
}

type electionRules struct {
	before  registration
	unclean bool  // the operator has requested an unclean election
	minISR  uint8 // the lowest min.insync.replicas or replica count so far, since a leader's metadata may be stale; 0 before the first
}

// registration is a partition's state in the metadata log.
type registration struct {
	leader                             id.Node
	replicas, isr, eligible, lastKnown id.Set
}

func (*elections) Properties() []property.ID { return []property.ID{property.Durability} }

func (*elections) Kinds() []event.Kind {
	return []event.Kind{event.RecordingStarted, event.AdminCalled, event.ConfigChanged, event.PartitionChanged, event.ProduceReturned,
		event.BrokerChanged, event.HighWatermark}
}

func (c *elections) Clone() checks.Checker {
	return &elections{PerCluster: c.Copy(), incarnations: c.incarnations, fenced: c.fenced, restarting: c.restarting, recorded: c.recorded}
}

func (c *elections) AppendState(dst []byte) []byte {
	for _, x := range c.Rows {
		dst = append(dst, x.minISR, id.Bit(x.unclean))
	}
	for broker, n := range c.incarnations {
		if n > 0 {
			dst = append(dst, byte(broker), byte(n))
		}
	}
	return ledger.Words(dst, uint64(c.fenced), uint64(c.restarting), id.Bit64(c.recorded))
}

func (c *elections) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	cl := l.Cluster(e.Node)
	switch e.Kind {
	case event.RecordingStarted:
		c.recorded = true
	case event.AdminCalled:
		if call := typed.AsAdminCalled(e); call.Unclean {
			c.At(l, l.Seek(e.Partition), call.Cluster).unclean = true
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
		c.elected(l, l.Seek(e.Partition), cl, e, r)
	case event.HighWatermark:
		c.learned(l, l.Seek(e.Partition), cl, e, r)
	case event.ProduceReturned:
		c.acknowledged(l, l.Seek(e.Partition), typed.AsProduceReturned(e), e, r)
	}
}

func (c *elections) rules(l *ledger.Ledger, pt *ledger.Part, cl id.Cluster) *electionRules {
	x, now := c.At(l, pt, cl), l.Topic(pt).MinISR[cl]
	if replicas := uint8(l.Replicas(cl, pt.ID).Len()); replicas > 0 {
		x.minISR = min(cmp.Or(x.minISR, now), now, replicas)
	}
	return x
}

// elected requires a new leader to have been electable, unless the topic's config or the operator allows an unclean election.
// The change that completes a reassignment can also admit a replica to the ISR and elect it.
func (c *elections) elected(l *ledger.Ledger, pt *ledger.Part, cl id.Cluster, e *event.Event, r *checks.Reporter) {
	change := typed.AsPartitionChanged(e)
	x, cause := c.rules(l, pt, cl), change.Cause
	was := x.before
	x.before = registration{
		leader:    change.Leader,
		replicas:  change.Replicas,
		isr:       change.ISR,
		eligible:  change.Eligible,
		lastKnown: change.LastKnownLeader,
	}
	electable := cmp.Or((was.isr|was.eligible)&^c.restarting, was.lastKnown)
	if moved := was.replicas&^x.before.replicas != 0; c.recorded && (cause == event.IsrChange || moved && cause != event.PartitionCreated) {
		c.joined(l, pt, x.before.isr&^was.isr, was.leader, e, r)
		electable |= x.before.isr
	}
	outside := cause == event.UncleanElection || cause == event.CleanElection && !electable.Has(change.Leader)
	allowed := cause == event.UncleanElection && (x.unclean || l.Topic(pt).AllowsUnclean(cl))
	if c.recorded && outside && !allowed {
		subject := checks.Replica(l, symptom.UnsafeISR, pt, change.Leader)
		did := subject.Replica() + " was elected although it was neither in the ISR nor eligible"
		const rule = "neither the topic's config nor a request allowed an unclean election"
		r.Violated(property.Durability, checks.WithHarm(property.Hazard, subject.Complaint(did+", but "+rule, rule, did, 0, e)))
	}
}

// joined requires new ISR members to be unfenced and caught up. A mirror's truncation or a power loss can overtake the request.
func (c *elections) joined(l *ledger.Ledger, pt *ledger.Part, members id.Set, by id.Node, e *event.Event, r *checks.Reporter) {
	cp, leader := pt.In[l.Cluster(e.Node)], l.Log(by, pt.ID)
	unmirrored := cp.Era == 0 && l.Desired(l.Cluster(e.Node), pt.ID) == record.WantNone
	for i, s := range pt.Replicas {
		why := ""
		switch n := id.Node(i); {
		case !members.Has(n) || s == nil || leader == nil:
			continue
		case c.fenced.Has(n):
			why = "the broker is fenced"
		case unmirrored && s.LostEnd == 0 && s.End < leader.HighWatermark:
			why = "its log ends at offset " + spell.Num(s.End) + ", below the high watermark " + spell.Num(leader.HighWatermark)
		default:
			continue
		}
		subject := checks.Replica(l, symptom.UnsafeISR, pt, id.Node(i))
		did := subject.Replica() + " joined the ISR"
		r.Violated(property.Durability, checks.WithHarm(property.Hazard, subject.Complaint(did+", but "+why, why, did, 0, e)))
	}
}

// learned requires the high watermark that a follower fetches or recovers to cover committed batches only. It serves them if elected.
func (c *elections) learned(l *ledger.Ledger, pt *ledger.Part, cl id.Cluster, e *event.Event, r *checks.Reporter) {
	s, cp := pt.Replicas[e.Node], pt.In[cl]
	highWatermark := typed.AsHighWatermark(e).HighWatermark
	i := s.Position(highWatermark) - 1
	if !c.recorded || s.Role == ledger.Leading || i < 0 || cp.Incarnation() > 0 || l.Logs.OfLeader(pt, cl) == nil {
		return
	}
	leader := l.Log(s.Leader, pt.ID)
	deleting := leader != nil && highWatermark <= leader.Start // logs are not compared below the leader's start
	if x := cp.History.Find(s.Log[i].Batch); x != nil && x.Committed == 0 && !x.Emptied && !deleting {
		subject := checks.Replica(l, symptom.PrematureCommit, pt, e.Node).Batch(x.Batch)
		did := subject.Replica() + " raised its high watermark to " + spell.Num(highWatermark)
		why := "no leader has committed " + spell.Batch(x.Batch)
		r.Violated(property.Durability, checks.WithHarm(property.Hazard, subject.Complaint(did+", but "+why, why, did, s.Log[i].Index, e)))
	}
}

// acknowledged requires min.insync.replicas replicas to have appended a batch that is acknowledged with acks=all.
func (c *elections) acknowledged(l *ledger.Ledger, pt *ledger.Part, result typed.ProduceReturned, e *event.Event, r *checks.Reporter) {
	need := int(c.At(l, pt, result.Cluster).minISR)
	for _, b := range pt.In[result.Cluster].History.At(result.BaseOffset) {
		if c.recorded && b.Acked == e.Index && b.Replicas.Len() < need && !b.Expired {
			subject := checks.Partition(l, symptom.PrematureCommit, pt, result.Cluster).On(result.Broker).Client(e.Node).At(result.BaseOffset)
			did := checks.Acknowledged(l, pt, result, e.Node) + " at offset " + spell.Num(result.BaseOffset) + " with acks=all"
			has := "only " + spell.Several(b.Replicas.Len(), "replica",
				"replicas") + " had it and min.insync.replicas is " + spell.Num(int64(need))
			r.Violated(property.Durability, checks.WithHarm(property.Hazard, subject.Complaint(did+", but "+has, has, did, 0, e)))
		}
	}
}

// brokerChanged requires a restarted broker, which may have lost records, to be electable nowhere by the time that it is first
// unfenced, except as the last resort.
func (c *elections) brokerChanged(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	change := typed.AsBrokerChanged(e)
	broker := change.Broker
	c.fenced, c.restarting = c.fenced.Without(broker), c.restarting.Without(broker)
	if change.Fenced {
		c.fenced = c.fenced.With(broker)
	}
	if broker >= id.MaxBrokers || c.incarnations[broker] == change.Incarnation {
		return
	}
	if change.Fenced {
		c.restarting = c.restarting.With(broker)
		return
	}
	restarted := c.incarnations[broker] > 0
	c.incarnations[broker] = change.Incarnation
	for _, pt := range l.Parts {
		electable, s := pt.In[l.Cluster(broker)].Electable(), pt.Replicas[broker]
		if restarted && s != nil && s.LostEnd > 0 && electable.Has(broker) && electable.Len() > 1 {
			subject := checks.Replica(l, symptom.UnsafeISR, pt, broker)
			lost, kept := subject.Replica()+" restarted with a shorter log", "the controller kept it in the ISR or eligible"
			r.Violated(property.Durability, checks.WithHarm(property.Hazard, subject.Complaint(lost+", but "+kept, lost, kept, 0, e)))
		}
	}
}
