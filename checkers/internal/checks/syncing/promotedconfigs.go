package syncing

import (
	"fmt"
	"slices"

	"mirrorsim/checkers/internal/about"
	"mirrorsim/checkers/internal/checks"
	"mirrorsim/checkers/internal/facts/retention"
	"mirrorsim/checkers/ledger"
	"mirrorsim/checkers/property"
	"mirrorsim/checkers/symptom"
	"mirrorsim/model/event"
	"mirrorsim/model/event/typed"
	"mirrorsim/model/id"
	"mirrorsim/model/record"
)

// promotedConfigs checks that a topic that has reached MIRRORING is promoted with the configs that its source had at the
// start, and that its retention deletes nothing before it has them. Later changes are asynchronous like records, and a failover may
// lose them. A missing config is outside the fault model if the source's brokers may not have known of it yet.
//
// A missing config is a hazard at the promotion, and a loss once retention deletes records that the config would have kept.
type promotedConfigs struct {
	checks.Defaults
	runs    []mirrorRun // by topic and cluster
	spreads []spread    // by cluster
}

// mirrorRun is the period from one start of a mirror topic to the next.
type mirrorRun struct {
	at       id.Duration
	index    uint64 // of the start; 0 if the topic is not started
	mirrored bool   // a partition has been aligned and has reached MIRRORING

	// Every broker of the source that could answer at the start knew the configs that were set until this time.
	known id.Duration

	// Set by the stop. The mirror may be deleted afterwards.
	promoted bool
	mirror   id.Mirror
	source   id.Cluster
}

func (*promotedConfigs) Properties() []property.ID { return []property.ID{property.PromotedConfigs} }

func (*promotedConfigs) Kinds() []event.Kind {
	return []event.Kind{event.IntentChanged, event.StateCommitted, event.StartMoved,
		event.Started, event.Crashed, event.NodeSet, event.LinkSet, event.Caught, event.ControllerElected}
}

func (c *promotedConfigs) Clone() checks.Checker {
	return &promotedConfigs{runs: slices.Clone(c.runs), spreads: slices.Clone(c.spreads)}
}

func (c *promotedConfigs) AppendState(dst []byte) []byte {
	for _, x := range c.runs {
		dst = append(dst, id.Bit(x.index > 0)|id.Bit(x.mirrored)<<1|id.Bit(x.promoted)<<3, byte(x.mirror), byte(x.source))
	}
	return dst
}

func (c *promotedConfigs) Observe(l *ledger.Ledger, e *event.Event, r *checks.Reporter) {
	dst := l.Cluster(e.Node)
	if dst == ledger.NoCluster || e.Kind == event.StartMoved && !l.Expired {
		return
	}
	for len(c.spreads) < l.Clusters {
		c.spreads = append(c.spreads, newSpread())
	}
	if e.Kind.Group() == event.WorldEvents || e.Kind == event.ControllerElected { // a fault may slow only one of the controllers
		c.spreads[dst].observe(l, dst)
		return
	}
	k := int(l.Metadata.TopicIndex(e.Partition.Topic))*l.Clusters + int(dst)
	for len(c.runs) <= k {
		c.runs = append(c.runs, mirrorRun{})
	}
	mirror := e.Mirror
	if e.Kind == event.StartMoved {
		mirror = l.Metadata.FindTopic(e.Partition.Topic).Mirror[dst]
	}
	run, src := &c.runs[k], l.Metadata.SourceCluster(dst, mirror)
	switch {
	case e.Kind == event.StartMoved && run.promoted:
		run.checkPromotedRetention(l, e, dst, r)
	case src == ledger.NoCluster:
	case e.Kind == event.StartMoved:
		run.checkRetention(l, e, mirror, src, dst, r)
	case e.Kind == event.StateCommitted:
		if run.firstMirroring(l, typed.AsStateCommitted(e).State, e.Partition, dst) {
			run.mirrored = true
		}
	default:
		run.intentChanged(l, e, src, dst, c.spreads[src].knownUntil(l), r)
	}
}

// firstMirroring reports whether state makes p the first partition that was aligned in this run and reaches MIRRORING.
func (run *mirrorRun) firstMirroring(l *ledger.Ledger, state record.State, p id.Partition, dst id.Cluster) bool {
	return state == record.Mirroring && run.index != 0 && !run.mirrored && l.Seek(p).In[dst].Began > run.index
}

