package metadata

import (
	"slices"

	"mirrorsim/checkers/internal/check"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// promotedConfigs checks that a topic that has reached MIRRORING is promoted with the configs that its source had at the
// start. Later changes are asynchronous like records, and a failover may lose them. A missing config is outside the fault
// model if the source's brokers may not have known of it yet.
type promotedConfigs struct {
	check.Defaults
	runs []mirrorRun // by topic and cluster
}

// configPropagation is the time that a healthy cluster gets to tell its brokers of a config. It covers one lost metadata fetch.
func configPropagation(t *ledger.Topology) id.Duration {
	return max(t.MetadataRetry, 2*id.Second) + id.Second
}

// mirrorRun is the period from the start of a mirror topic to its stop.
type mirrorRun struct {
	at       id.Duration
	index    uint64 // of the start; 0 if the topic is not started
	mirrored bool   // a partition has been aligned and has reached MIRRORING
	stale    bool   // the source's metadata may have been stale during that alignment
}

func (*promotedConfigs) Properties() []property.ID { return []property.ID{property.PromotedConfigs} }

func (*promotedConfigs) Kinds() []event.Kind {
	return []event.Kind{event.IntentChanged, event.StateStored, event.StateCommitted}
}

func (c *promotedConfigs) Clone() check.Checker {
	return &promotedConfigs{runs: slices.Clone(c.runs)}
}

func (c *promotedConfigs) AppendState(dst []byte) []byte {
	for _, x := range c.runs {
		dst = append(dst, id.Bit(x.index > 0)|id.Bit(x.mirrored)<<1|id.Bit(x.stale)<<2)
	}
	return dst
}

func (c *promotedConfigs) Observe(l *ledger.Ledger, e *event.Event, r *check.Reporter) {
	dst := l.Cluster(e.Node)
	if dst == ledger.NoCluster {
		return
	}
	k := int(l.TopicIndex(e.Partition.Topic))*l.Clusters + int(dst)
	for len(c.runs) <= k {
		c.runs = append(c.runs, mirrorRun{})
	}
	run, src := &c.runs[k], l.SourceCluster(dst, e.Mirror)
	switch {
	case src == ledger.NoCluster:
	case e.Kind == event.StateStored:
		if run.firstMirroring(l, typed.AsStateStored(e).State, e.Partition, dst) {
			// Alignment is over, so a later fault at the source excuses nothing.
			run.stale = check.FaultsEnd(l, src)+ledger.SyncSettles > run.at
		}
	case e.Kind == event.StateCommitted:
		if run.firstMirroring(l, typed.AsStateCommitted(e).State, e.Partition, dst) {
			run.mirrored = true
		}
	default:
		run.intentChanged(l, e, src, dst, r)
	}
}

// firstMirroring reports whether state makes p the first partition that was aligned in this run and reaches MIRRORING.
func (run *mirrorRun) firstMirroring(l *ledger.Ledger, state record.State, p id.Partition, dst id.Cluster) bool {
	return state == record.Mirroring && run.index != 0 && !run.mirrored && l.Part(p).In[dst].Began > run.index
}

// intentChanged ends the run at a stop, and begins one at a start.
func (run *mirrorRun) intentChanged(l *ledger.Ledger, e *event.Event, src, dst id.Cluster, r *check.Reporter) {
	switch desired := typed.AsIntentChanged(e).Desired; {
	case desired == record.WantStopped:
		if run.mirrored {
			run.check(l, e, src, dst, r)
		}
		*run = mirrorRun{}
	case desired == record.WantMirroring && run.index == 0:
		*run = mirrorRun{at: e.At, index: e.Index}
	}
}

// check compares the configs of both clusters at the stop e.
func (run *mirrorRun) check(l *ledger.Ledger, e *event.Event, src, dst id.Cluster, r *check.Reporter) {
	lists := syncLists(l, dst, e.Mirror)
	if lists == nil {
		return
	}
	t, names := l.Topics[l.TopicIndex(e.Partition.Topic)], l.Topology.Names
	for k := range record.ConfigKey(record.ConfigKeys) {
		want, got := t.Config(src, k), t.Config(dst, k)
		if overridden := got.Index > run.index && got.Asked >= run.at; !want.Set || lists.Excluded[k] || want.Index > run.index || overridden {
			continue
		}
		r.Exercised(property.PromotedConfigs)
		if got.Set && got.Number == want.Number {
			continue
		}
		config := k.String() + "=" + record.ConfigText(k, want.Number)
		effect := names.Topic(t.ID) + " was promoted on " + names.Cluster(dst) + " without " + config
		class := check.Structural(r)
		if run.stale || run.at-want.Since < configPropagation(&l.Topology) {
			class = check.Limit(r, "the brokers of "+names.Cluster(src)+" may not have known of "+config+" when mirroring started")
		}
		class.Violated(property.PromotedConfigs, ledger.Complaint(effect+", which "+names.Cluster(src)+" had before mirroring started",
			names.Cluster(src)+" has "+config, effect, want.Index, e))
	}
}
