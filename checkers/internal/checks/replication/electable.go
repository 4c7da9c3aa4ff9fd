package replication

import (
	"slices"

	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/committed"
	"mirrorsim/checkers/internal/facts/depend"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/spell"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
)

// electableComplete checks that every ISR member and eligible leader replica has the newest committed batch, in internal topics too.
// Otherwise a clean election could lose a committed record, whether or not one follows. Log matching gives the older batches, and package
// loss checks what compaction has left of them.
//
// The controller learns that a broker may have lost writes only when it registers again. Such a broker is therefore exempt until its
// next incarnation is unfenced.
type electableComplete struct {
	checks.Defaults
	unfenced [id.MaxBrokers]int32 // the incarnation under which each broker was last unfenced
	exempt   id.Set
}

func (*electableComplete) Properties() []property.ID {
	return []property.ID{property.ElectableComplete}
}

func (*electableComplete) Kinds() []event.Kind {
	return []event.Kind{event.Crashed, event.BrokerChanged, event.PartitionChanged, event.HighWatermark, event.Truncated}
}

func (c *electableComplete) Clone() checks.Checker { return new(*c) }

func (c *electableComplete) AppendState(dst []byte) []byte {
	for n, incarnation := range c.unfenced {
		if incarnation > 0 {
			dst = append(dst, byte(n), byte(incarnation))
		}
	}
	return ledger.Words(dst, uint64(c.exempt))
}

func (c *electableComplete) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	switch e.Kind {
	case event.Crashed:
		if e.Node < id.MaxBrokers && typed.AsCrashed(e).Cause.LosesWrites() {
			c.exempt = c.exempt.With(e.Node)
		}
	case event.BrokerChanged:
		c.brokerChanged(l, e, r)
	case event.HighWatermark:
		if pt := l.Seek(e.Partition); pt.Replicas[e.Node].Role == ledger.Leading {
			c.check(l, pt, e, r)
		}
	default:
		c.check(l, l.Seek(e.Partition), e, r)
	}
}

func (c *electableComplete) brokerChanged(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	change := typed.AsBrokerChanged(e)
	broker := change.Broker
	if change.Fenced || broker >= id.MaxBrokers || c.unfenced[broker] == change.Incarnation {
		return
	}
	c.unfenced[broker] = change.Incarnation
	if !l.Metadata.Nodes[broker].Down { // otherwise this incarnation has ended too, and may have lost writes
		c.exempt = c.exempt.Without(broker)
	}
	for _, pt := range l.Parts {
		c.check(l, pt, e, r)
	}
}

func (c *electableComplete) check(l *ledger.Ledger, pt *ledger.Part, e *event.Event, r *checks.Reporter) {
	cluster := l.Cluster(e.Node)
	if cluster == ledger.NoCluster {
		return
	}
	cp := pt.In[cluster]
	newest := newestCommitted(cp)
	if newest == nil {
		return
	}
	r.Exercised(property.ElectableComplete)
	members := cp.Candidates() &^ c.exempt
	for n := range id.Node(min(len(pt.Replicas), id.MaxBrokers)) {
		s := pt.Replicas[n] // nil if the history omits the broker
		if !members.Has(n) || s == nil || s.Outlived() || s.Mirrors(newest.Batch) {
			continue
		}
		role := "eligible leader replica "
		if cp.ISR.Has(n) {
			role = "ISR member "
		}
		subject := checks.Replica(l, symptom.MissingRecord, pt, n).Batch(newest.Batch)
		lacks := role + subject.Replica() + " lacks " + spell.Contents(newest.Batch)
		const rule = "that batch is committed, so a clean election could lose it"
		evidence := committed.Is(newest.Batch)
		if newest.Last < s.Start { // it has deleted other records at these offsets, which only damage can have reused
			evidence = committed.Offsets(newest.Base, newest.Last)
		}
		class := checks.PerRecord(r, l, depend.At(cluster, pt.ID), evidence)
		if damagePending(cp, newest) {
			class = checks.Limit(r, cp.Excuse)
		}
		class.Violated(property.ElectableComplete, subject.Complaint(lacks+", but "+rule, rule, lacks, newest.Committed, e))
	}
}

// newestCommitted returns the newest committed batch that the cluster has to keep, or nil.
func newestCommitted(cp *ledger.ClusterPart) *committed.Batch {
	for i := range slices.Backward(cp.History.Batches) {
		x := &cp.History.Batches[i]
		if x.Committed > 0 && x.Held && x.Fate == committed.None && !x.Expired && !x.Emptied {
			return x
		}
	}
	return nil
}

// damagePending reports whether x may be damage that the ledger has not recorded yet, because no leader has taken over since the fault.
// That is any batch that was committed before the fault, or by a leader that the fault has deposed.
func damagePending(cp *ledger.ClusterPart, x *committed.Batch) bool {
	return cp.DamagePending() && (x.Committed < cp.ExcusedAt || x.LeaderEpoch < cp.ExcusedBelow)
}