// intentChanged checks the promotion at a stop, and begins a run at a start.
func (run *mirrorRun) intentChanged(l *ledger.Ledger, e *event.Event, src, dst id.Cluster, known id.Duration, r *checks.Reporter) {
	switch desired := typed.AsIntentChanged(e).Desired; {
	case desired == record.WantStopped && !run.mirrored:
		*run = mirrorRun{}
	case desired == record.WantStopped && !run.promoted:
		run.check(l, e, src, dst, r)
		run.promoted, run.mirror, run.source = true, e.Mirror, src
	case desired == record.WantMirroring && (run.index == 0 || run.promoted):
		*run = mirrorRun{at: e.At, index: e.Index, known: known}
	}
}

// check compares the configs of both clusters at the stop e.
func (run *mirrorRun) check(l *ledger.Ledger, e *event.Event, src, dst id.Cluster, r *checks.Reporter) {
	for k := range l.Metadata.FindTopic(e.Partition.Topic).ConfigLimit(src) {
		c := configCheck{l, e, e.Mirror, src, dst, k}
		run.require(c, symptom.PromotedWithoutConfig, " was promoted on "+l.Topology.Names.Cluster(dst), 0, r)
	}
}

// checkRetention compares the configs that decide retention when the copy's own retention, at e, deletes records that the source keeps.
func (run *mirrorRun) checkRetention(l *ledger.Ledger, e *event.Event, m id.Mirror, src, dst id.Cluster, r *checks.Reporter) {
	pt, moved := l.Seek(e.Partition), typed.AsStartMoved(e)
	source := l.Logs.OfCluster(pt, src)
	if !run.mirrored || !pt.In[dst].Mirrored || source == nil || moved.LogStart <= max(source.Start, moved.LogStartBefore) {
		return
	}
	effect := fmt.Sprintf(" deleted the records below offset %d by its own retention on %s,", moved.LogStart, l.Topology.Names.Cluster(dst))
	for _, k := range retention.Keys {
		run.require(configCheck{l, e, m, src, dst, k}, symptom.DeletedWithoutConfig, effect, property.DataLost, r)
	}
}

// checkPromotedRetention compares the same configs when a promoted copy deletes, at e, records that its source's configs would keep.
func (run *mirrorRun) checkPromotedRetention(l *ledger.Ledger, e *event.Event, dst id.Cluster, r *checks.Reporter) {
	if !l.ExpiredEarly {
		return
	}
	effect := fmt.Sprintf(" was promoted on %s and deleted the records below offset %d,", l.Topology.Names.Cluster(dst),
		typed.AsStartMoved(e).LogStart)
	for _, k := range retention.Keys {
		run.require(configCheck{l, e, run.mirror, run.source, dst, k}, symptom.PromotedWithoutConfig, effect, property.DataLost, r)
	}
}

// configCheck is the comparison of one config of a mirrored topic at an event.
type configCheck struct {
	ledger   *ledger.Ledger
	event    *event.Event
	mirror   id.Mirror
	src, dst id.Cluster
	key      record.ConfigKey
}

// require reports a config that the source had when the run began, and the copy lacks. did says what the topic did without it.
func (run *mirrorRun) require(c configCheck, s symptom.Symptom, did string, harm property.Harm, r *checks.Reporter) {
	l := c.ledger
	t, names := l.Metadata.FindTopic(c.event.Partition.Topic), l.Topology.Names
	want, got, lists := t.Config(c.src, c.key), t.Config(c.dst, c.key), syncLists(l, c.dst, c.mirror)
	overridden := got.Index > run.index && got.Asked >= run.at
	if !want.Set || lists == nil || lists.Excluded[c.key] || want.Index > run.index || overridden {
		return
	}
	if blocked, until := lists.Blocked(t, c.src, c.key); blocked || until > run.at {
		return
	}
	r.Exercised(property.PromotedConfigs)
	if got.Set && got.Number == want.Number {
		return
	}
	config := c.key.String() + "=" + record.ConfigText(c.key, want.Number)
	effect := names.Topic(t.ID) + did + " without " + config
	class := checks.Structural(r)
	if want.Since > run.known {
		class = checks.Limit(r, "the brokers of "+names.Cluster(c.src)+" may not have known of "+config+" when mirroring started")
	}
	subject := about.Topic(s, c.dst, t.ID).ComparedWith(c.src)
	v := subject.Complaint(effect+", which "+names.Cluster(c.src)+" had before mirroring started",
		names.Cluster(c.src)+" has "+config, effect, want.Index, c.event)
	class.Violated(property.PromotedConfigs, checks.WithHarm(harm, v))
}
